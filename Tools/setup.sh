# shellcheck shell=bash disable=SC2034
# Shared by Tools/run, Tools/test and the scripts in .ci. It must work with bash 3.2, which macOS has.
set -euo pipefail

root=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)

# shellcheck source=Tools/build-system.sh
source "$root/Tools/build-system.sh"

fail() {
  echo "$0: $1" >&2
  exit 2
}

has() { command -v "$1" >/dev/null; }

# install_packages PACKAGE...: installs Debian packages. It leaves standard input and output to the program that runs next.
install_packages() {
  local as_root=(env DEBIAN_FRONTEND=noninteractive)
  if [ "$(id -u)" -ne 0 ]; then
    has sudo || fail "run this as root first: apt-get update && apt-get install $*"
    as_root=(sudo "${as_root[@]}")
  fi
  echo "Installing $*"
  "${as_root[@]}" apt-get update -qq
  "${as_root[@]}" apt-get install -qq --no-install-recommends "$@" >/dev/null
} </dev/null >&2

has swift || fail "swift is not installed; see https://www.swift.org/install"

# Every script passes the same options, because a change of options rebuilds everything.
build_options=(--configuration debug)

if [ "$(uname)" = Linux ]; then
  if [ ! -e /usr/include/ncurses.h ]; then
    has apt-get || fail "ncurses.h is missing; install your system's development package for ncurses"
    install_packages libncurses-dev
  fi
  # This option and those below only save time.
  build_options+=(-debug-info-format none)
fi

# Where .ci/run is at home, every script builds as it does. Elsewhere, a warning of another compiler or system must not stop the build.
is_ci_platform=false
if grep -qsx VERSION_CODENAME=bookworm /etc/os-release && [[ $(swift --version 2>&1) == *"Swift version 6.3"* ]]; then
  is_ci_platform=true
  export FASTRAFT_STRICT=${FASTRAFT_STRICT:-1}
fi

products=$(products_of "$root")

if is_from_swift_build "$products"; then
  # Swift Build compiles a debug build file by file. If a flag asks for whole modules, as those of
  # FASTRAFT_OPTIMIZED do, it fails with "unable to open dependencies file".
  build_options+=(-Xswiftc -no-whole-module-optimization)
elif [ "$(uname)" = Linux ]; then
  # The index cannot be disabled altogether, because SwiftPM discovers tests with it.
  build_options+=(-Xswiftc -index-ignore-system-modules)
  if has ld.lld; then build_options+=(-Xswiftc -use-ld=lld); fi
  # A whole module keeps only one core busy, so with four or more the others would wait for one long chain of modules.
  has_many_cores=$(($(nproc) >= 4))
  if [ "${FASTRAFT_INCREMENTAL:-$has_many_cores}" = 1 ]; then
    # Every batch of files repeats some work, so make only one for each core.
    build_options+=(-Xswiftc -driver-batch-size-limit -Xswiftc 1000)
  else
    # Compiling each module as a whole takes less CPU time, but a small change then rebuilds whole modules.
    for flag in -whole-module-optimization -disable-batch-mode -no-emit-module-separately-wmo -num-threads "$(nproc)"; do
      build_options+=(-Xswiftc "$flag")
    done
  fi
fi

# For the packages that depend on the main one: SwiftPM's cached build plan misses a file that is added to a dependency.
fresh_plan=--disable-build-manifest-caching

# Package.swift reads this. Only the main package gains from it.
optimize_simulator() { export FASTRAFT_OPTIMIZED=${FASTRAFT_OPTIMIZED:-simulator}; }

# The user's ccache keeps the server's BoringSSL from one clone to the next. The main package must not use it, because it does not see the
# files that CBuiltInFiles embeds.
use_ccache() {
  if ! $is_ci_platform || ! has ccache || [ -n "${CC:-}" ]; then return; fi
  mkdir -p "$root/.build/ccache"
  ln -sf "$(command -v ccache)" "$root/.build/ccache/clang"
  CCACHE_PATH=$(dirname "$(readlink -f "$(command -v swift)")")
  export CC=$root/.build/ccache/clang CCACHE_PATH CCACHE_BASEDIR=$root CCACHE_NOHASHDIR=1
}

# This sed script drops the messages that no option silences: two about the compiler's mode, and one
# about a flag that Swift Build itself passes.
drop_noise='
  /^remark: Incremental compilation has been disabled/d
  /^warning: ignoring -num-threads argument/d
  /warning: argument unused during compilation: .-rdynamic/d'

# build OPTION...: runs swift build with the shared options. It leaves standard input and output to the program that runs next.
build() { swift build "${build_options[@]}" "$@" </dev/null 2>&1 | LC_ALL=C sed -u "$drop_noise" >&2; }
