# shellcheck shell=sh disable=SC2154
# Creates start-up archives from training runs of both programs. Source it after launch.sh, with
# $scripts set to the directory of both. Then select a Java and a build, set $work to a scratch
# directory, and call stop_nodes on exit.

# The archives must be created with the launchers' flags only.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
# The training runs must not pick up the user's cluster or certificate.
unset RAFTCTL_CLUSTER
export RAFTCTL_TLS=off RAFTCTL_CONTEXT=none
export RAFTCTL_CONFIG="$scripts/training-contexts.toml"
export RAFTCTL_NODE_FILES="$scripts/training-node.toml"

daemons=
stop_nodes() {
    for pid in $daemons; do
        kill "$pid" 2>/dev/null || :
        wait "$pid" 2>/dev/null || :
    done
    daemons=
}

# traced ARGUMENT...: runs raftctl and records the classes that it loads.
traced() {
    runs=$((runs + 1))
    class_path raftctl
    "$java_home/bin/java" -XX:DumpLoadedClassList="$work/raftctl.$runs" -Xlog:disable \
        io.raftctl.Main "$@" </dev/null >>"$work/log" 2>&1 || :
}

# await_ready FILE PID: waits up to 60 s until a daemon creates its ready file or exits.
await_ready() {
    polls=0
    until [ -e "$1" ] || [ "$polls" = 600 ] || ! kill -0 "$2" 2>/dev/null; do
        polls=$((polls + 1))
        sleep 0.1
    done
}

# Creates throwaway certificates for the training runs, unless they exist.
certificates() {
    class_path raftctl
    [ -d "$work/pki" ] || "$java_home/bin/java" io.raftctl.Main tls init "$work/pki" \
        n1=localhost:1,r0=localhost:1,r1=localhost:1,r2=localhost:1 --days 1 \
        </dev/null >>"$work/log" 2>&1 || :
}

# Records the classes that typical commands load, using a one-node cluster. If the node fails to
# start, the class lists are only shorter. No request is sent unless the node is ready, because
# another process may own the port.
trace() {
    node=127.0.0.1:$((20000 + $$ % 10000))
    certificates
    class_path raftd
    "$java_home/bin/java" -XX:DumpLoadedClassList="$work/raftd.1" -Xlog:disable \
        io.raftd.Main --id n1 --listen "$node" --data "$work/data" \
        --tls "$work/pki/n1" --accept-plain \
        --bootstrap "n1=$node" --ready-file "$work/ready" </dev/null >>"$work/log" 2>&1 &
    daemons=$!
    await_ready "$work/ready" $!
    if [ -e "$work/ready" ]; then
        traced wait leader --endpoints "$node" --timeout 10s
        traced kv put key value --endpoints "$node" --timeout 1s
        traced kv get key --endpoints "$node" --timeout 1s
        traced kv get key --endpoints "$node" --tls "$work/pki/admin"
        traced status --endpoints "$node" --timeout 1s
    fi
    traced --help
    stop_nodes
}

# archive NAME: creates the optional class-data archive of program NAME from its class lists.
# Class ids and resolved constants (@cp) are removed, because several lists are merged.
archive() {
    sed -e '/ source: /d' -e '/^@cp /d' -e 's/ id: [0-9]*//' "$work/$1".[0-9]* |
        LC_ALL=C sort -u >"$work/$1.classes"
    class_path "$1"
    "$java_home/bin/java" -XX:SharedClassListFile="$work/$1.classes" -Xshare:dump -Xlog:disable \
        -XX:SharedArchiveFile="$work/$1.jsa" >>"$work/log" 2>&1 || return 0
    mv "$work/$1.jsa" "$archives/$1.jsa"
}

# run_raftctl ARGUMENT...: runs raftctl against the training cluster.
run_raftctl() {
    class_path raftctl
    "$java_home/bin/java" -XX:+UseSerialGC io.raftctl.Main "$@" \
        --endpoints "$nodes" </dev/null >>"$work/log" 2>&1
}

# load WORKLOAD WARMUP: runs a benchmark, but only in a build. An installation must not take the
# processor and the disk from a node that runs on the same machine.
load() { [ -z "$loaded" ] || run_raftctl bench "$1" --keep --warmup "$2" --duration 1s; }

