#!/usr/bin/env bash
# ./hub bench shipping: starts what is shipped the way its users do. Needs root, for namespaces and another user.
set -euo pipefail

root=$(dirname -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")")
readonly user=10001 glibc=2.27

say() { printf 'hub: %s\n' "$*" >&2; }
fail() { say "FAILED: $*"; exit 1; }

usage() {
  cat >&2 <<'TEXT'
./hub bench shipping archive FILE [LIBRARIES]   follow the archive's README to the first summons, without .NET, Node or network.
                                                LIBRARIES: folders, with colons, that hold another system's glibc, libstdc++ and OpenSSL.
                                                An archive for another processor runs under qemu-user.
./hub bench shipping image                      build the image on a base made of this machine's runtime, unpack its layers, and serve from them
./hub bench shipping proxies                    a forged X-Forwarded-For behind the samples for nginx and Caddy
./hub bench shipping manifests                  give the files for Kubernetes, Compose and systemd to kube-apiserver, docker-compose and systemd-analyze
TEXT
  exit 2
}

work=$(mktemp -d)
chmod 755 "$work"
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT

await() { # what, command…
  local what=$1 tries
  shift
  for ((tries = 0; tries < 3000; tries++)); do
    "$@" >/dev/null 2>&1 && return
    sleep 0.2
  done
  fail "$what did not come"
}

# A network with nothing but loopback; "offline" runs a command in it.
cut_network() {
  unshare --net sh -c 'ip link set lo up && exec sleep 3600' &
  await 'the network namespace' grep -qx sleep "/proc/$!/comm"
  offline=(nsenter --target $! --net)
}

