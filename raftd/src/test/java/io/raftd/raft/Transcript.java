package io.raftd.raft;

import io.raftd.raft.model.Message;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs a script against a {@link TestCluster} and records what the replicas do. In a transcript,
 * unindented lines are commands and indented lines are their output. Empty lines and lines that
 * start with # are comments.
 *
 * <pre>
 *   nodes n1: 1 2 | n2@3   creates the cluster, in the notation of {@link TestCluster}
 *   wait 50                advances the clock by 50 ms without running any node
 *   tick n1                advances the clock to n1's next timer and runs n1
 *   deliver n1 n2          delivers the queued messages from n1 to n2 (* matches any node)
 *   lose n1 n2             drops the queued messages from n1 to n2
 *   disk n1                completes all of n1's disk requests
 *   begin n1, end n1       like disk, but starts and completes the requests separately
 *   propose n1 x y         proposes two commands together
 *   read n1                starts a linearizable read
 *   transfer n1 n2         transfers leadership from n1 to n2
 *   crash n1, start n1     stops or starts n1
 *   forget n1              crashes n1 and discards its log
 *   cut n1, heal           isolates or reconnects n1; affects only "settle" and "run"
 *   settle                 runs all pending work and prints only the final state
 *   run 1000               like settle, but also lets 1000 ms pass
 * </pre>
 */
final class Transcript {
    private final TurnPrinter printer = new TurnPrinter();
    private final List<String> output = new ArrayList<>();
    private TestCluster cluster = TestCluster.of();

    /** Runs the commands of a transcript and returns the transcript with fresh output. */
    static List<String> replay(List<String> script) {
        Transcript t = new Transcript();
        for (String line : script) {
            if (!line.startsWith(" ")) {
                t.output.add(line);
                t.execute(line);
            }
        }
        return t.output;
    }

    private void execute(String line) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        if (line.startsWith("nodes ")) {
            cluster = TestCluster.of(line.substring(6).split(" *\\| *", -1));
            cluster.settle();
            cluster.onTurn = this::print;
            return;
        }
        String[] words = line.split(" +", -1);
        String first = words.length > 1 ? words[1] : "";
        String second = words.length > 2 ? words[2] : "";
        switch (words[0]) {
            case "wait" -> cluster.skip(Long.parseLong(first));
            case "tick" -> cluster.tick(first);
            case "deliver" -> takeQueued(first, second).forEach(cluster::step);
            case "lose" -> takeQueued(first, second);
            case "disk" -> cluster.persist(first);
            case "begin" -> cluster.at(first).disk.begin();
            case "end" -> cluster.persist(first);
            case "propose" -> cluster.propose(first, line.split(" +", 3)[2].split(" +", -1));
            case "read" -> cluster.read(first);
            case "transfer" ->
                cluster.turn(
                        first,
                        raft -> raft.transferLeadership(
                                second.isEmpty() ? null : TestCluster.id(second)));
            case "crash" -> cluster.crash(first);
            case "forget" -> cluster.at(first).loseLog();
            case "start" -> cluster.start(first);
            case "cut" -> cluster.isolate(first);
            case "heal" -> cluster.heal();
            case "settle" -> quietly(0);
            case "run" -> quietly(Long.parseLong(first));
            default -> throw new IllegalArgumentException("unknown command: " + line);
        }
    }

    private void print(TestReplica replica, Ready ready) {
        printer.format(replica, ready).forEach(line -> output.add("  " + line));
    }

    private List<Message> takeQueued(String from, String to) {
        return cluster.take(Message.class, m -> is(m.from(), from) && is(m.to(), to));
    }

    private static boolean is(ReplicaId replica, String name) {
        return name.equals("*") || name.equals(replica.node());
    }

    private void quietly(long ms) {
        cluster.onTurn = (replica, ready) -> {};
        cluster.elapse(ms);
        cluster.onTurn = this::print;
        printer.state(cluster).forEach(line -> output.add("  " + line));
    }
}
