package io.raftd.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.raft.Raft;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Uses the levels 2 and 3 in place of the present level and a future one. */
class FeatureGateTest {
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 2));

    private final Configuration members = Configuration.of(
                    List.of(new Member(N1, "n1:1"), new Member(N2, "n2:1")))
            .atLevel(2);
    private final Entry genesis = Entry.genesis(new UUID(3, 3), members, 0);
    private final Raft raft = new Raft(
            N1,
            Settings.of(1_000_000_000, 100_000_000),
            bound -> 0,
            new StoredState(HardState.NONE, null, LogSummary.of(genesis)),
            0);
    private final MemberCapabilities capabilities =
            new MemberCapabilities(N1, new PeerCapabilities(3, 0), members);
    private final FeatureGate gate = new FeatureGate(raft, capabilities);

    @Case("S33/level")
    @Test
    void levelRisesOnlyIfEveryMemberHasReportedIt() {
        assertThat(requireNonNull(gate.heldBack(3)).advice().problem())
                .contains("n2 has not reported");
        capabilities.met(N2, new PeerCapabilities(2, 0));
        assertThat(requireNonNull(gate.heldBack(3)).advice().problem())
                .contains("n2 supports only level 2");
        capabilities.met(N2, new PeerCapabilities(3, 0));
        assertThat(gate.heldBack(3)).isNull();
    }
}
