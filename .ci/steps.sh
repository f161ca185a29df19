# shellcheck shell=bash
# Shared by .ci/run and .ci/full: it runs their steps, and reports the times and the skipped tests. It needs Debian 12.

# shellcheck source=Tools/setup.sh
source "$(dirname "$0")/../Tools/setup.sh"
cd "$root" || exit

.ci/install
export FASTRAFT_STRICT=1
export FASTRAFT_PROGRAM=$products/fastraft

work=$(mktemp -d)
touch "$work"/{failed,skipped,times,tests}
declare -A background_steps=()

report() {
  local job
  for job in $(jobs -pr); do kill "$job" 2>/dev/null || true; done
  echo "Slowest tests, in seconds; in a parallel run, that includes the wait for a thread:"
  sort -t $'\t' -k 2,2 -k 1,1rn "$work/tests" | awk -F '\t' 'shown[$2]++ < 5 { printf "%7.0f  %s: %s\n", $1, $2, $3 }'
  echo "Steps, in seconds of wall and CPU time; some overlap:"
  awk -F '\t' '{ printf "%7.0f %6.0f  %s\n", $1, $2 + $3, $4 }' "$work/times"
  printf '%7d         In all\n' "$SECONDS"
  if [ -s "$work/skipped" ]; then
    echo "Skipped:"
    sort -u "$work/skipped" | sed 's/^/  /'
  else
    echo "Nothing was skipped."
  fi
  rm -rf "$work"
}
trap report EXIT

skip() { echo "$1" >>"$work/skipped"; }

# timed NAME SECONDS COMMAND...: replaces this shell with COMMAND, under a timeout, and records its time.
timed() {
  local name=$1 seconds=$2
  shift 2
  exec timeout "$seconds" /usr/bin/time --quiet --append --output "$work/times" --format "%e\t%U\t%S\t$name" "$@" </dev/null 2>&1
}

# conclude NAME STATUS: says why a step failed, and returns its status.
conclude() {
  case $2 in
    0) ;;
    124) echo "Timed out: $1" | tee -a "$work/failed" ;;
    *) echo "Failed with status $2: $1" | tee -a "$work/failed" ;;
  esac
  return "$2"
}

# finish: ends the run, and fails if any step has failed.
finish() {
  if [ -s "$work/failed" ]; then
    cat "$work/failed"
    exit 1
  fi
  echo Passed
}

# step NAME SECONDS COMMAND...: runs a step, and keeps its output in $work/output.
step() {
  local status=0
  echo "== $1 (at $SECONDS s)"
  timed "$@" | LC_ALL=C sed -u "$drop_noise" | tee "$work/output" || status=$?
  conclude "$1" "$status"
}

# start NAME SECONDS COMMAND...: starts a step in the background.
start() {
  touch "$work/$1.log"
  timed "$@" >"$work/$1.log" &
  background_steps[$1]=$!
}

# await NAME: waits for a background step, and prints its output as it appears.
await() {
  local status=0
  echo "== $1 (waiting from $SECONDS s)"
  tail --lines=+1 --follow --pid="${background_steps[$1]}" "$work/$1.log" | LC_ALL=C sed -u "$drop_noise"
  wait "${background_steps[$1]}" || status=$?
  conclude "$1" "$status"
}

# swift_tests NAME SECONDS OPTION...: runs the README's test command as a step, and records the skipped tests and the times.
swift_tests() {
  local name=$1 seconds=$2 status=0
  shift 2
  step "$name" "$seconds" Tools/test "$@" || status=$?
  grep -aE '(Test|Suite) .* skipped(:|\.)' .build/test.log >>"$work/skipped" || true
  LC_ALL=C sed -nE "/ Test run /d; s/^[^ ]+ +Test (.*) (passed|failed) after ([0-9.]+) seconds.*/\3\t$name\t\1/p" .build/test.log \
    >>"$work/tests"
  if [ "$status" -eq 124 ]; then tail -n 30 .build/test.log; fi
  return "$status"
}

# browser_tests NAME SECONDS COMMAND...: runs tests that print Node's TAP format as a step.
browser_tests() {
  local status=0
  step "$@" || status=$?
  awk -v step="$1" '
    sub(/^(not )?ok [0-9]+ - /, "") { name = $0 }
    $1 == "duration_ms:" { print $2 / 1000 "\t" step "\t" name }' "$work/output" >>"$work/tests"
  return "$status"
}

# The tests of the TLA+ specification skip without TLC.
fetch_tlc() {
  [ -e .build/tla2tools.jar ] || timeout 120 Specification/check --install || skip "TLC could not be fetched"
}

lint() {
  step Lint 900 .ci/lint
  if has actionlint; then
    step "Lint of the workflows" 300 actionlint .github/workflows/*.yml
  else
    skip "The GitHub workflows were not linted: actionlint is not installed"
  fi
  step "ncurses as a module" 300 .ci/check-ncurses
}

# Only this step builds swift-nio and BoringSSL. It has the options of Tools/test, so that neither rebuilds what the other has built.
start_server_build() {
  local name="Server: building"
  touch "$work/$name.log"
  (
    use_ccache
    timed "$name" 5000 nice -n 19 swift build "${build_options[@]}" "$fresh_plan" --quiet --package-path RealNodes --build-tests
  ) >"$work/$name.log" &
  background_steps[$name]=$!
}
