# The programs that some tests need, shared by hub and .ci/test. Needs artifacts and say.
# shellcheck shell=bash
: "${artifacts:?}"

find_postgres() {
  local newest
  newest=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)
  [[ -x $newest/initdb ]] && { echo "$newest"; return; }
  command -v initdb >/dev/null && dirname -- "$(readlink -f -- "$(command -v initdb)")"
}

# The browser sees these fonts and no others (Bench/Pictures/BrowserFonts.cs).
has_fonts() {
  local file
  for file in Noto{Sans,Serif}CJK-{Regular,Bold}.ttc NotoColorEmoji.ttf; do
    [[ -n $(find "$artifacts/fonts" /usr/share/fonts /usr/local/share/fonts -name "$file" -print -quit 2>/dev/null) ]] || return 1
  done
}

# Debian's names, in one line. With $1, only those of the quick suites.
missing_packages() {
  local fast=${1:-} missing=()
  [[ -n $(find_postgres) ]] || missing+=(postgresql)
  type -P kill >/dev/null || missing+=(procps)
  command -v shellcheck >/dev/null || missing+=(shellcheck)
  command -v flake8 >/dev/null || missing+=(flake8)
  command -v mypy >/dev/null || missing+=(mypy)
  command -v pgbouncer /usr/sbin/pgbouncer >/dev/null || missing+=(pgbouncer)
  command -v slapd /usr/sbin/slapd >/dev/null || missing+=(slapd)
  command -v ffmpeg >/dev/null || missing+=(ffmpeg)
  command -v heif-dec heif-convert >/dev/null || missing+=(libheif-examples)
  [[ $OSTYPE != linux* ]] || command -v bwrap >/dev/null || missing+=(bubblewrap)
  command -v exiftool >/dev/null || missing+=(libimage-exiftool-perl)
  command -v soffice >/dev/null || missing+=(libreoffice-impress-nogui libreoffice-writer-nogui)
  if [[ -z $fast ]]; then
    # Even where Chromium is there: the same engine without windows takes a fifth less time.
    command -v chromium-headless-shell >/dev/null || missing+=(chromium-headless-shell)
    has_fonts || missing+=(fonts-noto-cjk fonts-noto-color-emoji)
    command -v nginx /usr/sbin/nginx >/dev/null || missing+=(nginx-light)
    command -v WebKitWebDriver >/dev/null || missing+=(webkit2gtk-driver)
    command -v Xvfb >/dev/null || missing+=(xvfb)
    command -v firefox-esr >/dev/null || missing+=(firefox-esr)
    command -v pulseaudio >/dev/null || missing+=(pulseaudio)
    /usr/bin/python3 -c 'import PyQt6.QtWebEngineWidgets' 2>/dev/null || missing+=(python3-pyqt6.qtwebengine)
  fi
  [[ ${#missing[@]} == 0 ]] || echo "${missing[*]}"
}

# Debian 12 has promtool in the package prometheus, which starts a server when it is installed. So it is only unpacked.
install_promtool() {
  command -v promtool "$artifacts/prometheus/usr/bin/promtool" >/dev/null && return
  if ! command -v apt-get >/dev/null; then
    say 'install promtool, which comes with Prometheus'
    return 1
  fi
  say 'unpacking promtool into artifacts/prometheus'
  local as_root=(env)
  [[ $(id -u) == 0 ]] || as_root=(sudo)
  mkdir -p "$artifacts/prometheus"
  (
    cd "$artifacts/prometheus" || exit
    # From Debian 13 on it has a package of its own.
    download() { apt-get -q download promtool || apt-get -q download prometheus; }
    download || { "${as_root[@]}" apt-get -q update && download; } || exit
    dpkg-deb --fsys-tarfile ./*.deb | tar -x ./usr/bin/promtool && rm ./*.deb
  ) >>"$artifacts/tools.log" 2>&1 || tell_failed
}

# For what Debian does not have.
install_from_conda_forge() { # package, version, program
  command -v "$3" "$artifacts/$1/bin/$3" >/dev/null && return
  if ! command -v micromamba >/dev/null; then
    say "installing $1 needs micromamba. Or put its program $3 on the PATH"
    return 1
  fi
  say "installing $1 into artifacts/$1"
  mkdir -p "$artifacts"
  rm -rf "${artifacts:?}/$1"
  micromamba create -y -q -p "$artifacts/$1" -c conda-forge "$1=$2" >>"$artifacts/tools.log" 2>&1 || tell_failed
}

install_tools() {
  local status=0
  rm -f "$artifacts/tools.log"
  install_packages "$@" || status=1
  install_promtool || status=1
  install_from_conda_forge seaweedfs 4.18 weed || status=1
  install_from_conda_forge actionlint 1.7.12 actionlint || status=1
  [[ $status != 0 ]] || say 'all tools of the tests are installed'
  return "$status"
}

install_packages() {
  local missing=() apt=(env DEBIAN_FRONTEND=noninteractive apt-get -y -q --no-install-recommends)
  read -r -a missing <<<"$(missing_packages "$@")"
  [[ ${#missing[@]} != 0 ]] || return 0
  [[ $(id -u) == 0 ]] || apt=(sudo "${apt[@]}")
  if ! command -v apt-get >/dev/null || ! command -v "${apt[0]}" >/dev/null; then
    say "installing needs apt-get, and root or sudo. Debian calls the packages: ${missing[*]}"
    return 1
  fi
  say "installing ${missing[*]}"
  mkdir -p "$artifacts"
  {
    "${apt[@]}" update && { "${apt[@]}" install "${missing[@]}" || "${apt[@]}" install "${missing[@]/chromium-headless-shell/chromium}"; }
  } >>"$artifacts/tools.log" 2>&1 || tell_failed
}

tell_failed() {
  tail -n 3 "$artifacts/tools.log" >&2
  say 'the installation failed; all of it is in artifacts/tools.log'
  return 1
}