# Copies what .NET takes from a system into a root: glibc, libstdc++ and OpenSSL.
add_libraries() { # root, folders
  local folder
  mkdir -p "$1"/{lib,proc,dev}
  ln -s lib "$1/lib64"
  touch "$1"/dev/{null,urandom}
  for folder in ${2//:/ }; do
    find "$folder/" -maxdepth 1 -regextype egrep -regex '.*/(ld-linux.*|lib(c|m|dl|rt|pthread|gcc_s|stdc\+\+|ssl|crypto))\.so\.[0-9]+(\.1)?' -exec cp -Ln {} "$1/lib" \;
  done
}

# Replaces the shell by a command that runs as the hub's user, offline, on a root that is read-only but for one folder.
enter() { # root, writable folder, working folder, NAME=VALUE… command…
  # shellcheck disable=SC2016
  exec "${offline[@]}" unshare --mount bash -ec '
    mount --bind "$1" "$1" && mount -o remount,bind,ro "$1"
    mount --bind "$1$2" "$1$2" && mount -o remount,bind,rw "$1$2"
    mount -t proc proc "$1/proc" && for device in null urandom; do mount --bind "/dev/$device" "$1/dev/$device"; done
    jail=(/usr/bin/unshare --root "$1" --wd "$3" --setuid "$0" --setgid "$0") && shift 3
    while [[ $1 == *=* ]]; do set=("${set[@]}" "$1") && shift; done
    exec env -i "${set[@]}" "${jail[@]}" "$@"' "$user" "$@"
}

call() { # path, body?
  "${offline[@]}" curl -sS --fail-with-body --noproxy '*' -b "$work/cookies" -c "$work/cookies" -H 'X-Hub-Client: 1' ${2:+--json "$2"} "http://127.0.0.1:5080$1"
}

field() { node -p "const it = JSON.parse(fs.readFileSync(0)); $1"; }

# What the secretary does in the browser; then the hub is stopped.
summon() { # process, file with codes
  local number code page script node password
  password=$(od -An -N12 -tx1 /dev/urandom | tr -d " ")
  await 'the hub' call /health/ready
  [[ $(awk '/^Uid/ { print $2 }' "/proc/$1/status") == "$user" ]] || fail "the hub does not run as $user"
  awk '$5 == "/" && $6 ~ /^ro/ { found = 1 } END { exit !found }' "/proc/$1/mountinfo" || fail 'its root can be written'
  page=$(call /)
  script=$(grep -om1 '/assets/[^"]*\.js' <<<"$page") || fail 'the start page names no script'
  call "$script" >/dev/null || fail 'the client is not served'
  IFS=, read -r number _ code < <(sed -n 2p "$2" | tr -d '"\t\r')
  call /api/sign-in "{\"number\":\"$number\",\"password\":\"$code\"}" >/dev/null
  call /api/password "{\"current\":\"$code\",\"next\":\"$password\"}" >/dev/null
  node=$(call /api/me | field 'it.offices[0].node')
  say "summoned $(call /api/gatherings "{\"id\":\"g-first00000000000000000\",\"node\":\"$node\",\"type\":\"flash\",\"topic\":\"第一次召集\",\"minutes\":30}" \
    | field 'it.counts.expected') people, as user $user on a read-only root, without network"
  kill "$1"
  wait "$1" || fail "the hub ended with $?"
}

archive() {
  local jail=$work/root home=/home/hub emulator=() words needs
  [[ -f ${1:-} ]] || usage
  add_libraries "$jail" "${2:-/lib/$(uname -m)-linux-gnu}"
  if [[ $1 == *arm64* && $(uname -m) != aarch64 ]]; then
    for needs in $(command -v qemu-aarch64) $(ldd "$(command -v qemu-aarch64)" | grep -o '/[^ ]*'); do install -D "$needs" "$jail/qemu/${needs##*/}"; done
    emulator=(DOTNET_EnableWriteXorExecute=0 /qemu/ld-linux-x86-64.so.2 --library-path /qemu /qemu/qemu-aarch64)
  fi
  cut_network
  SECONDS=0
  mkdir -p "$jail$home"
  tar -xzf "$1" -C "$jail$home" --strip-components 1
  chown -R "$user:$user" "$jail$home"
  (cd "$jail$home" && sha256sum --check --quiet SHA256SUMS)
  while read -ra words; do
    say "${words[*]}"
    (enter "$jail" "$home" "$home" "HOME=$home" "${emulator[@]}" "${words[@]}") </dev/null >&2 &
    [[ ${words[1]} == run ]] || wait $! || fail "it ended with $?"
  done < <(sed -n '/^## Ten minutes/,/^## [^T]/p' "$jail$home/README.md" | grep '^\./hub ' | sed 's/ *#.*//')
  summon $! "$jail$home/codes.csv"
  say "from the archive to the summons: $SECONDS s of the machine's time"
  needs=$(find "$jail$home" -type f \( -name hub -o -name '*.so' \) -exec readelf -V {} + | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -n 1)
  [[ $(printf '%s\n' "$needs" "$glibc" | sort -V | tail -n 1) == "$glibc" ]] || fail "it needs glibc $needs"
  say "it needs glibc $needs"
}

image() {
  local base=$work/base jail=$work/root runtime blobs manifest layer settings entry
  runtime=$(dirname -- "$(readlink -f -- "$(command -v dotnet)")")
  add_libraries "$base" "/lib/$(uname -m)-linux-gnu"
  mkdir -p "$base"/usr/{bin,share/dotnet} "$work/image" "$jail"
  cp -r "$runtime"/{dotnet,host,shared} "$base/usr/share/dotnet"
  ln -s ../share/dotnet/dotnet "$base/usr/bin/dotnet"
  tar -C "$base" -cf "$work/base.tar" .
  node "$root/release/registry.mjs" "$work/base.tar" >"$work/port" &
  await 'the registry' test -s "$work/port"
  DOTNET_CONTAINER_INSECURE_REGISTRIES=localhost:$(<"$work/port") dotnet publish "$root/Silo" -c Release -t:PublishContainer -p:BuildClient=false \
    -p:ContainerBaseImage="localhost:$(<"$work/port")/base:latest" -p:ContainerArchiveOutputPath="$work/image.tar.gz" -nodeReuse:false -v quiet -tl:off >&2

  tar -xf "$work/image.tar.gz" -C "$work/image"
  blobs=$work/image/blobs/sha256
  manifest=$blobs/$(field 'it.manifests[0].digest.slice(7)' <"$work/image/index.json")
  for layer in $(field 'it.layers.map((one) => one.digest.slice(7)).join(" ")' <"$manifest"); do tar -xf "$blobs/$layer" -C "$jail" --numeric-owner; done
  settings=$blobs/$(field 'it.config.digest.slice(7)' <"$manifest")
  [[ $(field 'it.config.User' <"$settings") == "$user" ]] || fail "the image does not name the user $user"
  mapfile -t entry < <(field '[...it.config.Env, "HUB_PORT=tcp://127.0.0.1:5080", ...it.config.Entrypoint].join("\n")' <"$settings")
  cut_network
  cp "$root/deploy/roster.csv" "$jail"
  (enter "$jail" /data / "${entry[@]}" check) >&2
  (enter "$jail" /data / "${entry[@]}" import /roster.csv --codes /data/codes.csv) >&2
  (enter "$jail" /data / "${entry[@]}" "$(field 'it.config.Cmd[0]' <"$settings")") >&2 &
  summon $! "$jail/data/codes.csv"
}

# The hub answers 30 questions about declarations a minute from one address. Each of these claims another.
proxies() {
  local proxy hub server nth answers question=(--json '{"receipt":""}' https://hub.example.cn/api/declarations/status)
  cut_network
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=hub.example.cn -keyout "$work/privkey.pem" -out "$work/fullchain.pem" 2>/dev/null
  sed "s:/etc/ssl/hub:$work:" "$root/deploy/nginx.conf" >"$work/site.conf"
  echo 'daemon off; pid nginx.pid; events {} http { access_log off; include site.conf; }' >"$work/nginx.conf"
  sed "s:^hub.example.cn {:&\n\ttls $work/fullchain.pem $work/privkey.pem:" "$root/deploy/Caddyfile" >"$work/Caddyfile"
  for proxy in nginx caddy; do
    HUB__Url=https://hub.example.cn HUB__Proxies=127.0.0.1 "${offline[@]}" dotnet "$root/Silo/bin/Release/net10.0/Silo.dll" run --data "$work/$proxy" >/dev/null &
    hub=$!
    case $proxy in
      nginx) "${offline[@]}" nginx -p "$work" -e stderr -c nginx.conf 2>/dev/null & ;;
      caddy) HOME=$work "${offline[@]}" caddy run --config "$work/Caddyfile" 2>/dev/null & ;;
    esac
    server=$!
    local ask=("${offline[@]}" curl -sk --noproxy '*' --resolve hub.example.cn:443:127.0.0.1 -o /dev/null -w '%{http_code}\n' -H 'X-Hub-Client: 1')
    await "the hub behind $proxy" "${ask[@]}" --fail https://hub.example.cn/health/ready
    answers=$(for nth in {1..70}; do "${ask[@]}" --interface 127.0.0.2 -H "X-Forwarded-For: 192.0.2.$nth" "${question[@]}"; done)
    grep -q 429 <<<"$answers" || fail "behind $proxy a forged address escapes the limit"
    [[ $("${ask[@]}" --interface 127.0.0.3 "${question[@]}") != 429 ]] || fail "behind $proxy everybody shares one limit"
    say "behind $proxy a forged X-Forwarded-For changes nothing, and another address has a limit of its own"
    kill "$hub" "$server"
    wait "$hub" "$server" || true
  done
}

