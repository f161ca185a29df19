# shellcheck shell=bash disable=SC2034
# Shared by the scripts in this directory, which all run from the package root.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=Tools/build-system.sh
source Tools/build-system.sh

fail() {
  echo "$(basename "$0"): $1" >&2
  exit 2
}

# need COMMAND PACKAGE: fails unless COMMAND is installed, and names the Debian package that provides it.
need() {
  command -v "$1" >/dev/null || fail "$1 is not installed; it is in the Debian package $2"
}

need_linux() {
  [ "$(uname)" = Linux ] || fail "this script needs Linux and bash 4.4; elsewhere, run it in the Docker image swift:6.3-bookworm"
}

need_debian() {
  [ -e /etc/debian_version ] || fail "this script needs Debian or Ubuntu; elsewhere, run it in the Docker image swift:6.3-bookworm"
}

# Sets docc to the toolchain's documentation compiler, which is not always in the PATH.
need_docc() {
  docc=$(command -v docc) || docc=$(dirname "$(readlink -f "$(command -v swift)")")/docc
  [ -x "$docc" ] || fail "docc is not installed; it comes with the toolchain from swift.org"
}

need_program() {
  [ -x "$1" ] || fail "$1 is missing; build it with Packaging/build-release"
}

version=$(sed -n 's/^let programVersion\(: String\)\{0,1\} = "\(.*\)"$/\2/p' Sources/Apps/fastraft/Version.swift)
out=${OUT:-.build/packages}

# Prints the commit hash, with a + if files were modified, or nothing if it is unknown. A source tarball has the hash in Packaging/commit.
commit() {
  if [ -e .git ] && command -v git >/dev/null; then
    git describe --always --dirty=+ --exclude='*'
  elif [ -e Packaging/commit ]; then
    cat Packaging/commit
  fi
}

is_static() {
  ! grep -q 'NEEDED\|INTERP' <<<"$(readelf --program-headers --dynamic "$1")"
}

# notice TITLE FILE: prints one licence or notice.
notice() {
  printf '\n==> %s <==\n' "$1"
  cat "$2"
}

# notices CHECKOUTS: prints the licences of fastraft, of Swift's libraries, and of the packages in the directory CHECKOUTS.
notices() {
  local file boringssl=$1/swift-nio-ssl/Sources/CNIOBoringSSL
  notice fastraft Packaging/copyright
  notice Apache-2.0 LICENSE
  file=$(dirname "$(readlink -f "$(command -v swift)")")/../share/swift/LICENSE.txt
  if [ -e "$file" ]; then notice Swift "$file"; fi
  [ -d "$1" ] || return 0
  find "$1" -maxdepth 4 -type f \( -name 'LICENSE*' -o -name 'NOTICE*' \) | sort | while read -r file; do notice "${file#"$1"/}" "$file"; done
  # The copy of BoringSSL has no licence file. Each source file names its copyright holders.
  if [ -d "$boringssl" ]; then notice "BoringSSL, under Apache-2.0" <(grep -rhIo 'Copyright .*' "$boringssl" | sort -u); fi
}

# put FILE: writes standard input to FILE, and creates its directory.
put() {
  mkdir -p "$(dirname "$1")"
  cat >"$1"
}

# node_manual PROGRAM: generates fastraft-node's manual page from its help.
node_manual() {
  printf '%s\n' ".TH FASTRAFT-NODE 1 \"\" \"fastraft $version\"" '.SH NAME' 'fastraft-node \- run a replicated key-value store' \
    '.SH DESCRIPTION' '.nf'
  COLUMNS=70 "$1" --help | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e 's/^/\\\&/'
  printf '%s\n' '.fi' '.SH SEE ALSO' '.BR fastraft (1)'
}

# copy_program PROGRAM NAME PREFIX ZSH_DIRECTORY: installs a program as NAME, with its shell completions.
copy_program() {
  local installed=$3/bin/$2 share=$3/share
  umask 022
  mkdir -p "$3/bin"
  install -m 755 "$1" "$installed"
  "$installed" --generate-completion-script bash | sed '1{/^#!/d;}' | put "$share/bash-completion/completions/$2"
  "$installed" --generate-completion-script zsh | put "$share/zsh/$4/_$2"
  "$installed" --generate-completion-script fish | put "$share/fish/vendor_completions.d/$2.fish"
}

# copy_fastraft PROGRAM PREFIX ZSH_DIRECTORY: installs fastraft with its manual page, the themes and the licences.
copy_fastraft() {
  local doc=$2/share/doc/fastraft theme notices
  copy_program "$1" fastraft "$2" "$3"
  "$2/bin/fastraft" manual | put "$2/share/man/man1/fastraft.1"
  for theme in themes/*.toml; do put "$doc/$theme" <"$theme"; done
  put "$doc/copyright" <Packaging/copyright
  notices=$(dirname "$1")/third-party-notices
  [ ! -s "$notices" ] || put "$doc/third-party-notices" <"$notices"
}

# copy_node PROGRAM PREFIX ZSH_DIRECTORY: installs fastraft-node with its manual page and its examples.
copy_node() {
  local examples=$2/share/doc/fastraft/examples
  copy_program "$1" fastraft-node "$2" "$3"
  node_manual "$2/bin/fastraft-node" | put "$2/share/man/man1/fastraft-node.1"
  mkdir -p "$examples"
  install -m 644 Packaging/examples/fastraft-node.service Packaging/examples/node.env "$examples"
  install -m 755 Packaging/examples/make-certificates "$examples"
}
