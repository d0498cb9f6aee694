package io.raftd.sim;

import static io.raftd.sim.Scenario.appliedIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.SnapshotPart;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.Operation;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated scenarios in which a client reads a snapshot that a follower has only begun. */
@Tag("slow")
class EarlyReadScenarioTest {
    private final Scenario cluster = Scenario.of(3);
    private final SimNode source = cluster.followers().get(0);

    @BeforeEach
    void fill() {
        for (int i = 0; i < 2300; i++) {
            answered(cluster.put(cluster.leader(), "k" + i, new byte[3800]));
        }
        cluster.run(SECOND);
        cluster.write();
        cluster.run(SECOND / 2);
    }

    private <T> CapturedReply<T> answered(CapturedReply<T> reply) {
        cluster.await("the answer comes", 30 * SECOND, reply::isAnswered);
        return reply;
    }

    private Snapshot begin() {
        CapturedReply<Snapshot> reply = new CapturedReply<>();
        source.offer(new Input.TakeSnapshot(appliedIndex(source), true, reply));
        Snapshot begun = requireNonNull(answered(reply).value());
        assertThat(begun.digest()).isEmpty();
        return begun;
    }

    private CapturedReply<SnapshotPart> read(Snapshot snapshot) {
        CapturedReply<SnapshotPart> reply = new CapturedReply<>();
        source.offer(new Input.ReadSnapshot(snapshot.index(), snapshot.term(), 0, 100, reply));
        return answered(reply);
    }

    @Test
    void clientThatHangsHoldsUpNeitherTheSnapshotNorTheWrites() {
        Snapshot begun = begin();
        read(begun);
        cluster.write();
        cluster.run(5 * SECOND);
        Snapshot stored = requireNonNull(status(source).snapshots().newest());
        assertThat(stored.point()).isEqualTo(begun.point());
        assertThat(requireNonNull(read(begun).value()).snapshot()).isEqualTo(stored);
        cluster.world().agree();
    }

    @Test
    void snapshotThatAPowerLossCutsOffIsGone() {
        Snapshot begun = begin();
        source.files().faults().killAfter(20);
        cluster.await("the node dies", 5 * SECOND, () -> !source.isUp());
        source.losePower();
        source.startIfDown();
        cluster.world().settle();
        assertThat(read(begun).refusal()).isEqualTo(Reason.NOT_FOUND);
        cluster.world().agree();
    }

    @Test
    void snapshotThatCannotBePublishedIsGone() {
        source.files().faults().fail(Set.of(Operation.RENAME), () -> {});
        Snapshot begun = begin();
        cluster.run(2 * SECOND);
        assertThat(read(begun).refusal()).isEqualTo(Reason.NOT_FOUND);
    }
}
