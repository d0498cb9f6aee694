package io.raftd.sim;

import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.sim.Scenario.ELECTION_TIMEOUT;
import static io.raftd.sim.Scenario.ROUND_TRIP;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.Contents;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Answer;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulated scenarios for restoring a backup into a running cluster. The restore must be atomic,
 * and must survive crashes and leader changes. The simulator also checks that the digest of the
 * state is the same on all nodes after each entry.
 */
class RestoreScenarioTest {
    private static final UUID ID = new UUID(70, 71);
    private static final int BATCHES = 12;
    private static final List<Pair> PAIRS = pairs();

    private final Scenario cluster = Scenario.of(3);

    private static List<Pair> pairs() {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < BATCHES; i++) {
            String number = "%02d".formatted(i);
            pairs.add(new Pair(("r" + number).getBytes(UTF_8), number.getBytes(UTF_8)));
        }
        return pairs;
    }

    private static RestoreStep.Begin begin() {
        RestoreTotals totals = new RestoreTotals();
        PAIRS.forEach(pair -> totals.add(pair.key(), pair.value()));
        return restoreOf(totals, ID);
    }

    private static Batch batch(int number) {
        return new Batch(ID, number, PAIRS.subList(number, number + 1));
    }

    private SimNode leader() {
        cluster.await(
                "a leader is elected",
                20 * ELECTION_TIMEOUT,
                () -> cluster.world().leader() != null);
        return cluster.leader();
    }

    /**
     * Sends one step of the restore to the current leader. Retries in the same session until a
     * result arrives.
     */
    private Result step(RestoreStep step) {
        SessionStamp stamp = cluster.stamp(leader());
        for (int attempt = 0; attempt < 100; attempt++) {
            CapturedReply<Result> reply = cluster.propose(leader(), stamp, step);
            SimNode asked = cluster.leader();
            cluster.await(
                    "the request is answered or the leader changes",
                    20 * ELECTION_TIMEOUT,
                    () -> reply.isAnswered() || cluster.world().leader() != asked);
            Result result = reply.value();
            if (result != null) {
                return result;
            }
            cluster.run(ROUND_TRIP);
        }
        throw new AssertionError("no answer to " + step);
    }

    private void takeSnapshot(SimNode node) {
        CapturedReply<Snapshot> reply = new CapturedReply<>();
        if (node.status() != null && node.offer(new Input.TakeSnapshot(reply))) {
            cluster.await("the snapshot request is answered", 10 * SECOND, reply::isAnswered);
        }
    }

    private Contents read(SimNode node) {
        CapturedReply<Contents> reply = new CapturedReply<>();
        node.offer(new Input.Read(
                StoreReader.QUERY,
                false,
                new Reply<>() {
                    @Override
                    public void done(Answer store) {
                        reply.done(Contents.of((StoreReader) store));
                    }

                    @Override
                    public void refused(Refusal refusal) {
                        reply.refused(refusal);
                    }
                },
                Runnable::run));
        cluster.await("the read is answered", 10 * SECOND, reply::isAnswered);
        return requireNonNull(reply.value());
    }

    private void restartAndConverge() {
        cluster.nodes().forEach(SimNode::startIfDown);
        cluster.world().settle();
        cluster.world().agree();
    }

    /**
     * Checks that a linearizable scan on each node finds exactly the restored keys and revision.
     */
    private void assertRestored(long revision) {
        restartAndConverge();
        for (SimNode node : cluster.nodes()) {
            Contents page = read(node);
            assertThat(page.items())
                    .as("keys of %s", node.id())
                    .usingRecursiveComparison()
                    .isEqualTo(PAIRS.stream()
                            .map(p -> new Item(p.key(), p.value(), revision, revision, 1))
                            .toList());
            assertThat(page.revision()).isEqualTo(revision);
        }
    }

    /** Injects a random crash, snapshot or partition. */
    private void injectFault(SeededRandom random) {
        SimNode any = cluster.nodes().get(random.below(cluster.nodes().size()));
        switch (random.below(6)) {
            case 0 -> {
                leader().kill();
                leader();
            }
            case 1 -> {
                cluster.nodes().forEach(SimNode::kill);
                cluster.nodes().forEach(SimNode::start);
            }
            case 2 -> takeSnapshot(leader());
            case 3 -> {
                takeSnapshot(leader());
                leader().kill();
            }
            case 4 -> {
                cluster.isolate(any);
                cluster.run(3 * ELECTION_TIMEOUT);
                cluster.network().heal();
            }
            default -> cluster.nodes().forEach(SimNode::startIfDown);
        }
        if (cluster.nodes().stream().filter(n -> n.status() != null).count() < 3) {
            leader();
            cluster.nodes().forEach(SimNode::startIfDown);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void restoreSurvivesCrashesAndLeaderChanges(long seed) {
        SeededRandom random = new SeededRandom(seed);
        cluster.write();
        long before = read(leader()).revision();
        int writes = 0;
        assertThat(step(begin())).isInstanceOf(Written.class);
        for (int i = 0; i < BATCHES; i++) {
            injectFault(random);
            assertThat(step(batch(i))).isInstanceOf(Written.class);
            if (random.withProbability(0.3)) {
                leader();
                cluster.write();
                writes++;
            }
        }
        injectFault(random);
        long revision = before + writes + 1;
        assertThat(step(new Commit(ID))).isEqualTo(new Written(revision, false, 0));
        assertRestored(revision);
        injectFault(random);
        assertThat(step(new Commit(ID))).isEqualTo(new Written(revision, true, 0));
        assertRestored(revision);
    }

    @Test
    void abortedRestoreChangesNothing() {
        cluster.write();
        Contents before = read(leader());
        step(begin());
        step(batch(0));
        leader().kill();
        step(batch(1));
        step(new Abort(ID));
        assertThat(step(new Commit(ID))).isEqualTo(NotRestored.NO_STAGING);
        restartAndConverge();
        for (SimNode node : cluster.nodes()) {
            assertThat(read(node)).usingRecursiveComparison().isEqualTo(before);
        }
    }

    /** Expiry uses the cluster time, a replicated clock that stops while there is no leader. */
    @Test
    void abandonedRestoreExpires() {
        step(begin());
        step(batch(0));
        cluster.run(599 * SECOND);
        assertThat(step(batch(1))).isInstanceOf(Written.class);
        cluster.nodes().forEach(SimNode::kill);
        cluster.run(1200 * SECOND);
        cluster.nodes().forEach(SimNode::start);
        assertThat(step(batch(2))).isInstanceOf(Written.class);
        cluster.run(601 * SECOND);
        assertThat(step(batch(3))).isEqualTo(NotRestored.NO_STAGING);
        restartAndConverge();
    }

    @Test
    void restoreContinuesAfterRestartFromSnapshot() {
        step(begin());
        for (int i = 0; i < 6; i++) {
            step(batch(i));
        }
        restartAndConverge();
        cluster.nodes().forEach(this::takeSnapshot);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(SimNode::start);
        for (int i = 6; i < BATCHES; i++) {
            assertThat(step(batch(i))).isInstanceOf(Written.class);
        }
        assertThat(step(new Commit(ID))).isEqualTo(new Written(2, false, 0));
        assertRestored(2);
    }
}
