# shellcheck shell=sh
# Implements raftd start and --detach. Source it after launch.sh.
#
# A JVM can neither fork nor redirect its own output, so the node starts in the background with
# both streams on a pipe. The launcher reads that until the node is ready. io.raftd.host.Detachment
# writes the marked lines:
#   jvm>        the JVM has accepted its flags, and runs raftd
#   out> TEXT   a line for standard output; an unmarked line is for standard error
#   log> FILE   the node is ready, and writes its messages to FILE
# Then a shell takes the pipe over, and ends with the node. It gets only what the JVM itself prints,
# such as its last words in a crash, and opens FILE for each line, because the node rotates it.

# shellcheck disable=SC2016 # the other shell expands it
append_to_log='exec >/dev/null 2>&1
while IFS= read -r line || [ -n "$line" ]; do printf "%s\n" "$line" >>"$1"; done'

# Runs a command without the caller's further descriptors, such as the one that flock has locked.
# One stays open if an argument names it, as in --config /dev/fd/63. A configuration file may name
# any, so with one, --detach closes only those with a lock. dash can close only 3 to 9.
# shellcheck disable=SC2016 # the other shell expands it
close_descriptors='highest=9
! (PATH=/dev/null && exec 99>&-) 2>/dev/null || highest=999999999
for fd in /proc/$$/fd/* /dev/fd/*; do
    fd=${fd##*/}
    case $fd in [012] | *[!0-9]*) continue ;; esac
    case "$* " in */fd/"$fd "*) continue ;; esac
    case "$*" in *" --detach"*" --config"* | *" --config"*" --detach"*)
        grep -qs ^lock: "/proc/$$/fdinfo/$fd" || continue ;;
    esac
    [ "$fd" -gt $highest ] || eval "exec $fd>&-"
done
exec "$@"'

# Replaces a background shell with a command that the terminal cannot stop. Such a shell already
# ignores SIGINT and SIGQUIT. Its standard input is /dev/null, so the real one comes as number 9.
leave_terminal() {
    trap '' TSTP
    exec <&9 9<&-
    if command -v bash >/dev/null; then
        set -- bash --norc -p -c "$close_descriptors" raftd "$@"
    else
        set -- /bin/sh -c "$close_descriptors" raftd "$@"
    fi
    ! command -v setsid >/dev/null || exec setsid "$@"
    exec "$@"
}

# Stops the starting node, and then lets the signal $1 end the launcher.
cancel() {
    kill "$!" 2>/dev/null
    # If the caller ignores SIGTERM, the node has missed an early one.
    while read -r mark _; do [ "$mark" != 'log>' ] || kill "$!" 2>/dev/null; done
    wait "$!"
    trap - "$1"
    kill -s "$1" $$
}

# Runs the node's command. Exits with 0 when the node is ready, or else with the node's code.
# Returns only if the JVM itself refuses to start.
detach() {
    { scratch=$(mktemp -d) && mkfifo "$scratch/pipe"; } ||
        refuse "cannot create a pipe in ${TMPDIR:-/tmp}" "set TMPDIR to a writable directory"
    # Opening the pipe for both directions first keeps the other two opens from blocking.
    # shellcheck disable=SC2094
    exec 9<&0 <>"$scratch/pipe" 8>"$scratch/pipe" <"$scratch/pipe"
    rm -r "$scratch"
    leave_terminal "$@" >&8 2>&8 8>&- &
    trap 'cancel HUP' HUP
    trap 'cancel INT' INT
    trap 'cancel QUIT' QUIT
    trap 'cancel TERM' TERM
    trap '' PIPE
    exec 8>&-

    jvm_messages=
    while IFS= read -r line || [ -n "$line" ]; do
        if [ "$line" != "${line%jvm>}" ]; then
            printf %s "$jvm_messages${line%jvm>}" >&2
            follow_node
        fi
        jvm_messages="$jvm_messages$line
"
    done
    wait "$!"
    jvm_code=$?
    # A signal is no refusal, except the SIGABRT with which the JVM ends after a failed agent.
    case $jvm_code in 1 | 2 | 134) ;; *) pass_on_refusal ;; esac
    trap - HUP INT QUIT TERM PIPE
    exec <&9 9<&-
}

# Exits with the messages and the code of a JVM that has not run raftd.
pass_on_refusal() {
    printf %s "$jvm_messages" >&2
    exit $((jvm_code ? jvm_code : 1))
}

# Passes on the node's lines, and exits when it is ready or has ended.
follow_node() {
    exec 9<&-
    answered=
    while IFS= read -r line || [ -n "$line" ]; do
        case $line in
        'out> '*) answered=1 && printf '%s\n' "${line#out> }" 2>/dev/null ;;
        'log> '*)
            trap '' HUP INT QUIT TERM
            file=$(printf %b "${line#log> }")
            exec 9<&0
            # This returns when the shell has left the terminal, and so closes its output.
            : "$(leave_terminal /bin/sh -c "$append_to_log" raftd-output "$file" &)"
            exit 0
            ;;
        *) printf '%s\n' "$line" >&2 ;;
        esac
    done
    wait "$!" || exit
    # --help, check and a second start end with 0 too, but a node that is stopped prints nothing.
    [ -n "$answered" ] || { say "the node was stopped before it was ready" && exit 1; }
    exit 0
}
