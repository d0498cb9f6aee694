# shellcheck shell=bash disable=SC2154
# Runs the nodes for the script targets. Nodes are numbered from 0. A cluster has three consecutive
# nodes, and is identified by the number of its first node.

pids=()

address() { echo "127.0.0.1:$((${option[base-port]} + $1))"; }

endpoints() { echo "$(address "$1"),$(address $(($1 + 1))),$(address $(($1 + 2)))"; }

metrics_address() { address $(($1 + 10)); }

# start_node NODE FLAG...: returns when the node is ready.
start_node() {
    local data=$work/n$1
    rm -f "$data.ready"
    "$root/raftd/bin/raftd" --id "n$1" --listen "$(address "$1")" --data "$data" \
        --metrics-listen "$(metrics_address "$1")" --ready-file "$data.ready" "${@:2}" \
        >>"$data.log" 2>&1 </dev/null &
    pids[$1]=$!
    [ -n "${no_wait-}" ] || await_node "$1"
}

await_node() {
    until [ -s "$work/n$1.ready" ]; do
        kill -0 "${pids[$1]}" 2>/dev/null || die "n$1 did not start: $(tail -n 2 "$work/n$1.log")"
        sleep 0.05
    done
}

kill_node() { { kill -KILL "${pids[$1]}"; wait "${pids[$1]}"; } 2>/dev/null || :; }

destroy_node() { kill_node "$1" && rm -rf "$work/n$1"; }

members() { seq "$1" $(($1 + 2)); }

# start_cluster CLUSTER FLAG...: returns when the cluster has a leader.
start_cluster() {
    local node list=''
    for node in $(members "$1"); do list+=,n$node=$(address "$node"); done
    for node in $(members "$1"); do
        no_wait=1 start_node "$node" --bootstrap "${list#,}" "${@:2}"
    done
    for node in $(members "$1"); do await_node "$node"; done
    ctl "$1" wait leader >/dev/null
}

# signal_cluster CLUSTER SIGNAL
signal_cluster() { kill "-$2" "${pids[@]:$1:3}"; }

# ctl CLUSTER ARGUMENT...: runs raftctl.
ctl() { "$raftctl" "${@:2}" --endpoints "$(endpoints "$1")" --timeout 5m -q </dev/null; }

# Kills the background jobs. The nodes' data is deleted anyway.
end_children() {
    # shellcheck disable=SC2046 # word splitting is intended
    { kill -KILL $(jobs -p) || :; wait; } 2>/dev/null
}
