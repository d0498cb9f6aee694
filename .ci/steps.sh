# shellcheck shell=bash
# Runs the steps of .ci/release and .ci/soak, and takes their first argument. Such a script defines:
#   stages  its steps. In a stage 'A B | C', the step C, which mostly waits, runs beside A and B.
#   again   its command line without arguments
#   run     a function that runs one step, and passes further arguments to Maven
: "${stages:?}" "${again:?}"
read -ra all <<<"${stages[*]//|/}"

usage() {
    printf '%s\n' "$1" "usage: $0 ETCD [STEP...]" "  ETCD is the path of the etcd program" \
        "  STEP is one of: ${all[*]}" >&2
    exit 2
}
(($#)) || usage "ETCD is missing"
[[ -f $1 && -x $1 ]] || usage "'$1' is not a program"
etcd=$(readlink -f "$1")
again+=" $etcd"
shift
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
. .ci/lib.sh

cache=${XDG_CACHE_HOME:-$HOME/.cache}/raftd-release
commit=$(git rev-parse HEAD)
passed=$cache/passed/$commit
records=$passed/${0##*/}-steps
logs=$cache/logs/${0##*/}-$(date +%F-%H%M%S)-$$
unchanged() { [[ $(git rev-parse HEAD) == "$commit" && -z $(git status --porcelain) ]]; }

# attempt STEP COMMAND...: runs the command, and records the result. With $resume, it skips a step
# that has passed on this commit.
attempt() {
    local name=$1 start=$SECONDS result=FAILED
    local record=$records/$name
    shift
    step "$name"
    if [[ ${resume-} && -e $record ]] && unchanged; then
        result="passed before"
    elif rm -f "$record" && "$@" 2>&1 | tee "$logs/$name.log"; then
        result=passed
        durations "$logs/$name.log"
        if unchanged; then touch "$record"; fi
    fi
    printf '%-12s  %-13s  %3d min\n' "$name" "$result" $(((SECONDS - start) / 60)) >>"$logs/results"
}

# Runs the suite $1. Further arguments go to Maven.
run_suite() {
    maven verify "-Dsuite=$1" -Drequire.root=true "-Detcd.binary=$etcd" \
        "-Dreleased=$cache/released" "${@:2}"
}

# Runs a step in the current directory.
run_here() {
    # A module without tests for this step would report the failures of an earlier one.
    rm -f ./*/target/failsafe-reports/failsafe-summary.xml
    run "$@"
}

# Runs a step in a copy of the checkout, with its tests in a network namespace of their own.
run_apart() {
    local place=$logs/apart
    mkdir -p "$place/bin"
    # Maven points JAVA_HOME at this wrapper, which would give each daemon a namespace too.
    printf '#!/bin/bash\nJAVA_HOME=%q exec unshare --net sh -c %q - %q "$@"\n' "${JAVA_HOME-}" \
        'ip link set lo up && exec "$@"' "${JAVA_HOME:+$JAVA_HOME/bin/}java" >"$place/bin/java"
    chmod +x "$place/bin/java"
    [[ -d $place/checkout ]] || copy_sources "$place/checkout" || return
    (cd "$place/checkout" && run_here "$1" "-Djvm=$place/bin/java")
}

# start HOW STEPS: runs the steps one after the other, in a process group in the background.
start() {
    set -m
    (for name in $2; do attempt "$name" "$1" "$name"; done) </dev/null &
    set +m
}

# Prints the words of $1 that are also in $2.
among() {
    local name
    for name in $1; do [[ " $2 " != *" $name "* ]] || echo "$name"; done
}

interrupt() {
    local group
    for group in $(jobs -p); do kill -- "-$group" 2>/dev/null || :; done
    wait
    exit 130
}

# Runs the given steps, or all. One that fails does not stop the others.
run_steps() {
    local name stage here apart
    (($#)) || set -- "${all[@]}"
    for name; do
        [[ $name != *' '* && $(among "${all[*]}" "$name") ]] || usage "'$name' is not a step"
    done
    mkdir -p "$records" "$logs"
    trap interrupt INT TERM HUP
    for stage in "${stages[@]}"; do
        IFS='|' read -r here apart <<<"$stage"
        here=$(among "$here" "$*") apart=$(among "$apart" "$*")
        start run_here "${here:-$apart}"
        start run_apart "${here:+$apart}" >/dev/null
        wait
    done
    step "results; the logs are in $logs"
    cat "$logs/results"
    for name; do
        has_passed "$name" || {
            step "$name failed; to repeat it: $again $name"
            failures "$logs/$name.log"
        }
    done
    for name; do has_passed "$name" || return; done
    rm -rf "$logs/apart"
}

has_passed() { grep -q "^$1 *passed" "$logs/results"; }
