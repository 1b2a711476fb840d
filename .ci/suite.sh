# Running one suite or check of .ci/test, and counting what it finds. Needs root, work, results and say.
# shellcheck shell=bash
: "${root:?}" "${work:?}" "${results:?}"

# Suites run beside each other, so each adds a line of its own to what is summed at the end.
tally() { printf '%d %d %d %s\n' "$1" "$2" "${3:-0}" "${tier:-}" >>"$work/tally"; } # passed, failed, skipped

has_passed() { awk -v tier="$1" '$4 == tier { right += $1; other += $2 + $3 } END { exit !(right && !other) }' "$work/tally"; }

processor_time() { awk -v tier="$1" '$2 == tier { sum += $1 } END { print sum + 0, "s of processor time" }' "$work/times"; }

# Runs a program with its output in $work/NAME.log, and sets took.
logged() { # name, command…
  local name=$1 status=0 from=$SECONDS
  shift
  say "running $name"
  if [[ $OSTYPE == linux* ]] && python3 -c 'import ctypes, os; os.waitstatus_to_exitcode' 2>/dev/null; then
    set -- python3 "$root/.ci/timed.py" "$results/$name.time" "$@"
  fi
  touch "$work/$name.running"
  # Hub starts converters at this priority. Beside suites with a higher one they would get next to no processor time.
  nice -n 10 "$@" >"$work/$name.log" 2>&1 || status=$?
  rm "$work/$name.running"
  took="$((SECONDS - from)) s"
  if [[ -s $results/$name.time ]]; then
    took+=", $(<"$results/$name.time") s of processor time"
    echo "$(<"$results/$name.time") ${tier:-}" >>"$work/times"
  fi
  return "$status"
}

tell_progress() { # every so many seconds
  local mark line right wrong
  while sleep "$1" && [[ -d $work ]]; do
    line=
    for mark in "$work"/*.running; do
      [[ -e $mark ]] || continue
      mark=${mark%.running}
      right=$(grep -Eac '^  Passed |^ ✓ ' "$mark.log") wrong=$(grep -Eac '^  Failed |^ × ' "$mark.log")
      line+="; ${mark##*/}"
      [[ $right$wrong == 00 ]] || line+=": $right through"
      [[ $wrong == 0 ]] || line+=", $wrong FAILING"
    done
    [[ -z $line ]] || say "  $(printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60))) ${line#; }"
  done
}

dotnet_suite() { # project, filter, what is told beside its name, settings…
  local project=$1 name="$1${3:+ $3}" status=0 text right wrong left
  local log="$work/$name.log" trx="$results/$name.trx"
  # A suite may take as long as the machine needs. It hangs once no test has begun or ended for 20 minutes; the log names the test.
  logged "$name" dotnet test "$root/$project/bin/Release/net10.0/$project.dll" --results-directory "$results" \
    --logger "trx;LogFileName=$name.trx" --logger 'console;verbosity=normal' ${2:+--filter "$2"} \
    --blame-hang-timeout 20m --blame-hang-dump-type none -- RunConfiguration.CollectSourceInformation=false \
    xUnit.DiagnosticMessages=true xUnit.LongRunningTestSeconds=180 "${@:4}" || status=$?
  text=$(grep -as '<Counters ' "$trx")
  local counters='total="([0-9]+)" executed="([0-9]+)" passed="([0-9]+)"'
  if [[ -n ${may_be_empty:-} && $status == 0 ]] && grep -aq '^No test matches the given testcase filter' "$log"; then
    say "$name: nothing to run"
    return
  elif [[ ! $text =~ $counters || ${BASH_REMATCH[1]} == 0 ]]; then
    say "$name did not run"
    tail -n 30 "$log" >&2
    tally 0 1
    return
  fi
  right=${BASH_REMATCH[3]} wrong=$((BASH_REMATCH[2] - BASH_REMATCH[3])) left=$((BASH_REMATCH[1] - BASH_REMATCH[2]))
  if [[ $status != 0 ]]; then
    grep -Eav '^  (Passed|Skipped) |^\[xUnit\.net [^]]*\]     ' "$log" | tail -n 200 >&2
    # The run broke off although no test says so.
    [[ $wrong == 0 ]] && wrong=1
  fi
  tally "$right" "$wrong" "$left"
  say "$name: $right passed, $wrong failed, $left skipped, $took"
}

# Runs a suite whose filter may rightly find no test.
if_any() { may_be_empty=yes "$@"; }

client_tests() {
  local name='client tests' report=$work/vitest.json status=0 right wrong
  NO_COLOR=1 logged "$name" npm --prefix Web/ClientApp test -- --reporter=verbose --reporter=json --outputFile="$report" || status=$?
  read -r right wrong < <(node -p 'const it = require(process.argv[1]); it.numPassedTests + " " + it.numFailedTests' "$report" 2>/dev/null)
  if [[ $status != 0 || ${right:-0} == 0 ]]; then
    grep -av '^ ✓ ' "$work/$name.log" | tail -n 60 >&2
    [[ ${wrong:-0} == 0 ]] && wrong=1
  fi
  tally "${right:-0}" "$wrong"
  say "$name: ${right:-0} passed, $wrong failed, $took"
}

# No time limit depends on a check, so it takes the moments in which the suites wait.
check() { # name, command…
  if ! command -v "$2" >/dev/null; then
    say "skipping $1, which is not installed"
    tally 0 0 1
  elif logged "$1" nice -n 7 "${@:2}"; then
    say "$1: passed, $took"
    tally 1 0
  else
    say "$1: failed"
    tail -n 40 "$work/$1.log" >&2
    tally 0 1
  fi
}
