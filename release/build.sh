#!/usr/bin/env bash
# ./hub release [x64] [arm64]: an archive for each processor in artifacts/release. The client has to be built.
set -euo pipefail

root=$(dirname -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")")
out=$root/artifacts/release
version=$(sed -n 's:.*<Version>\(.*\)</Version>.*:\1:p' "$root/Directory.Build.props")

say() { printf 'hub: %s\n' "$*" >&2; }

# macOS has BSD's tools.
sum=(sha256sum) owner=(--owner=0 --group=0)
command -v sha256sum >/dev/null || sum=(shasum -a 256)
[[ $(tar --version) == *GNU* ]] || owner=(--uid 0 --gid 0 --no-xattrs)

[[ $# -gt 0 ]] || set -- x64 arm64
for processor in "$@"; do
  [[ $processor == x64 || $processor == arm64 ]] || { say "there is no archive for $processor; there are x64 and arm64"; exit 2; }
done
[[ -f $root/Web/wwwroot/index.html ]] || { say 'the client is not built'; exit 1; }

for processor in "$@"; do
  name=hub-$version-linux-$processor
  folder=$out/$name
  say "building $name"
  rm -rf "$folder" "$out/published"
  mkdir -p "$folder"
  dotnet publish "$root/Silo" -c Release -r "linux-$processor" -o "$out/published" -p:ForArchive=true -p:BuildClient=false -nodeReuse:false -v quiet -tl:off >&2
  mv "$out/published/Silo" "$folder/hub"

  cp -r "$root"/{LICENSE,CHANGELOG.md,SECURITY.md,deploy,docs} "$root"/release/README*.md "$folder"
  rm -r "$folder/docs/images"
  # Links to what is only in the sources become plain words.
  find "$folder" -name '*.md' -exec sed -i.old -E 's#\[([^]]+)\]\((\.\./)*(Bench|Demo|Grains|Modules|Platform|Silo|Testing|Web|CONTRIBUTING|samples|release)[./][^)]*\)#\1#g' {} +
  find "$folder" -name '*.md.old' -delete
  node "$root/release/components.mjs" "$root" "linux-$processor" "$version" "$folder"
  (cd "$folder" && find . -type f | cut -c 3- | sort | tr '\n' '\0' | xargs -0 "${sum[@]}" >"$out/sums" && mv "$out/sums" SHA256SUMS)

  chmod -R go-w,a+rX "$folder"
  (cd "$out" && find "$name" | LC_ALL=C sort | COPYFILE_DISABLE=1 tar -czf "$name.tar.gz" "${owner[@]}" --numeric-owner --no-recursion -T -)
  rm -rf "$folder" "$out/published"
  say "  $folder.tar.gz, $(du -m "$folder.tar.gz" | cut -f1) MB"
done
(cd "$out" && "${sum[@]}" "hub-$version"-*.tar.gz >SHA256SUMS)
