package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.SnapshotTransfer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the findings of {@code raftctl doctor} about slow or stalled replication. */
class ReplicationCheckTest {
    private static SnapshotTransfer transfer(long done) {
        return SnapshotTransfer.newBuilder()
                .setKind("snapshot")
                .setDoneBytes(done)
                .setTotalBytes(1000)
                .build();
    }

    private static void stall(PeerStatus.Builder peer) {
        peer.getPaceBuilder().setStalledMs(3000).setLimitMs(2000);
    }

    @Test
    void laggingMemberWithoutProgressIsStalled() {
        FactsFixture fixture =
                new FactsFixture().peer("n3", peer -> stall(peer.setMatchIndex(250)));
        assertThat(fixture.codes()).containsExactly(FindingCode.STALLED, FindingCode.NO_SPARE);
        Finding finding = fixture.finding(FindingCode.STALLED);
        assertThat(finding.message())
                .isEqualTo("n3 answers the leader, but has not stored any entries for 3 s");
        assertThat(finding.evidence()).containsEntry("lagEntries", 50L);
    }

    @Test
    void memberWithProgressIsNotStalled() {
        FactsFixture fixture = new FactsFixture()
                .peer(0, "n3", peer -> peer.setMatchIndex(250))
                .peer(1, "n3", peer -> peer.setMatchIndex(251));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void ignoresEntriesAppendedAfterFirstPoll() {
        FactsFixture fixture = new FactsFixture().at(1, "n1", leader -> leader.setLastIndex(400));
        assertThat(fixture.codes()).isEmpty();
    }

    /** Match indexes from different terms cannot be compared. */
    @Test
    void reportsNoStallAcrossTermChange() {
        FactsFixture fixture = new FactsFixture()
                .peer("n3", peer -> peer.setMatchIndex(250).setTransfer(transfer(300)));
        for (String id : List.of("n1", "n2", "n3")) {
            fixture.at(0, id, status -> status.setTerm(5));
        }
        assertThat(fixture.codes()).containsExactly(FindingCode.TERM_RISES);
    }

    @Test
    void reportsStalledSnapshotTransfer() {
        FactsFixture fixture = new FactsFixture()
                .peer("n3", peer -> peer.setMatchIndex(0).setTransfer(transfer(300)));
        assertThat(fixture.codes()).containsExactly(FindingCode.TRANSFER_STALLED);
        assertThat(fixture.finding(FindingCode.TRANSFER_STALLED).evidence())
                .containsEntry("doneBytes", 300L)
                .containsEntry("totalBytes", 1000L);
        assertThat(fixture.peer(1, "n3", peer -> peer.setTransfer(transfer(400)))
                        .codes())
                .isEmpty();
    }

    @Test
    void notesLaggingLearnerThatMakesProgress() {
        FactsFixture fixture = new FactsFixture()
                .learner("n4")
                .maxLag(100)
                .peer(0, "n4", peer -> peer.setMatchIndex(100))
                .peer(1, "n4", peer -> peer.setMatchIndex(150));
        assertThat(fixture.codes()).containsExactly(FindingCode.LEARNER_BEHIND);
        assertThat(fixture.finding(FindingCode.LEARNER_BEHIND).message())
                .isEqualTo("n4 is 150 entries behind; it received 50 in the last 1 s");
        assertThat(fixture.maxLag(150).codes()).isEmpty();
        assertThat(fixture.maxLag(100)
                        .peer("n4", peer -> stall(peer.setMatchIndex(150)))
                        .codes())
                .containsExactly(FindingCode.STALLED);
    }

    @Test
    void reportsContactOnlyIfLateInBothPolls() {
        FactsFixture fixture = new FactsFixture().peer("n2", peer -> peer.setLastContactMs(700));
        assertThat(fixture.codes()).containsExactly(FindingCode.LATE_CONTACT);
        assertThat(fixture.peer(0, "n2", peer -> peer.setLastContactMs(90)).codes())
                .isEmpty();
    }

    @Test
    void nodeThatReplaysItsLogAfterARestartIsNoTrouble() {
        FactsFixture fixture = new FactsFixture()
                .node("n2", status -> status.setAppliedIndex(200).setUptimeMs(5000));
        assertThat(fixture.codes()).contains(FindingCode.SLOW_APPLY);
        assertThat(fixture.at(1, "n2", status -> status.setAppliedIndex(250)).codes())
                .doesNotContain(FindingCode.SLOW_APPLY);
        assertThat(fixture.node("n2", status -> status.setUptimeMs(90_000)).codes())
                .contains(FindingCode.SLOW_APPLY);
    }

    @Test
    void reportsEntriesUnappliedAfterOneSecond() {
        FactsFixture fixture = new FactsFixture()
                .node("n2", status -> status.setAppliedIndex(200))
                .at(1, "n3", status -> status.setCommitIndex(900));
        assertThat(fixture.codes()).containsExactly(FindingCode.SLOW_APPLY);
        assertThat(fixture.finding(FindingCode.SLOW_APPLY).evidence())
                .containsEntry("commitIndexBefore", 300L)
                .containsEntry("appliedIndex", 200L);
        assertThat(fixture.at(1, "n2", status -> status.setAppliedIndex(300)).codes())
                .isEmpty();
    }
}
