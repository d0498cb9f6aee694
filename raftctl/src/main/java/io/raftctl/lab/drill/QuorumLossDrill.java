package io.raftctl.lab.drill;

import io.raftd.protocol.ErrorCode;

import java.time.Duration;
import java.util.List;

/**
 * A drill that kills two of three nodes. It checks that no write is acknowledged until one of the
 * killed nodes restarts.
 */
final class QuorumLossDrill extends DrillScenario {
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

    QuorumLossDrill(DrillCluster cluster, DrillRunner runner) {
        super(cluster, runner);
    }

    @Override
    void run() {
        String id = firstWriteStep().id();
        List<String> followers = nodesExcept(id);
        runner.step(
                "nothing-is-acknowledged",
                "Kill both followers and ask " + id + " to write in-doubt=1",
                "the write is not acknowledged",
                evidence -> {
                    followers.forEach(cluster::kill);
                    ClientReply reply = cluster.putAt(id, "in-doubt", "1", CLIENT_TIMEOUT);
                    evidence.expect(
                            reply.isUnavailable(), "put in-doubt 1 at " + id + ": " + reply);
                });
        runner.step(
                "it-steps-down",
                "Wait for the election timeout of " + id,
                id + " steps down and refuses writes and linearizable reads",
                evidence -> stepDown(evidence, id));
        runner.step(
                "two-are-enough",
                "Start " + followers.getFirst() + " again and write after=2",
                "a leader is elected, and the write is acknowledged",
                evidence -> {
                    cluster.start(followers.get(0));
                    write(evidence, "after", "2");
                    expectOneLeader(evidence, List.of(id, followers.get(0)));
                });
        runner.step(
                "all-are-back",
                "Start " + followers.get(1) + " again",
                "all nodes have the same leader and the same log",
                evidence -> restart(evidence, followers.get(1)));
        runner.step(
                "nothing-acknowledged-is-lost",
                "Read all keys with linearizable reads",
                "no acknowledged write is lost; the key 'in-doubt' may or may not exist",
                evidence -> {
                    readAll(evidence);
                    ClientReply doubt = cluster.get("in-doubt");
                    evidence.expect(
                            doubt.ok() || doubt.code() == ErrorCode.NOT_FOUND,
                            "get in-doubt: " + doubt);
                });
    }

    private void stepDown(Evidence evidence, String id) {
        NodeReport now = find(
                () -> probe(id, report -> !report.leads() && report.leader().isEmpty()));
        evidence.expect(now != null, now == null ? id + ": still the leader" : now.line());
        ClientReply write = cluster.putAt(id, "refused", "1", CLIENT_TIMEOUT);
        evidence.expect(write.isUnavailable(), "put refused 1 at " + id + ": " + write);
        ClientReply read = cluster.getAt(id, "before", CLIENT_TIMEOUT);
        evidence.expect(read.isUnavailable(), "get before at " + id + ": " + read);
    }
}