# call_etcd_api: makes the node at $port load the classes for etcd's API, by importing a key from
# that node into its own cluster. Without them in the cache, the first call stalls the event loop.
call_etcd_api() {
    class_path raftctl
    CLASSPATH=$CLASSPATH:$run/lib/*
    set --
    [ -z "$tls" ] || set -- --cacert "$RAFTCTL_TLS/ca.crt" --cert "$RAFTCTL_TLS/tls.crt" \
        --key "$RAFTCTL_TLS/tls.key"
    "$java_home/bin/java" -XX:+UseSerialGC io.raftctl.Main import etcd --prefix key --yes "$@" \
        --endpoints "127.0.0.1:$port" --to "$nodes" </dev/null >>"$work/log" 2>&1
}

# cached NAME FILE: creates an ahead-of-time cache for raftctl by running the commands in FILE.
# It records no profiles, because the early compilation that they trigger slows down short verbs.
cached() {
    # shellcheck disable=SC2086 # word splitting is intended
    "$java_home/bin/java" -XX:AOTCacheOutput="$work/$1.aot" -XX:+UnlockDiagnosticVMOptions \
        -XX:-AOTRecordTraining $known_flags $raftctl_flags $raftctl_runtime $unprofiled_flags \
        io.raftctl.Main --endpoints "$nodes" shell -f "$2" </dev/null >>"$work/log" 2>&1 || :
}

# Creates the ahead-of-time caches of Java 25 from a training run on three nodes. One of the
# nodes records its linked classes and the profiles of its hot code. raftctl gets one cache for a mix
# of verbs and one for the kv verbs alone.
#
# With the argument -tls, the run uses TLS and creates the caches raftd-tls and raftctl-tls.
train() {
    tls=$1
    [ -z "$tls" ] || { certificates && RAFTCTL_TLS=$work/pki/admin; }
    class_path raftd
    trim_native_heap
    port=$((20000 + $$ % 10000))
    nodes=127.0.0.1:$port,127.0.0.1:$((port + 1)),127.0.0.1:$((port + 2))
    for i in 0 1 2; do
        node=127.0.0.1:$((port + i))
        set --
        [ $i != 0 ] || set -- -XX:AOTCacheOutput="$work/raftd$tls.aot"
        # shellcheck disable=SC2086 # word splitting is intended
        "$java_home/bin/java" "$@" $unsafe_flags $known_flags $raftd_flags io.raftd.Main \
            --id "r$i" --listen "$node" --data "$work/r$i$tls" --ready-file "$work/ready$i$tls" \
            ${tls:+"--tls=$work/pki/r$i"} --bootstrap \
            "r0=127.0.0.1:$port,r1=127.0.0.1:$((port + 1)),r2=127.0.0.1:$((port + 2))" \
            </dev/null >>"$work/log" 2>&1 &
        daemons="$daemons $!"
        await_ready "$work/ready$i$tls" $!
        # If the node is not ready, another process may own the port. Send no requests to it.
        [ -e "$work/ready$i$tls" ] || return 0
    done
    run_raftctl wait leader --timeout 10s || return 0
    run_raftctl leader transfer r0 || :
    load W2 6s || return 0
    load W4 4ms || :
    load W5 4ms || :
    load W3 4ms || :
    printf '%s\n' 'kv put key value' 'kv get key' 'kv scan' 'kv del key' >"$work/kv.verbs"
    printf '%s\n' status health 'member list' 'leader show' version --help |
        cat "$work/kv.verbs" - >"$work/verbs"
    cached "raftctl$tls" "$work/verbs"
    [ -n "$tls" ] || cached raftctl-kv "$work/kv.verbs"
    run_raftctl leader transfer r1 || :
    load W2 4ms || :
    { run_raftctl kv put key value && call_etcd_api; } || :
    stop_nodes
    for cache in "raftd$tls" "raftctl$tls" raftctl-kv; do
        [ ! -e "$work/$cache.aot" ] || mv "$work/$cache.aot" "$archives/$cache.$major.aot"
    done
}

# stamp NAME FILE: records that the archives were created with FILE.
stamp() { touch -r "$2" "$archives/$1.time" && ln -sf "$2" "$archives/$1"; }

# create_archives DIR [loaded]: creates the archives that DIR lacks. A failed training run also
# stamps DIR, so that the launchers do not repeat it at every start.
create_archives() {
    archives=$1 loaded=${2-} runs=0
    export XDG_CONFIG_HOME="$work" XDG_STATE_HOME="$work"
    mkdir -p "$archives" "$work"
    archives_fit "$archives" || rm -f "$archives/java" "$archives"/*.jsa "$archives"/*.aot
    if ! [ -e "$archives/raftctl.jsa" ]; then
        trace
        archive raftd
        archive raftctl
    fi
    if [ "$major" -ge 25 ] && ! [ -e "$archives/raftd.$major.aot" ]; then
        train ''
        [ -n "$daemons" ] || train -tls
        [ -e "$archives/raftd.$major.aot" ] ||
            say "could not create the ahead-of-time cache; raftd will start more slowly"
    fi
    stamp jars "$run/lib/raftd.jars"
    stamp java "$(readlink -f "$java_home/bin/java")"
}
