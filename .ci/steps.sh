# shellcheck shell=bash
# Runs the steps of .ci/release and .ci/soak. Such a script defines:
#   all     the names of its steps
#   beside  a step that mostly waits, and the step beside which it runs
#   again   its command line without steps
#   run     a function that runs one step, and passes further arguments to Maven
#   usage   a function that exits with an error
. .ci/lib.sh
: "${all:?}" "${beside:?}" "${again:?}"

cache=${XDG_CACHE_HOME:-$HOME/.cache}/raftd-release
commit=$(git rev-parse HEAD)
passed=$cache/passed/$commit
logs=$cache/logs/${0##*/}
unchanged() { [[ $(git rev-parse HEAD) == "$commit" && -z $(git status --porcelain) ]]; }

# attempt STEP COMMAND...: runs the command, and records the result. With $resume, it skips a step
# that has passed on this commit.
attempt() {
    local name=$1 start=$SECONDS result=FAILED
    shift
    step "$name"
    if [[ ${resume-} && -e $passed/$name ]] && unchanged; then
        result="passed before"
    elif rm -f "$passed/$name" && "$@" 2>&1 | tee "$logs/$name.log"; then
        result=passed
        durations "$logs/$name.log"
        if unchanged; then touch "$passed/$name"; fi
    fi
    printf '%-12s  %-13s  %3d min\n' "$name" "$result" $(((SECONDS - start) / 60)) >>"$logs/results"
}

# Runs a step in a copy of the checkout, with its tests in a network namespace of their own.
run_apart() {
    local place=$logs/$1
    mkdir -p "$place/bin"
    printf '#!/bin/sh\nexec unshare --net sh -c %q - %q "$@"\n' 'ip link set lo up && exec "$@"' \
        "${JAVA_HOME:+$JAVA_HOME/bin/}java" >"$place/bin/java"
    chmod +x "$place/bin/java"
    copy_sources "$place/checkout" && (cd "$place/checkout" && run "$1" "-Djvm=$place/bin/java")
}

# Runs the given steps, or all. One that fails does not stop the others.
run_steps() {
    local name together=
    (($#)) || set -- "${all[@]}"
    for name; do
        [[ $name != *' '* && " ${all[*]} " == *" $name "* ]] || usage "'$name' is not a step"
    done
    [[ " $* " != *" ${beside[0]} "* || " $* " != *" ${beside[1]} "* ]] || together=1
    rm -rf "$logs"
    mkdir -p "$passed" "$logs"
    trap 'jobs -p | xargs -I {} kill -- -{}; exit 130' INT TERM
    for name; do
        # A module without tests for this step would report the failures of an earlier one.
        rm -f ./*/target/failsafe-reports/failsafe-summary.xml
        if [[ $together && $name == "${beside[1]}" ]]; then
            set -m
            attempt "${beside[0]}" run_apart "${beside[0]}" >/dev/null </dev/null &
            set +m
        fi
        [[ $together && $name == "${beside[0]}" ]] || attempt "$name" run "$name"
        wait
    done
    step "results; the logs are in $logs"
    cat "$logs/results"
    awk '$2 == "FAILED" { print $1 }' "$logs/results" | while read -r name; do
        step "$name failed; to repeat it: $again $name"
        failures "$logs/$name.log"
    done
    ! grep -q FAILED "$logs/results"
}
