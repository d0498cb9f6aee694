package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Does an operator's jobs with the raftctl of the nodes' own version. */
record RaftdOperator(Raftd subject) implements Operator {
    @Override
    public List<String> save(int port, Path backup) {
        return Programs.with(verb(port, "snapshot save"), backup.toString());
    }

    @Override
    public List<String> verify(Path backup) {
        return List.of(subject.raftctl(), "snapshot", "verify", "-q", backup.toString());
    }

    @Override
    public List<String> list(int port, String prefix) {
        return verb(port, "kv export " + prefix);
    }

    @Override
    public void delete(int port, String prefix) throws IOException {
        Programs.run(verb(port, "kv del --prefix " + prefix));
    }

    @Override
    public List<String> deleteInBatches(int port, String prefix) throws IOException {
        String help = Programs.output(new ProcessBuilder(subject.raftctl(), "kv", "del", "--help"));
        return help.contains("--batch")
                ? verb(port, "kv del --batch 10000 --prefix " + prefix)
                : List.of();
    }

    @Override
    public void addVoter(Cluster cluster, int port, int node) throws IOException {
        ProcessBuilder joiner = withoutBootstrap(cluster, node);
        joiner.command().add("--join=" + Raftd.address(port));
        cluster.start(node, joiner);
        Programs.run(verb(port, "member add n" + node + " " + Raftd.address(cluster.port(node))));
    }

    @Override
    public void restore(Cluster cluster, Path backup, int node) throws IOException {
        Programs.run(List.of(
                subject.raftctl(),
                "snapshot",
                "restore",
                backup.toString(),
                "--data-dir=" + cluster.data(node),
                "--id=n" + node,
                "--listen=" + Raftd.address(cluster.port(node)),
                "--yes",
                "-q"));
        cluster.start(node, withoutBootstrap(cluster, node));
    }

    private static ProcessBuilder withoutBootstrap(Cluster cluster, int node) throws IOException {
        ProcessBuilder command = cluster.command(node);
        command.command().removeIf(word -> word.startsWith("--bootstrap="));
        return command;
    }

    private List<String> verb(int port, String words) {
        return subject.verb(port, words + " --yes -q --timeout 10m");
    }
}
