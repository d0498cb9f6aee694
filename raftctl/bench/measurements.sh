# shellcheck shell=bash disable=SC2154
# The parts of the script targets. Each function measure_PART records five rounds of its figures.

declare -A loads=(
    [W1]='put --inflight 1 --clients 1' [W2]='put --inflight 64' [W3]='put --inflight 768'
    [W4]='get --inflight 64' [W5]='get --inflight 64 --stale'
    [W6]='put --inflight 16 --clients 4 --size 65536 --keys 100' [paced]=put
)

# load CLUSTER WORKLOAD WARMUP DURATION FLAG...: prints the result as one JSON object. The
# expressions for record are in jq's language, so they can use such an object directly.
load() {
    # shellcheck disable=SC2086 # word splitting is intended
    ctl "$1" bench ${loads[$2]} --keep --warmup "$3" --duration "$4" "${@:5}" -o json |
        jq -ce 'select(.errors + .unknown == 0) | {rate: .opsPerSecond} + .latency'
}

# fill CLUSTER KEYS: writes values of 100 bytes. `bench get` writes all keys before it reads them.
fill() { load "$1" W4 1ms 100ms --keys "$2" --size 100 >/dev/null; }

# Prints how many milliseconds a command takes.
timed() {
    local start=${EPOCHREALTIME/./}
    "$@" >/dev/null
    echo "$((${EPOCHREALTIME/./} - start))e-3"
}

measure_versions() {
    "$bench/compare" --interleave --tls ${option[before]:+--before "${option[before]}"} \
        --rounds 5 --warmup 15 --seconds 3 --out "$work/rounds" "$work" >&2
    jq -sr 'group_by([.workload, .round])
        | map({w: .[0].workload} + (map({(.system): .opsPerSecond}) | add))
        | (.[] | select(.before) | ["\(.w) / older version", "≥ 0.95", .raftd / .before]),
          (.[] | ["\(.w) with TLS / plain", "≥ 0.75", .tls / .raftd])
        | @tsv' "$work/rounds" >>"${option[out]}"
}

measure_calls() {
    local home homes list node secure
    start_cluster 0
    list=n3=$(address 3),n4=$(address 4),n5=$(address 5)
    "$raftctl" tls init "$work/pki" "$list" -q >/dev/null
    for node in 3 4 5; do start_node $node --bootstrap "$list" --tls "$work/pki/n$node"; done
    secure=(--timeout 1m --endpoints "$(endpoints 3)" --tls "$work/pki/admin")
    RAFTCTL_ENDPOINTS=$(endpoints 0) && export RAFTCTL_ENDPOINTS
    "$raftctl" kv put key value >/dev/null
    "$raftctl" kv put key value "${secure[@]}" >/dev/null
    echo 'class Bare { public static void main(String[] none) {} }' >"$work/Bare.java"
    javac --release 17 -cp "$jars" -d "$work" "$work/Bare.java" "$bench/ReadLoop.java"
    measure_loops
    IFS=, read -ra homes <<<"${option[java]}"
    for home in "${homes[@]}"; do JAVA_HOME=$home build_package; done
    for home in "${homes[@]}"; do
        JAVA_HOME=$home XDG_CACHE_HOME=$work measure_start
    done
}

measure_loops() {
    local calls=5000 url
    url=http://$(address 0)/v3/kv/range
    printf 'kv get key\n%.0s' $(seq $calls) >"$work/script"
    for _ in {1..5}; do
        record 'one get in `raftctl shell -f -` (ms)' '' \
            "$(timed "$raftctl" shell -f - <"$work/script") / $calls"
        record 'one get with the Java client (ms)' '' \
            "$(timed java -cp "$work:$jars" ReadLoop "$RAFTCTL_ENDPOINTS" key $calls) / $calls"
        record 'one get with `curl` (ms)' '' \
            "$(timed curl -fsS --noproxy '*' -d '{"key":"a2V5"}' "$url")"
    done
}

