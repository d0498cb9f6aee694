package io.raftd.server.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.names.EventType;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.wire.Incident;
import io.raftd.protocol.wire.Incident.Kind;
import io.raftd.raft.Pace;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecentTroubleTest {
    private static final long MS = 1_000_000;
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 2));

    private final RecentTrouble trouble = new RecentTrouble();
    private final ContactRecorder contact = new ContactRecorder(trouble, 1000);
    private long nowMs = 10_000_000;

    private void event(EventType type, Map<String, ?> fields) {
        trouble.accept(
                EventFields.of(type, 1, fields).setNode("n1").setTimeMs(nowMs).build());
    }

    private void silent(long... silences) {
        for (long silentMs : silences) {
            nowMs += 500;
            Pace pace = new Pace(0L, 0, 2000 * MS);
            contact.observe(
                    1,
                    List.of(new NodeStatus.Peer(N2, 1, silentMs, true, 0, null, pace)),
                    nowMs * MS,
                    nowMs);
        }
    }

    private List<Kind> kinds() {
        return trouble.before(nowMs).stream().map(Incident::getKind).toList();
    }

    @Test
    void onlyAStartWithoutAStopFollowsACrash() {
        for (EventType type : List.of(
                EventType.STARTED, EventType.STOPPING, EventType.STARTED, EventType.STARTED)) {
            event(type, Map.of());
        }
        assertThat(kinds()).containsExactly(Kind.STOP, Kind.CRASH);
    }

    @Test
    void firstElectionsAndTransfersAreNoFailovers() {
        event(EventType.LEADER_ELECTED, Map.of("transfer", false));
        event(EventType.LEADER_ELECTED, Map.of("transfer", true, "heard", "n2"));
        event(EventType.LEADER_ELECTED, Map.of("transfer", false, "heard", "n3"));
        assertThat(trouble.before(nowMs)).extracting(Incident::getNode).containsExactly("n3");
    }

    @Test
    void aLeaderThatHasToWinAgainHasFailedToo() {
        for (int run = 0; run < 2; run++) {
            event(EventType.STARTED, Map.of());
            event(EventType.LEADER_ELECTED, Map.of("transfer", false));
            event(EventType.STOPPING, Map.of());
        }
        event(EventType.STARTED, Map.of());
        event(EventType.LEADER_ELECTED, Map.of("transfer", false));
        assertThat(kinds()).doesNotContain(Kind.FAILOVER);
        event(EventType.LEADER_ELECTED, Map.of("transfer", false));
        assertThat(trouble.before(nowMs))
                .filteredOn(incident -> incident.getKind() == Kind.FAILOVER)
                .extracting(Incident::getNode)
                .containsExactly("n1");
    }

    @Test
    void anIncidentEndsAfterTenMinutesEvenIfTheClockJumps() {
        event(EventType.PAUSED, Map.of("pausedMs", 3000));
        nowMs += 3_600_000;
        event(EventType.CLOCK_JUMPED, Map.of("byMs", 3_600_000));
        nowMs += 600_000;
        assertThat(kinds()).containsExactly(Kind.PAUSE);
        nowMs++;
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aLapseCountsOnceWhenItEnds() {
        silent(50, 1200, 1700);
        assertThat(kinds()).isEmpty();
        silent(50, 50);
        assertThat(trouble.before(nowMs))
                .extracting(Incident::getDurationMs)
                .containsExactly(1700L);
    }

    @Test
    void aDelayOfTheLeaderIsNoLapseOfItsFollower() {
        silent(50);
        nowMs += 1500;
        silent(2000, 50);
        assertThat(kinds()).isEmpty();
    }
}
