# shellcheck shell=sh disable=SC2086,SC2013 # lists of process ids are split on purpose
# Usage: setsid sh guard.sh JOB GRACE PARENT FOREIGN
#
# Stops the process tree of one command, and exits when the tree is gone. JOB is a unique word in
# the command's environment. The process PARENT adopts the command's orphans. FOREIGN lists the
# processes and sessions that it has besides. Times are in hundredths of a second, on the clock of
# /proc/uptime, which also counts while the machine is suspended. Standard input is a pipe with
# these orders:
#
#   started PID SESSION   the command runs as PID in this session
#   deadline TERM KILL    send the two signals at these times, unless a new deadline arrives
#   signal NAME [GROUP]   send a signal, except to this process group; send KILL after GRACE
#   notice NAME           send a signal to the command alone, which goes on running
#   adopted PID...        these are the parent's orphans, in case it dies
#   exited                the command has exited; stop what it has left in its session
#
# The end of the input means that the parent has died, and acts like "signal TERM".
# Standard output reports "ready", "expired", "leftovers PID..." and "survivors PID...".
job=$1 grace=$2 children=$3/task/$3/children foreign=$4
never=999999999999 poll=5 second=100
root='' session='' group='' tree='' adopted=''
term_at=$never kill_at=$never grace_end=$never cleanup_at=$never warn_at=$never alarm_at=$never
stopping='' terminated='' killed='' orphaned='' spare_daemons='' incomplete=''

# A service manager sends its signals to every process of a service.
trap '' INT TERM HUP PIPE QUIT USR1 USR2
# The shell exits early if it cannot fork.
trap 'kill -s KILL -- $group $tree' EXIT
exec 3<&0
cd /proc || exit

read_clock() {
    read -r now _ <uptime
    now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

to_seconds() { seconds=$(($1 / 100)).$(($1 / 10 % 10))$(($1 % 10)); }

# matching PATTERN PID...: sets $found to the processes whose /proc/PID/stat matches.
matching() {
    pattern=$1 files='' found=''
    shift
    for pid; do files="$files $pid/stat"; done
    for file in $(grep -lsE "$pattern" /dev/null $files); do found="$found ${file%/*}"; done
}

# Sets $found to the processes with JOB in their environment, and $incomplete if some may be missing.
# Reading the environment of a process that is stuck in the kernel can block. So until KILL is sent,
# the search gets half of the time that is left, and at most a second.
find_marked() {
    read_clock
    limit=$((((kill_at < grace_end ? kill_at : grace_end) - now) / 2))
    to_seconds $((limit > second ? second : limit < poll ? poll : limit))
    found='' incomplete='' timeout="timeout -s KILL $seconds"
    [ -z "$killed" ] || timeout=''
    # With -F, the grep of busybox would stop at the first NUL.
    files=$($timeout grep -ls "$job" [0-9]*/environ) || [ $? -le 2 ] || incomplete=1
    for file in $files; do found="$found ${file%/*}"; done
}

# Sets $any to a pattern that matches each of the arguments.
any_of() { IFS='|' && any="(${*:-none})" && unset IFS; }

# Sets $listed to the orphans that the parent has now. It may be paused, and then reports none.
list_orphans() {
    listed=''
    [ -n "$orphaned" ] || read -r listed <$children
}

# Sets $orphans to the command's orphans.
find_orphans() {
    list_orphans
    orphans=''
    [ -n "$listed$adopted" ] || return 0
    any_of $foreign
    matching "(^$any .*|\) . [0-9]+ [0-9]+ $any [^)]*)\$" $listed $adopted
    for pid in $listed $adopted; do
        case "$found " in *" $pid "*) ;; *) orphans="$orphans $pid" ;; esac
    done
    # Nobody updates this list any more, and ids are reused.
    [ -z "$orphaned" ] || adopted=''
}