java_major() { sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$JAVA_HOME/release"; }

# Builds the last commit with the Java in JAVA_HOME, and unpacks its tar.gz in packages/MAJOR.
build_package() {
    local sources=$work/sources package
    package=$work/packages/$(java_major)
    mkdir -p "$sources" "$package"
    git -C "$root" archive HEAD | tar -x -C "$sources"
    (cd "$sources" && mvn -B -q -Pdist -DskipChecks -DskipTraining package >&2)
    tar -xf "$sources"/raftctl/target/dist/*.tar.gz --strip-components 1 -C "$package"
    rm -rf "$sources"
}

# Each round adds up ten starts of each kind.
measure_start() {
    local major limit=3 bare plain tls package packages=("$work"/packages/*)
    local -A packaged
    major=$(java_major)
    ((major < 25)) || limit=2.2
    [ "$root/raftctl/target/stage/java" -ef "$JAVA_HOME/bin/java" ] ||
        "$root/common/bin/cache" "$work/raftd" >&2
    for package in "${packages[@]}"; do "$package/libexec/cache" "$work/raftd" >&2; done
    for _ in {1..5}; do
        bare=0 plain=0 tls=0 packaged=()
        for _ in {1..10}; do
            bare+=+$(timed "$JAVA_HOME/bin/java" -cp "$work" Bare)
            plain+=+$(timed "$raftctl" kv get key)
            for package in "${packages[@]}"; do
                packaged[$package]+=$(timed "$package/bin/raftctl" kv get key)+
            done
            tls+=+$(timed "$raftctl" kv get key "${secure[@]}")
        done
        record "Java $major: \`raftctl kv get\` (ms)" '' "($plain) / 10"
        record "Java $major: \`raftctl kv get\` / bare JVM" "≤ $limit" "($plain) / ($bare)"
        for package in "${packages[@]}"; do
            record "Java $major: the same, built and packaged with Java ${package##*/}" "≤ $limit" \
                "(${packaged[$package]}0) / ($bare)"
        done
        record "Java $major: extra time with TLS / bare JVM" '≤ 1' "($tls - ($plain)) / ($bare)"
    done
}

measure_warm() {
    local workload
    start_cluster 0
    for workload in W6 W4 W5 W2 W3 W1 W2; do load 0 $workload 1s 6s >/dev/null; done
    for _ in {1..5}; do
        compare_cold W2
        compare_cold W3
        [ -z "${option[peers]}" ] || compare_ceiling
    done
}

# The client uses only its simpler JIT compiler, so that it leaves the CPU to the nodes' compilers.
compare_cold() {
    local -x RAFTCTL_JAVA_OPTS=-XX:TieredStopAtLevel=1
    local node cold
    start_cluster 3
    cold=$(load 3 "$1" 8s 1500ms)
    for node in 3 4 5; do destroy_node $node; done
    record "$1 within 10 s of a cold start / warm" '≥ 0.8' "$cold.rate / $(load 0 "$1" 1s 2s).rate"
}

compare_ceiling() {
    local -A least=([W2]='≥ 0.8' [W3]='≥ 0.85' [W4]='≥ 0.9' [W5]='≥ 0.95' [W6]='≥ 0.85')
    local ceiling workload
    ceiling=$("${option[peers]}/run.sh" ceiling "$work" W1,W2,W3,W4,W5,W6 secs=2 warm=8)
    record 'W1, median latency of the ceiling (µs)' '' "$ceiling.W1.p50_us"
    record 'W1, median latency (µs)' '' "$(load 0 W1 2s 2s).p50Us"
    for workload in W2 W3 W4 W5 W6; do
        record "$workload / ceiling" "${least[$workload]}" \
            "$(load 0 $workload 3s 2s).rate / $ceiling.$workload.ops"
    done
}

# The script grpc prints only its medians.
measure_grpc() {
    "$bench/grpc" --etcd "${option[etcd]}" --base-port "${option[base-port]}" --seconds 2 "$work" |
        tee "$work/table" >&2
    ratio() { awk -v row="$1" 'index($0, row) == 1 { print $NF }' "$work/table"; }
    record 'gRPC: W1, median latency / etcd' '≤ 0.5' "$(ratio 'put, 1 in flight, p50')"
    record 'gRPC: W2 / etcd' '≥ 4' "$(ratio 'put, 64 in flight, op/s')"
    record 'gRPC: W4 / etcd' '≥ 4' "$(ratio 'get, 64 in flight, op/s')"
}

