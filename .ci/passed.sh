# shellcheck shell=bash
# Remembers which parts of .ci/run have passed on this machine, by a hash of their inputs. The records are shared by all clones.

records=${XDG_CACHE_HOME:-$HOME/.cache}/fastraft/passed
# For each part. A record of the server has its programs, which are large.
records_max=5
declare -A keys=() due=()

settings() { env | sed -nE '/^FASTRAFT_PROGRAM=/d; /^(FASTRAFT_|SWIFT|CC=|CXX=)/p' | LC_ALL=C sort; }

# inputs_of PART: prints the files and folders that a part builds or reads.
inputs_of() {
  printf '%s\n' .ci Tools/run Tools/test Tools/*.sh Package.swift
  # A setting may name a file, as FASTRAFT_ETCD_DATA does.
  settings | sed -n 's/^FASTRAFT_[A-Z_]*=//p'
  case $1 in
    main) printf '%s\n' . ../shared ;;
    main-below-screen)
      find Sources Tests -mindepth 1 -maxdepth 1 ! -name Apps ! -name Screen ! -name RepositoryTests
      # The last three are embedded in BuiltInFiles.
      printf '%s\n' ../shared Sources/Screen/Exports/WebPage themes Web/src/painter
      # These tests reach any other file by a path from the root.
      grep -rohE --include='*.swift' --exclude-dir={Apps,Screen,RepositoryTests} '"(Specification|[A-Za-z]+(/[^"\\]*|\.md))' Tests | tr -d '"'
      ;;
    browser) printf '%s\n' Sources Packaging ;;
    server)
      # A library imports only from these two layers.
      printf '%s\n' RealNodes Sources/Library Sources/Support Packaging Tools/symbol-graph
      # The server's tests reach any other file by a path that begins with ../../../.
      grep -rohE '(\.\./){3,}[^"\\]+' RealNodes/Tests | sed 's|^\(\.\./\)*||' | grep -v '^\.build'
      ;;
    server-and-program)
      inputs_of server
      # The program embeds files from the last three.
      printf '%s\n' Sources Specification themes Web/src/painter
      ;;
  esac
}

# key_of PART: hashes the toolchain, the system's packages, the settings, and the names, contents and execute bits of the inputs.
key_of() {
  local path generated=('(' -name '.build*' -o -name .git -o -name Package.resolved -o -name __pycache__ ')')
  {
    swift --version 2>&1
    dpkg-query --show
    # Without the history, .ci/check-manual checks nothing.
    git rev-parse --is-shallow-repository 2>/dev/null || true
    settings
    inputs_of "$1" | while read -r path; do
      [ ! -e "$path" ] || find -H "$path" "${generated[@]}" ! -path "$path" -prune -o ! -type d -print0
    done | LC_ALL=C sort -zu | tar --create --null --files-from - --absolute-names --mtime=@0 --owner=:0 --group=:0 --numeric-owner \
      --mode=go= --hard-dereference
  } | sha256sum | cut -c 1-32
}

record_of() { echo "$records/$1-${keys[$1]}"; }

# The versions of the dependencies are no part of a key, because a fresh clone has not resolved them yet.
dependencies_of() {
  local package=.
  [[ $1 != server* ]] || package=RealNodes
  grep -s '"revision"' "$package/Package.resolved" || true
}

has_passed() {
  local dependencies
  dependencies=$(dependencies_of "$1")
  [ -e "$(record_of "$1")/passed" ] && { [ -z "$dependencies" ] || [ "$dependencies" = "$(cat "$(record_of "$1")/passed")" ]; }
}

# plan PART: decides whether a part has to run, and says so if not.
plan() {
  local message
  keys[$1]=$(key_of "$1")
  if has_passed "$1"; then
    message="The part $1 is skipped: the same inputs passed at $(date -r "$(record_of "$1")/passed" '+%F %R')"
    echo "$message. To run it again, delete $(record_of "$1")"
    skip "$message"
  else
    due[$1]=true
  fi
}

is_due() { [ -v "due[$1]" ]; }

# record PART [FILE]...: remembers that a part has passed, unless its inputs have changed meanwhile, and keeps the files with it.
record() {
  local part=$1 folder
  shift
  [ "$(key_of "$part")" = "${keys[$part]}" ] || return 0
  folder=$(record_of "$part")
  mkdir -p "$folder"
  [ $# -eq 0 ] || cp "$@" "$folder"
  dependencies_of "$part" >"$folder/passed"
  find "$records" -maxdepth 1 -regex ".*/$part-[0-9a-f]*" -printf '%T@ %p\n' | sort -rn | tail -n "+$((records_max + 1))" |
    cut -d ' ' -f 2- | xargs -d '\n' rm -rf
}
