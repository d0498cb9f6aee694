package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Does an operator's jobs with etcdctl and etcdutl, which must lie beside etcd. */
final class EtcdOperator implements Operator {
    private static final Pattern ADDED = Pattern.compile("Member +([0-9a-f]+) added");

    /** Each attempt to promote a learner starts a process, which takes CPU time from the nodes. */
    private static final Duration PROMOTION_INTERVAL = Duration.ofMillis(100);

    private final String etcd;
    private final EtcdApi subject;

    EtcdOperator(String etcd) {
        this.etcd = etcd;
        // By default, etcd would keep the few large entries that fill its store in memory, and
        // send them all to a new member. A cluster that has grown by small writes sends a snapshot.
        subject = EtcdApi.ofEtcd(etcd, null, "--snapshot-count=1000");
    }

    @Override
    public Subject subject() {
        return subject;
    }

    @Override
    public List<String> save(int port, Path backup) {
        return etcdctl(port, "snapshot", "save", backup.toString());
    }

    @Override
    public List<String> verify(Path backup) {
        return List.of(etcd + "utl", "snapshot", "status", backup.toString());
    }

    @Override
    public List<String> list(int port, String prefix) {
        return etcdctl(port, "get", "--prefix", prefix);
    }

    /** A node reports a timeout after 7 s, and still deletes the keys. */
    @Override
    public void delete(int port, String prefix) throws IOException {
        Programs.output(new ProcessBuilder(etcdctl(port, "del", "--prefix", prefix)), 1);
    }

    @Override
    public List<String> deleteInBatches(int port, String prefix) {
        return List.of();
    }

    /** Adds a learner and promotes it, as raftctl does. */
    @Override
    public void addVoter(Cluster cluster, int port, int node) throws IOException {
        String url = peerUrl(cluster, node);
        String output = Programs.output(new ProcessBuilder(
                etcdctl(port, "member", "add", "n" + node, "--learner", "--peer-urls=" + url)));
        Matcher added = ADDED.matcher(output);
        if (!added.find()) {
            throw new IOException("etcdctl names no new member: " + output);
        }
        String members = IntStream.rangeClosed(0, node)
                .mapToObj(n -> "n" + n + "=" + peerUrl(cluster, n))
                .collect(Collectors.joining(","));
        start(cluster, node, "--initial-cluster=" + members, "--initial-cluster-state=existing");
        List<String> promote = etcdctl(port, "member", "promote", added.group(1));
        Cluster.await(PROMOTION_INTERVAL, () -> {
            Programs.run(promote);
            return true;
        });
    }

    @Override
    public void restore(Cluster cluster, Path backup, int node) throws IOException {
        String alone = "--initial-cluster=n" + node + "=" + peerUrl(cluster, node);
        Programs.run(List.of(
                etcd + "utl",
                "snapshot",
                "restore",
                backup.toString(),
                "--data-dir=" + cluster.data(node),
                "--name=n" + node,
                "--initial-advertise-peer-urls=" + peerUrl(cluster, node),
                alone));
        start(cluster, node, alone);
    }

    /** Starts a node with flags that override its usual ones. */
    private static void start(Cluster cluster, int node, String... flags) throws IOException {
        ProcessBuilder command = cluster.command(node);
        cluster.start(node, command.command(Programs.with(command.command(), flags)));
    }

    private String peerUrl(Cluster cluster, int node) {
        return subject.url(cluster.peerPort(node));
    }

    private List<String> etcdctl(int port, String... words) {
        return Programs.with(
                List.of(etcd + "ctl", "--endpoints=" + subject.url(port), "--command-timeout=10m"),
                words);
    }
}