# Updates $tree. A process belongs to it if it did before, if its parent does, if it is an orphan or
# in the command's own session, or if it has JOB in its environment, which is the only trace once
# the parent has died. Unless daemons are spared, it also belongs if the leader of its session does.
# The fields of "stat" are the id, the name in parentheses, the state, the parent, the group and the
# session. The 20th is the number of threads.
find_tree() {
    find_marked
    tree="$found $tree"
    find_orphans
    found="$tree $orphans" tree=unknown rounds=0
    if [ -n "$spare_daemons" ]; then
        # A daemon leaves the session, perhaps only after the command has exited.
        matching "\) . [0-9]+ [0-9]+ $session [^)]*\$" $found
    fi
    until [ "$found" = "$tree" ] || [ $((rounds += 1)) -gt 32 ]; do
        tree=$found
        any_of $tree
        sessions=${root:-none}
        [ -n "$spare_daemons" ] || sessions="($sessions|$any)"
        matching "(^$any .*\) .|\) . ($any|[0-9]+ [0-9]+ $sessions)) [^)]*\$" [0-9]*
    done
    # A zombie with further threads has only lost its main thread.
    [ -z "$found" ] || matching '\) ([^ZX]|Z( [^ )]+){16} ([2-9]|[1-9][0-9]+)) [^)]*$' $found
    tree=$found before=$listed
    # A process that has forked and exited during the search has left a new orphan.
    list_orphans
    for pid in $listed; do
        case " $before " in *" $pid "*) ;; *) incomplete=1 ;; esac
    done
}

# send SIGNAL [GROUP]: signals each process once, and starts the grace period.
send() {
    find_tree
    matching "\) . [0-9]+ ${2:-${group#-}} [^)]*\$" $tree
    kill -s "$1" -- $group
    for pid in $tree; do
        case "$found " in *" $pid "*) ;; *) kill -s "$1" "$pid" ;; esac
    done
    stopping=1
    [ "$1" != TERM ] || terminated=1
    [ $grace_end != $never ] || grace_end=$((now + grace))
}

# The processes are frozen first, so that they neither work nor fork during the search.
kill_tree() {
    kill -s STOP -- $group $tree
    find_tree
    kill -s KILL -- $group $tree
    [ -n "$killed" ] || warn_at=$((now + 2 * second))
    stopping=1 terminated=1 killed=1
}

obey() {
    case $1 in
    started)
        root=$2 session=$3 tree=$2
        [ "$root" != "$session" ] || group=-$root
        ;;
    deadline) term_at=$2 kill_at=$3 ;;
    signal) send $2 $3 ;;
    adopted) shift && adopted=$* ;;
    notice) kill -s $2 $root ;;
    exited)
        # A filter such as tee needs a moment to write the command's last output.
        cleanup_at=$((now + second))
        [ -n "$stopping" ] || [ $now -ge $term_at ] || spare_daemons=1
        stopping=1
        ;;
    alarm) [ $2 != $alarm_at ] || alarm_at=$never ;;
    esac
}

enforce_deadlines() {
    [ $now -lt $term_at ] || [ -n "$terminated" ] || echo expired
    if [ -n "$killed" ] || [ $now -ge $kill_at ] || [ $now -ge $grace_end ]; then
        kill_tree
    elif [ -z "$terminated" ] && { [ $now -ge $term_at ] || [ $now -ge $cleanup_at ]; }; then
        send TERM
        [ -z "$spare_daemons" ] || [ -z "$tree" ] || echo leftovers $tree
    fi
    [ $now -lt $warn_at ] || { warn_at=$never poll=$second && echo survivors $tree; }
}

# "read" has no timeout, so a background job writes an order into the pipe at time $1.
set_alarm() {
    [ $1 -lt $alarm_at ] || return 0
    alarm_at=$1
    jobs >/dev/null # forgets finished jobs
    { pause $(($1 - now)) && echo alarm $1 >self/fd/3; } >/dev/null &
}

pause() { [ $1 -le 0 ] || { to_seconds $1 && sleep $seconds; }; }

echo ready
while :; do
    if [ -n "$orphaned" ]; then
        pause $((next - now))
    elif read -r order; then
        read_clock
        obey $order
    else
        orphaned=1
        # The parent may have died while it was starting the command.
        [ -n "$root" ] || pause 20
        read_clock
        [ -n "$terminated" ] || send TERM
    fi
    read_clock
    enforce_deadlines
    if [ -n "$stopping" ]; then
        find_tree
        [ -n "$tree$incomplete" ] || [ -z "$root$orphaned" ] || break
        read_clock
        next=$((kill_at > now && kill_at < now + poll ? kill_at : now + poll))
    else
        # Sleep in steps, because "sleep" does not count the time of a suspension.
        next=$((term_at == never || term_at < now + second ? term_at : now + second))
    fi
    [ -n "$orphaned" ] || set_alarm $next
done

# /proc may hide a process that can still be killed.
[ -z "$terminated" ] || kill -s KILL -- $group

# Cancel the alarms.
trap '' EXIT ALRM
kill -s ALRM -- -$$
wait
