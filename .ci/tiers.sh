# The gate and the parts of the long run (docs/develop/testing.md). Needs root, work, results, say, suite.sh and the lanes of .ci/test.
# shellcheck shell=bash
: "${root:?}" "${work:?}" "${results:?}"

# The tier for which a lane is counting.
tier=

# shellcheck disable=SC2034
parts=(postgres sweeps browser sound)

# Each runs the tests of one tier, or with "InGate=yes" those of the gate's plan. The tier's name ends the suite's.
grains_of() { dotnet_suite Grains.Tests "$1" "($tier)"; }
web_of() { dotnet_suite Web.Tests "$1&Category!=Browser" "($tier)"; }

# What speaks to the whole hub speaks to it on the other database too.
second_run_of() { HUB_TEST_DATABASE=postgres dotnet_suite Web.Tests "$1" "on PostgreSQL ($tier)"; }

# A hub that serves a browser for half a minute does not repay a second compilation (milliseconds, hexadecimal).
stories_of() { DOTNET_TC_CallCountingDelayMs=600000 dotnet_suite Web.Tests "$1&Category=Browser&Category!=Sound" "in the browser ($tier)"; }

# Browsers make and play sound in real time, which leaves other suites too little of two cores. So these run one by one.
sound_of() { dotnet_suite Web.Tests "$1&Category=Sound" "with sound ($tier)" xUnit.ParallelizeTestCollections=false; }

# The longest suite first, so that both lanes end at about the same time.
run_gate() { # the plan's file?
  local suites=('gate web_of InGate=yes' 'gate stories_of InGate=yes' 'gate grains_of InGate=yes')
  if grep -qs '^postgres' "${1:-}"; then suites+=('gate if_any second_run_of InGate=yes'); fi
  beside lint_client
  in_two_lanes "${suites[@]}" 'gate client_tests'
  if grep -qs '^sound.*\.Browser\.' "${1:-}"; then in_two_lanes 'gate if_any sound_of InGate=yes'; fi
}

# The other parts are recorded before the sound begins, so that an interruption does not lose them.
run_parts() { # the clean commit at the start, parts…
  local suite part suites=() together=()
  for suite in 'browser stories_of' 'postgres second_run_of' 'sweeps web_of' 'postgres grains_of' 'sweeps grains_of' 'postgres web_of'; do
    if [[ " ${*:2} " == *" ${suite% *} "* ]]; then suites+=("$suite Tier=${suite% *}"); fi
  done
  for part in "${@:2}"; do [[ $part == sound ]] || together+=("$part"); done
  if [[ ${#together[@]} != 0 ]]; then
    in_two_lanes "${suites[@]}"
    record_parts "$1" "${together[@]}"
  fi
  if [[ " ${*:2} " == *' sound '* ]]; then
    in_two_lanes 'sound sound_of Tier=sound'
    record_parts "$1" sound
  fi
}

# The commit that is checked out, if nothing differs from it but the record itself.
clean_commit() {
  local changes
  changes=$(git status --porcelain -- . ':!.ci/passed.txt' 2>/dev/null) && [[ -z $changes ]] && git rev-parse HEAD
}

record_parts() { # the clean commit at the start, parts…
  local part file=$root/.ci/passed.txt
  for part in "${@:2}"; do
    if ! has_passed "$part"; then
      say "$part: FAILED or skipped some tests, $(processor_time "$part")"
    elif [[ -z $1 || $1 != "$(clean_commit)" ]]; then
      say "$part: passed, $(processor_time "$part"). It is not recorded, because the tree was not clean"
    else
      { grep -vs "^$part " "$file"; echo "$part $1"; } | sort >"$work/passed" && cp "$work/passed" "$file"
      say "$part: passed, $(processor_time "$part"). Commit .ci/passed.txt"
    fi
  done
}