measure_idle() {
    local node urls=()
    ulimit -n "$(ulimit -Hn)"
    start_cluster 0
    for node in 0 1 2; do urls+=("http://$(metrics_address $node)/metrics"); done
    hold '1,000 locks, 1,000 watches, scraping (CPU ms/s)' '≤ 100' 1000 "${urls[@]}"
    hold '1,000 locks (CPU ms/s)' '≤ 40' 0
}

# hold FIGURE TARGET WATCHES URL...: a round lasts 10 s, so it includes two renewals of each lock.
hold() {
    local cost
    java -cp "$jars" "$root/raftd/src/test/java/io/raftd/cluster/LockHoldersBenchmark.java" \
        "$(endpoints 0)" "${pids[0]},${pids[1]},${pids[2]}" 1000 "$3" 10 "${@:4}" |
        while read -r cost _; do record "$1" "$2" "$cost"; done
}

measure_tail() {
    local -x RAFTD_JAVA_OPTS="${RAFTD_JAVA_OPTS-} -Xmx1g"
    local keys=(--keys 1000000 --size 100) half node event runs
    start_cluster 0
    fill 0 1000000
    half=$(load 0 W2 5s 5s "${keys[@]}" | jq '.rate / 2 | round')
    ctl 0 snapshot take --all >/dev/null
    for node in {3..7}; do
        record '1 million keys: p99.9 at half of W2 (ms)' '' \
            "$(load 0 paced 3s 5s "${keys[@]}" --rate "$half").p999Us / 1000"
        start_node "$node" --join "$(endpoints 0)"
        timed snapshot_and_join "$node" >"$work/event" &
        event=$!
        # The load is repeated until the work is done, and the worst run counts.
        runs=$(load 0 paced 3s 20s "${keys[@]}" --rate "$half")
        while kill -0 $event 2>/dev/null; do
            runs+=,$(load 0 paced 1s 10s "${keys[@]}" --rate "$half")
        done
        wait $event
        record '1 million keys: p99.9 with snapshots and a learner (ms)' '≤ 10' \
            "[$runs | .p999Us] | max / 1000"
        record '1 million keys: time for the snapshots and the learner (s)' '' \
            "$(<"$work/event") / 1000 - 5"
        ctl 0 member remove "n$node" --yes >/dev/null
        destroy_node "$node"
    done
}

# Starts after 5 s, when the load has warmed up. The voters are named one by one, because --all
# could also reach the learner before it has any data.
snapshot_and_join() {
    local voter
    sleep 5
    for voter in $(members 0); do ctl 0 snapshot take "n$voter"; done &
    ctl 0 member add "n$1" "$(address "$1")" --learner
    wait $!
}

# The large cluster is frozen while the small one is measured, so that its snapshots cannot disturb.
measure_large() {
    local -x RAFTD_JAVA_OPTS="${RAFTD_JAVA_OPTS-} -Xmx6g"
    local keys=10000000 limit=(--max-state 3GiB) small large node
    start_cluster 3 "${limit[@]}"
    load 3 W3 20s 1s --keys 100000 --size 100 >/dev/null
    start_cluster 0 "${limit[@]}"
    fill 0 $keys
    for _ in {1..5}; do
        large=$(load 0 W3 2s 5s --keys $keys --size 100)
        signal_cluster 0 STOP
        small=$(load 3 W3 2s 5s --keys 100000 --size 100)
        signal_cluster 0 CONT
        record '10 million keys: W3 / W3 with 100,000 keys' '≥ 0.85' "$large.rate / $small.rate"
        record '10 million keys: p99.9 / p99.9 with 100,000 keys' '≤ 1.3' \
            "$large.p999Us / $small.p999Us"
        record '10 million keys: memory per key, without its value (B)' '≤ 350' \
            "$(ps -o rss= -p "${pids[0]}") * 1024 / $keys - 100"
    done
    for node in 3 4 5; do destroy_node $node; done
    ctl 0 snapshot take --all >/dev/null
    for _ in {1..5}; do
        kill_node 0
        timed start_node 0 "${limit[@]}" >"$work/restart"
        record '10 million keys: restart from a new snapshot (s)' '≤ 8' "$(<"$work/restart") / 1000"
    done
}
