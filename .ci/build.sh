# Building in Release where sources changed, shared by hub and .ci/test. Needs root, artifacts and say.
# shellcheck shell=bash
: "${root:?}" "${artifacts:?}"

# True where a file below $1 is newer than the stamp $2; with $3 folders count too, so that a removed file is seen.
# What a build makes does not count.
newer() {
  local path
  for path in "$1"/*; do
    case ${path##*/} in artifacts | bin | obj | node_modules | wwwroot | dist | TestResults | schema.d.ts | textLimits.ts) continue ;; esac
    if [[ -d $path ]]; then
      { [[ -n ${3:-} && $path -nt $2 ]] || newer "$path" "$2" "${3:-}"; } && return 0
    elif [[ $path -nt $2 ]]; then
      return 0
    fi
  done
  return 1
}

# What a project is built from.
parts_of() {
  case $1 in
    Grains.Tests) echo Platform Grains Modules Testing Grains.Tests ;;
    Web.Tests) echo Platform Grains Modules Web Demo Silo Testing Bench samples Web.Tests ;;
    Bench) echo Platform Grains Modules Web Demo Silo Testing Bench ;;
    *) echo Platform Grains Modules Web Demo "$1" ;;
  esac
}

stale() { # project, stamp, folders?
  local part
  [[ -f $2 ]] || return 0
  for part in $(parts_of "$1"); do
    newer "$root/$part" "$2" "${3:-}" && return 0
  done
  for part in Directory.Build.{props,targets} Directory.Packages.props global.json .editorconfig docs/api/protocol.md docs/guide/{member,secretary,lecture}{,.zh-CN}.md; do
    [[ $root/$part -nt $2 ]] && return 0
  done
  return 1
}

# Tells each step of a build as it comes: the first fetches packages for minutes.
progress() {
  local line
  while IFS= read -r line; do
    case $line in
      *'Determining projects to restore'*) say '  fetching any missing packages' ;;
      *'hub: '*) say "  ${line#*hub: }" ;;
      *' -> '*.dll*) line=${line%% -> *} && say "  ready: ${line##* }" ;;
    esac
  done
}

# Every command builds into the same folders, and only the gate asks for analyzers. The compiler notes that they were left
# out, so the gate's next build makes up for it.
compile() { # project or solution, options of MSBuild…
  local from=$SECONDS
  mkdir -p "$artifacts"
  say "building $1"
  # The compiler runs once: it collects garbage on one thread after 256 MB, and optimises only what it has called 1,024 times (hexadecimal).
  if ! DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=10000000 DOTNET_TC_CallCountThreshold=400 DOTNET_TieredPGO=0 \
    DOTNET_CLI_UI_LANGUAGE=en RunAnalyzers=false dotnet build "$root/$1" -c Release -nodeReuse:false -v minimal -tl:off "${@:2}" 2>&1 |
    tee "$artifacts/build.log" | progress; then
    tail -n 30 "$artifacts/build.log" >&2
    say 'the build failed; all of it is in artifacts/build.log'
    return 1
  fi
  say "the build took $((SECONDS - from)) s"
}

# Builds a project where sources changed since its last build, and sets dll to it. Only a precompiled build, which is for a real
# hub, has machine code and the smallest client.
build() { # project, precompiled?
  local stamp=$artifacts/$1.${2:-built} begun=$artifacts/$1.begun options=(-p:Precompile=false -p:QuickClient=true)
  [[ -z ${2:-} ]] || options=(-p:Precompile=true)
  dll=$root/$1/bin/Release/net10.0/$1.dll
  [[ -f $dll ]] && ! stale "$1" "$stamp" folders && command -v dotnet >/dev/null && return
  has_toolchain || return
  mkdir -p "$artifacts"
  touch "$begun"
  compile "$1" "${options[@]}" || return
  # A file changed during the build is not in it: then the next start builds again.
  if stale "$1" "$begun"; then rm -f "$stamp"; else touch "$stamp" "$artifacts/$1.built"; fi
  rm -f "$begun"
}

# Node's versions are Vite's, as in Web/Client.targets.
has_toolchain() {
  local node major minor
  if ! (cd "$root" && dotnet --version) >/dev/null 2>&1; then
    say 'Hub needs the .NET SDK 10: https://dotnet.microsoft.com/download'
    return 1
  fi
  node=$(node --version 2>/dev/null) || node=
  IFS=. read -r major minor _ <<<"${node#v}"
  if ! ((major > 22 || (major == 22 && minor >= 12) || (major == 20 && minor >= 19))); then
    say "Hub needs Node 20.19, or 22.12 and newer, and found ${node:-none}: https://nodejs.org"
    return 1
  fi
  command -v npm >/dev/null || { say 'Hub needs npm beside Node: https://nodejs.org'; return 1; }
}