manifests() {
  local tool kubectl
  for tool in etcd kube-apiserver kubectl docker-compose systemd-analyze; do command -v "$tool" >/dev/null || fail "$tool is not installed"; done
  cut_network
  openssl genrsa -out "$work/accounts.key" 2>/dev/null
  echo 'bench,bench,1,system:masters' >"$work/tokens"
  "${offline[@]}" etcd --data-dir "$work/etcd" 2>/dev/null &
  "${offline[@]}" kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work" --token-auth-file "$work/tokens" --advertise-address 192.0.2.1 \
    --endpoint-reconciler-type none --service-account-issuer bench --service-account-{,signing-}key-file="$work/accounts.key" --shutdown-send-retry-after 2>/dev/null &
  kubectl=("${offline[@]}" kubectl --server https://127.0.0.1:6443 --insecure-skip-tls-verify --token bench --cache-dir "$work/cache" --namespace hub)
  await 'kube-apiserver' "${kubectl[@]}" create namespace hub
  "${kubectl[@]}" label namespace hub pod-security.kubernetes.io/warn=restricted >/dev/null
  "${kubectl[@]}" apply --validate=strict --warnings-as-errors -f "$root/deploy/kubernetes.yaml" -f "$root/deploy/kubernetes-restore.yaml" -f "$root/deploy/ingress.yaml" >&2
  { kill -KILL $! && wait $!; } 2>/dev/null || true
  HUB_BACKUP_KEY=key HUB_URL=https://hub.example.cn HUB_PASSWORD=bench docker-compose -f "$root/deploy/compose.yaml" config --quiet
  sed 's:/opt/hub/hub:/bin/true:' "$root/deploy/hub.service" >"$work/hub.service"
  systemd-analyze verify "$work/hub.service" 2>&1 | grep . >&2 && fail 'systemd does not take hub.service'
  say 'all three are accepted; none of them was started'
}

case ${1:-} in
  archive | image | proxies | manifests)
    [[ $EUID == 0 ]] || fail 'this needs root'
    "$@"
    ;;
  *) usage ;;
esac
