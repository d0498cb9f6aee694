# shellcheck shell=sh disable=SC2154
# Creates start-up archives from one training run of both programs. Source it after launch.sh, with
# $scripts set to the directory of both. Then select a Java and a build, set $work to a scratch
# directory, and call stop_nodes on exit.

# The archives must be created with the launchers' flags only.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
# The training runs must not pick up the user's cluster or certificate.
unset RAFTCTL_CLUSTER
export RAFTCTL_TLS=off RAFTCTL_CONTEXT=none
export RAFTCTL_CONFIG="$scripts/training-contexts.toml"
export RAFTCTL_NODE_FILES="$scripts/training-node.toml"
# No cluster can miss these nodes, so they need not wait for calls before they found one.
export RAFTD_NEW_NODE=1

# A cache must hold no machine code, because it may be used on an older processor than this one.
aot_flags="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching"

sha256() { if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi; }

# The caller may clear these, to run no nodes, to require TLS, or to do without the archive of raftd.
with_nodes=1 accept_plain=--accept-plain with_raftd_archive=1

daemons=
stop_nodes() {
    for pid in $daemons; do
        kill "$pid" 2>/dev/null || :
    done
    for pid in $daemons; do
        wait "$pid" 2>/dev/null || :
    done
    daemons=
}

# await_ready FILE PID: waits up to 60 s until a daemon creates its ready file or exits.
await_ready() {
    polls=0
    until [ -e "$1" ] || [ "$polls" = 600 ] || ! kill -0 "$2" 2>/dev/null; do
        polls=$((polls + 1))
        sleep 0.1
    done
}

# Succeeds if the archive of program $1 is yet to be created.
lacks() {
    ! is_unchanged "$archives/$1.aot" && { [ "$1" = raftctl ] || [ -n "$with_raftd_archive" ]; }
}

# recording PROGRAM: prints the JVM flag that records what PROGRAM loads, if it lacks its archive.
recording() { ! lacks "$1" || echo "-XX:AOTCacheOutput=$work/$1.aot"; }

# run_raftd FLAG ARGUMENT...: replaces this shell with raftd, and gives the JVM one more flag. Like
# the launcher, it ignores SIGHUP, so that the archive has the code that takes the signal back.
# shellcheck disable=SC2086 # word splitting is intended
run_raftd() {
    trap '' HUP
    class_path raftd
    flag=$1 && shift
    exec "$java_home/bin/java" ${flag:+"$flag"} $unsafe_flags $raftd_flags $aot_flags \
        io.raftd.Main "$@"
} </dev/null >>"$work/log" 2>&1

# run_raftctl FLAG ARGUMENT...: runs raftctl likewise, and waits for it. Its cache gets no profiles,
# because the early compilation that they trigger slows down short verbs.
# shellcheck disable=SC2086 # word splitting is intended
run_raftctl() (
    class_path raftctl
    flag=$1 && shift
    exec "$java_home/bin/java" ${flag:+"$flag"} $raftctl_flags $aot_flags -XX:-AOTRecordTraining \
        io.raftctl.Main "$@"
) </dev/null >>"$work/log" 2>&1

# Starts three nodes that take clients with and without TLS, and records the first. The third waits
# to be added. Fails if one is not ready: another process may own its port, and must get no request.
start_nodes() {
    port=$((20000 + $$ % 10000))
    first=127.0.0.1:$port
    third=127.0.0.1:$((port + 2))
    members=r0=$first,r1=127.0.0.1:$((port + 1))
    run_raftctl '' tls init "$work/pki" "$members,r2=$third" --days 1 || return
    short_run=-XX:TieredStopAtLevel=1
    flag=$(recording raftd)
    for i in 0 1 2; do
        seeds=--bootstrap=$members
        [ "$i" != 2 ] || seeds=--join=$first
        run_raftd "${flag:-$short_run}" --id "r$i" --listen "127.0.0.1:$((port + i))" "$seeds" \
            --data "$work/r$i" --tls "$work/pki/r$i" --ready-file "$work/ready$i" \
            ${accept_plain:+"$accept_plain"} &
        daemons="$daemons $!" flag=
    done
    i=0
    for pid in $daemons; do
        await_ready "$work/ready$i" "$pid"
        [ -e "$work/ready$i" ] || return
        i=$((i + 1))
    done
}

# Prints the verbs of the training run, which ends at the first that fails. The recorded node
# leads first and follows later. Only a build adds load, whose profiles let a node reach its full
# speed sooner: an installation must not take the processor and the disk from a node that runs on
# the same machine. The accent makes a table load JLine's widths.
training_verbs() {
    printf '%s\n' 'wait leader --timeout 30s' 'leader transfer r0' 'kv put key café' \
        "member add r2 $third" 'member remove r2 --dry-run' 'member list' \
        'kv get key' "kv get key --tls '$work/pki/admin'" 'kv scan' status elections 'log show' \
        'snapshot take' 'snapshot list' "snapshot save '$work/backup.snap'" 'kv del key' \
        "snapshot restore '$work/backup.snap' --yes" 'snapshot install r1 --force' \
        'dashboard --once' version --help 'wait healthy --timeout 5s' doctor
}
load_verbs() {
    admin=$work/pki/admin etcd_tls=
    [ -n "$accept_plain" ] ||
        etcd_tls="--cacert '$admin/ca.crt' --cert '$admin/tls.crt' --key '$admin/tls.key'"
    [ -z "$loaded" ] || printf 'bench %s --keep --warmup 4ms --duration %s\n' W2 3s W3 1s W4 1s
    printf '%s\n' 'leader transfer r1' 'kv put key value' \
        "import etcd --prefix key --yes --endpoints $first --to $first $etcd_tls"
}

# Records both programs. Without nodes, it records only how they start.
train() {
    if [ -n "$with_nodes" ] && start_nodes; then
        [ -n "$accept_plain" ] || RAFTCTL_TLS=$work/pki/admin
        training_verbs >"$work/verbs"
        load_verbs >"$work/load"
        run_raftctl "$(recording raftctl)" --endpoints "$first" shell -f "$work/verbs" || :
        ! lacks raftd || run_raftctl '' --endpoints "$first" shell -f "$work/load" || :
    else
        stop_nodes
        run_raftctl "$(recording raftctl)" --help || :
        (run_raftd "$(recording raftd)" --help) || :
    fi
    stop_nodes
}

# stamp NAME FILE: records FILE as it is now. A relative path starts at the archives.
stamp() (cd "$archives" && touch -r "$2" "$1.time" && ln -sf "$2" "$1")

# create_archives DIR [loaded]: creates the archives that DIR lacks, or that do not fit. Fails if it
# could not create all.
create_archives() {
    archives=$1 loaded=${2-}
    export XDG_CONFIG_HOME="$work" XDG_STATE_HOME="$work"
    mkdir -p "$archives" "$work"
    archives_fit "$archives" || rm -f "$archives/java" "$archives"/*.aot
    lacks raftctl || lacks raftd || return 0
    train
    for name in raftctl raftd; do
        lacks $name || continue
        # Without an fsync, a power failure could leave a stamped archive with holes.
        sync "$work/$name.aot" 2>/dev/null || :
        mv "$work/$name.aot" "$archives" 2>>"$work/log" || return
        touch -r "$archives/$name.aot" "$archives/$name.aot.time"
    done
    stamp jars "$run/lib/raftd.jars"
    stamp java "$(readlink -f "$java_home/bin/java")"
}
