package io.raftctl.cluster.diagnosis;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Lease;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Membership;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.cluster.view.Quorum;
import io.raftd.names.AlarmCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.AdviceInfo;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how the leader, members, quorum and health of a cluster are derived from its nodes'
 * statuses.
 */
class ClusterViewTest {
    private static final long MAX_LAG = 100;
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final UUID OTHER_CLUSTER = new UUID(2, 2);
    private static final UUID NEW_DISK = new UUID(-1, 9);

    @Test
    void oneViewIsJudgedOnce() {
        ClusterView view = viewOf(leader("n1", 3), follower("n2", 3, "n1"));
        assertThat(Assessment.of(view)).isSameAs(Assessment.of(view));
    }

    @Test
    void aClusterWhoseMembersAllAnswerIsHealthy() {
        ClusterView view =
                viewOf(leader("n1", 3), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(Assessment.of(view).health()).isEqualTo(Health.HEALTHY);
        assertThat(Assessment.of(view).reasons()).isEmpty();
        assertThat(view.clusterId()).isEqualTo(CLUSTER);
        assertThat(view.leader()).isEqualTo("n1");
        assertThat(view.term()).isEqualTo(3);
        assertThat(view.commitIndex()).isEqualTo(50);
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 3));
        assertThat(view.nodes()).extracting(NodeView::id).containsExactly("n1", "n2", "n3");
        assertThat(view.nodes()).extracting(NodeView::progress).doesNotContainNull();
    }

    @Test
    void takesProgressFromTheLeader() {
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        leader.addPeers(peer("n2", 48).setLastContactMs(7).setRecentlyActive(true));
        leader.addPeers(peer("n3", 20));
        ClusterView view = viewOf(answer(leader), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(progress(view, "n1")).isEqualTo(new Progress(50, 0, 0L, true, false));
        assertThat(progress(view, "n2")).isEqualTo(new Progress(48, 2, 7L, true, false));
        assertThat(progress(view, "n3")).isEqualTo(new Progress(20, 30, null, false, false));
        assertThat(codes(view)).containsExactly(FindingCode.CUT_OFF);
        assertThat(Assessment.of(view).health()).isEqualTo(Health.DEGRADED);
    }

    @Test
    void takesTheReadLeaseFromTheLeader() {
        ClusterView without = viewOf(leader("n1", 3), follower("n2", 3, "n1"), silent("n3"));
        assertThat(without.lease()).isNull();
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        leader.getLeaseBuilder().setDurationMs(1000).setMaxDriftPpm(10_000);
        ClusterView view = viewOf(answer(leader), follower("n2", 3, "n1"), silent("n3"));
        assertThat(view.lease()).isEqualTo(new Lease(1000, 10_000));
        assertThat(view.withFailedRead("", false).lease()).isEqualTo(view.lease());
        assertThat(ClusterView.ofNode(answer(leader), MAX_LAG).lease()).isEqualTo(view.lease());
    }

    @Test
    void driftShortensTheTrustedLeaseTime() {
        assertThat(new Lease(1000, 10_000).trustedMs()).isEqualTo(990);
        assertThat(new Lease(1000, 1_000_000).trustedMs()).isEqualTo(500);
        assertThat(new Lease(10, 1).trustedMs()).isEqualTo(9);
    }

    /**
     * A voter that is rebuilding its lost log acknowledges entries, but cannot help to elect a new
     * leader.
     */
    @Test
    void aVoterWithoutItsLogDegradesTheCluster() {
        Status.Builder n3 = status("n3", 3).setRole("follower").setLeader("n1");
        ClusterView view =
                viewOf(leader("n1", 3), follower("n2", 3, "n1"), answer(n3.setState("rebuilding")));
        assertThat(Assessment.of(view).health()).isEqualTo(Health.DEGRADED);
        assertThat(codes(view)).containsExactly(FindingCode.REBUILDING);
        assertThat(view.canLose()).isZero();
        NodeView n2 = requireNonNull(view.member("n2"));
        assertThat(view.without(n2, MAX_LAG)).isEqualTo(new Quorum(3, 1));
        NodeView rebuilding = requireNonNull(view.member("n3"));
        assertThat(view.without(rebuilding, MAX_LAG)).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void ignoresALeaderWithoutQuorum() {
        ClusterView view = viewOf(leader("n1", 3), silent("n2"), silent("n3"));
        assertThat(view.leader()).isNull();
        assertThat(view.term()).isEqualTo(3);
        assertThat(Assessment.of(view).health()).isEqualTo(Health.UNAVAILABLE);
        assertThat(codes(view))
                .containsExactly(
                        FindingCode.NO_QUORUM, FindingCode.UNREACHABLE, FindingCode.UNREACHABLE);
        assertThat(requireNonNull(view.quorum()).canLose()).isZero();
    }

    @Test
    void choosesTheLeaderThatAQuorumConfirms() {
        ClusterView view = viewOf(leader("n1", 3), leader("n2", 4), follower("n3", 4, "n2"));
        assertThat(view.leader()).isEqualTo("n2");
        assertThat(view.term()).isEqualTo(4);
    }

    @Test
    void aHigherTermThatNoQuorumConfirmsDoesNotUnseatTheLeader() {
        ClusterView view =
                viewOf(leader("n1", 3), follower("n2", 3, "n1"), answer(status("n3", 9)));
        assertThat(view.leader()).isEqualTo("n1");
        assertThat(view.term()).isEqualTo(3);
    }

    @Test
    void clusterWithoutLeaderIsUnavailable() {
        ClusterView view =
                viewOf(answer(status("n1", 5)), answer(status("n2", 6)), answer(status("n3", 5)));
        assertThat(view.leader()).isNull();
        assertThat(view.term()).isEqualTo(6);
        assertThat(Assessment.of(view).health()).isEqualTo(Health.UNAVAILABLE);
        assertThat(codes(view)).containsExactly(FindingCode.NO_LEADER);
    }

    @Test
    void aLeaderThatDoesNotAnswerUsIsStillTheLeader() {
        ClusterView view = viewOf(silent("n1"), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(view.leader()).isEqualTo("n1");
        assertThat(view.leaderNode()).isNull();
        assertThat(progress(view, "n2")).isNull();
        assertThat(Assessment.of(view).health()).isEqualTo(Health.DEGRADED);
    }

    @Test
    void reportsLagOnlyAboveTheLimit() {
        Status.Builder leader =
                status("n1", 3).setRole("leader").setLeader("n1").setLastIndex(200);
        leader.addPeers(peer("n2", 100).setRecentlyActive(true).setLastContactMs(1));
        leader.addPeers(peer("n3", 99).setRecentlyActive(true).setLastContactMs(1));
        ClusterView view = viewOf(answer(leader), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(Assessment.of(view).reasons())
                .extracting(Finding::code, Finding::soleNode, Finding::brief)
                .containsExactly(tuple(
                        FindingCode.LAGGING,
                        "n3",
                        "n3 is 101 entries behind the leader; the limit is 100"));
    }

    @Test
    void lagIsUnknownUntilTheMemberAnswersTheLeader() {
        Status.Builder leader =
                status("n1", 3).setRole("leader").setLeader("n1").setLastIndex(200);
        leader.addPeers(peer("n2", 0).setRecentlyActive(true));
        leader.addPeers(peer("n3", 180).setRecentlyActive(true).setLastContactMs(1));
        ClusterView view = viewOf(answer(leader), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(lag(view, "n1")).isZero();
        assertThat(lag(view, "n2")).isNull();
        assertThat(lag(view, "n3")).isEqualTo(20);
        assertThat(Assessment.of(view).reasons()).isEmpty();
    }

    @Test
    void matchIndexOfZeroIsUnknownEvenAfterAnAnswer() {
        Status.Builder leader =
                status("n1", 3).setRole("leader").setLeader("n1").setLastIndex(200);
        PeerStatus.Builder probed = peer("n2", 0).setRecentlyActive(true).setLastContactMs(1);

        leader.addPeers(probed)
                .addPeers(peer("n3", 200).setRecentlyActive(true).setLastContactMs(1));
        Status.Builder n2 = status("n2", 3).setLeader("n1").setLastIndex(190);
        ClusterView view = viewOf(answer(leader), answer(n2), follower("n3", 3, "n1"));
        assertThat(lag(view, "n2")).isNull();
        assertThat(Assessment.of(view).reasonTexts())
                .containsExactly("n2 has not acknowledged any entries to the leader");
        view = viewOf(answer(leader), answer(n2.setLastIndex(0)), follower("n3", 3, "n1"));
        assertThat(lag(view, "n2")).isEqualTo(200);
    }

    @Test
    void reportsAlarms() {
        Status.Builder full = status("n2", 3).setLeader("n1").addAlarms("NO_SPACE");
        ClusterView view = viewOf(leader("n1", 3), answer(full), follower("n3", 3, "n1"));
        assertThat(view.alarms()).containsExactly(new ClusterView.Alarm("NO_SPACE", "n2"));
        assertThat(codes(view)).containsExactly(FindingCode.ALARM);
    }

    @Test
    void writesAreRefusedWhenMostDisksAreFull() {
        Status.Builder second = status("n2", 3).setLeader("n1").addAlarms("NO_SPACE");
        Status.Builder third = status("n3", 3).setLeader("n1").addAlarms("NO_SPACE");
        ClusterView view = viewOf(leader("n1", 3), answer(second), answer(third));
        assertThat(Assessment.of(view).health()).isEqualTo(Health.UNAVAILABLE);
        assertThat(Assessment.of(view).reasons())
                .extracting(Finding::code, Finding::soleNode, Finding::brief)
                .contains(tuple(
                        FindingCode.WRITES_REFUSED,
                        null,
                        "writes are refused: full or unusable disk on n2 and n3"));
    }

    @Test
    void writesAreRefusedOnlyOnceMostRepairsAreStuck() {
        Status.Builder second =
                status("n2", 3).setLeader("n1").addAlarms("FILES_LOST").setRepairStuck(true);
        Status.Builder third = status("n3", 3).setLeader("n1").addAlarms("FILES_LOST");
        assertThat(codes(viewOf(leader("n1", 3), answer(second), answer(third))))
                .doesNotContain(FindingCode.WRITES_REFUSED);
        third.setRepairStuck(true);
        assertThat(codes(viewOf(leader("n1", 3), answer(second), answer(third))))
                .contains(FindingCode.WRITES_REFUSED);
    }

    @Test
    void aLeaderWithAFullDiskRefusesWrites() {
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        ClusterView view = viewOf(
                answer(leader.addAlarms("NO_SPACE")),
                follower("n2", 3, "n1"),
                follower("n3", 3, "n1"));
        assertThat(codes(view)).containsExactly(FindingCode.WRITES_REFUSED, FindingCode.ALARM);
    }

    @Test
    void detectsDifferentDigestsAtTheSameIndex() {
        ClusterView view = viewOf(
                leader("n1", 3),
                answer(status("n2", 3).setLeader("n1").setDigestIndex(40).setStateDigest(7)),
                answer(status("n3", 3).setLeader("n1").setDigestIndex(40).setStateDigest(8)));
        assertThat(Assessment.of(view).has(FindingCode.DIVERGED)).isTrue();
        assertThat(Assessment.of(view).health()).isEqualTo(Health.DEGRADED);
    }

    @Test
    void blamesTheNodeThatMostOthersContradict() {
        ClusterView view = viewOf(
                answer(status("n1", 3).setDigestIndex(1).setStateDigest(1).setAppliedDigest(8)),
                answer(status("n2", 3).setDigestIndex(1).setStateDigest(2).setAppliedDigest(7)),
                answer(status("n3", 3).setAppliedDigest(7)));
        assertThat(Assessment.of(view).reasons())
                .filteredOn(reason -> reason.code() == FindingCode.DIVERGED)
                .extracting(Finding::soleNode)
                .containsExactly("n1");
    }

    @Test
    void ignoresDigestsAtDifferentIndexes() {
        ClusterView view = viewOf(
                leader("n1", 3),
                answer(status("n2", 3).setLeader("n1").setDigestIndex(40).setStateDigest(7)),
                answer(status("n3", 3).setLeader("n1").setDigestIndex(50).setStateDigest(8)));
        assertThat(Assessment.of(view).has(FindingCode.DIVERGED)).isFalse();
    }

    @Test
    void nodeWithANewDiskIsNotAMember() {
        Status.Builder wiped = Status.newBuilder()
                .setNode("n3")
                .setDisk(Uuids.bytes(new UUID(9, 9)))
                .setAddress("n3:1")
                .setState("waiting")
                .setHintAdvice(
                        AdviceInfo.newBuilder().setProblem("run: raftctl member replace n3 n3"));
        ClusterView view = viewOf(leader("n1", 3), follower("n2", 3, "n1"), answer(wiped));
        assertThat(view.nodes()).hasSize(4);
        NodeView member = requireNonNull(view.member("n3"));
        assertThat(member.isReachable()).isFalse();
        assertThat(member.error()).isEqualTo("it is running with a different data directory");
        NodeView nonMember = view.nodes().get(3);
        assertThat(nonMember.membership()).isEqualTo(Membership.NONE);
        assertThat(nonMember.error()).isEqualTo("run: raftctl member replace n3 n3");
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void aNodeOfAnotherClusterDoesNotCount() {
        Status.Builder foreign = status("x1", 8).setCluster(Uuids.bytes(OTHER_CLUSTER));
        ClusterView view = viewOf(
                answer(foreign), leader("n1", 3), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(view.clusterId()).isEqualTo(CLUSTER);
        assertThat(codes(view)).containsExactly(FindingCode.OTHER_CLUSTER);
        assertThat(Assessment.of(view).health()).isEqualTo(Health.DEGRADED);
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 3));
        assertThat(view.nodes().get(3).error()).contains("another cluster", "" + OTHER_CLUSTER);
    }

    @Test
    void prefersTheRequestedClusterToALargerOne() {
        Status.Builder foreign = status("x1", 8).setCluster(Uuids.bytes(OTHER_CLUSTER));
        ClusterView view = ClusterView.of(
                OTHER_CLUSTER,
                List.of(answer(foreign), leader("n1", 3), follower("n2", 3, "n1")),
                MAX_LAG);
        assertThat(view.clusterId()).isEqualTo(OTHER_CLUSTER);
        assertThat(codes(view)).contains(FindingCode.OTHER_CLUSTER);
    }

    @Test
    void oneNodeAskedTwiceCountsOnce() {
        ProbeResult again = ProbeResult.answered(
                "localhost:1", requireNonNull(leader("n1", 3).status()), new ClockOffset(0, 1));
        ClusterView view = viewOf(leader("n1", 3), again, follower("n2", 3, "n1"), silent("n3"));
        assertThat(view.nodes()).hasSize(3);
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void omitsUnreachableNonMembers() {
        ClusterView view = ClusterView.of(
                List.of(alone(), ProbeResult.of("127.0.0.1:7002", Advice.of("connection refused"))),
                MAX_LAG);
        assertThat(view.nodes()).hasSize(1);
        assertThat(Assessment.of(view).health()).isEqualTo(Health.HEALTHY);
        assertThat(requireNonNull(view.quorum()).canLose()).isZero();
    }

    @Test
    void withoutAnyAnswerThereAreOnlyAddresses() {
        ClusterView view = ClusterView.of(
                List.of(ProbeResult.of("a:1", Advice.of("connection refused"))), MAX_LAG);
        assertThat(view.isAnswered()).isFalse();
        assertThat(view.quorum()).isNull();
        assertThat(view.term()).isNull();
        assertThat(view.configIndex()).isNull();
        assertThat(Assessment.of(view).health()).isEqualTo(Health.UNAVAILABLE);
        assertThat(view.nodes()).singleElement().satisfies(node -> {
            assertThat(node.id()).isNull();
            assertThat(node.name()).isEqualTo("a:1");
            assertThat(node.error()).isEqualTo("connection refused");
        });
    }

    @Test
    void reportsAClusterThatHasNotFormed() {
        Status.Builder forming = Status.newBuilder()
                .setNode("n1")
                .setDisk(disk("n1"))
                .setAddress("n1:1")
                .setState("forming");
        ClusterView view = ClusterView.of(
                List.of(answer(forming), ProbeResult.of("n2:1", Advice.of("no"))), MAX_LAG);
        assertThat(codes(view)).containsExactly(FindingCode.NOT_FORMED);
        assertThat(view.nodes()).extracting(NodeView::name).containsExactly("n1", "n2:1");
    }

    @Test
    void namesTheFullDiskThatKeepsAClusterFromForming() {
        Status.Builder forming = Status.newBuilder()
                .setNode("n1")
                .setDisk(disk("n1"))
                .setAddress("n1:1")
                .setState("forming")
                .addAlarms(AlarmCode.NO_SPACE.word());
        ClusterView view = ClusterView.of(List.of(answer(forming)), MAX_LAG);
        assertThat(Assessment.of(view).reasons().get(0).steps())
                .singleElement()
                .asString()
                .contains("free disk space on n1");
    }

    @Test
    void nodeWithoutALogSaysNothingOfTheQuorum() {
        Status.Builder rebuilding =
                status("n1", 3).clearVoters().setConfigIndex(0).setState("rebuilding");
        ClusterView view = ClusterView.of(
                List.of(answer(rebuilding), ProbeResult.of("n2:1", Advice.of("no"))), MAX_LAG);
        assertThat(view.quorum()).isNull();
        assertThat(Assessment.of(view).reasons())
                .extracting(Finding::brief)
                .containsExactly("no reachable node has the member list in its log");
    }

    @Test
    void learnersDoNotCountInAQuorum() {
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        leader.addLearners(member("n4"));
        ClusterView view = ClusterView.of(
                List.of(
                        answer(leader),
                        follower("n2", 3, "n1"),
                        follower("n3", 3, "n1"),
                        ProbeResult.of("n4:1", Advice.of("connection refused"))),
                MAX_LAG);
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 3));
        assertThat(requireNonNull(view.member("n4:1")).isLearner()).isTrue();
        assertThat(codes(view)).containsExactly(FindingCode.UNREACHABLE);
    }

    /**
     * Returns a view in which n3 has lost its disk and has rejoined as a learner at the same
     * address.
     */
    private static ClusterView withReplacedDisk() {
        MemberInfo fresh = MemberInfo.newBuilder()
                .setNode("n3")
                .setDisk(Uuids.bytes(NEW_DISK))
                .setAddress("n3:1")
                .build();
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        leader.addPeers(peer("n2", 50).setRecentlyActive(true));
        leader.addPeers(peer("n3", 50));
        leader.addPeers(PeerStatus.newBuilder()
                .setNode("n3")
                .setDisk(fresh.getDisk())
                .setMatchIndex(20)
                .setRecentlyActive(true));
        Status.Builder learner = status("n3", 3).setDisk(fresh.getDisk()).setRole("learner");
        return viewOf(
                answer(leader.addLearners(fresh)),
                follower("n2", 3, "n1"),
                answer(learner.setLeader("n1").addLearners(fresh)));
    }

    @Test
    void aLostVoterAndTheLearnerInItsPlaceAreBothShown() {
        ClusterView view = withReplacedDisk();
        assertThat(view.members()).extracting(NodeView::id).containsExactly("n1", "n2", "n3", "n3");
        assertThat(view.members())
                .extracting(NodeView::membership)
                .containsExactly(
                        Membership.VOTER, Membership.VOTER, Membership.VOTER, Membership.LEARNER);
        assertThat(view.quorum()).isEqualTo(new Quorum(3, 2));
        assertThat(view.allCalled("n3")).hasSize(2);
    }

    @Test
    void resolvesADuplicateIdByReachabilityOrDiskId() {
        ClusterView view = withReplacedDisk();
        String lost = String.valueOf(view.members().get(2).diskId());
        NodeView named = requireNonNull(view.member("n3"));
        assertThat(named.isLearner()).isTrue();
        assertThat(named.diskId()).isEqualTo(NEW_DISK.toString());
        assertThat(requireNonNull(view.member(lost)).isVoter()).isTrue();
        assertThat(requireNonNull(view.member("n3/" + lost.substring(0, 8))).isVoter())
                .isTrue();
        assertThat(view.member("n3/" + lost.substring(0, 7))).isNull();
        assertThat(requireNonNull(view.member("n3/" + lost)).isVoter()).isTrue();
        assertThat(view.member("n2/" + lost)).isNull();
    }

    @Test
    void laggingLearnerIsHealthy() {
        Status.Builder leader =
                status("n1", 3).setRole("leader").setLeader("n1").setLastIndex(100_000);
        for (String peer : List.of("n2", "n3")) {
            leader.addPeers(peer(peer, 100_000).setRecentlyActive(true));
        }
        leader.addPeers(peer("n4", 1)
                .setRecentlyActive(true)
                .setTransfer(SnapshotTransfer.newBuilder()
                        .setKind("snapshot")
                        .setDoneBytes(5)
                        .setTotalBytes(50)));
        leader.addLearners(member("n4"));
        ClusterView view = viewOf(
                answer(leader),
                follower("n2", 3, "n1"),
                follower("n3", 3, "n1"),
                answer(status("n4", 3).setRole("learner").setLeader("n1")));
        assertThat(Assessment.of(view).health()).isEqualTo(Health.HEALTHY);
        assertThat(requireNonNull(view.member("n4")).transfer())
                .isEqualTo(new NodeView.Transfer("snapshot", 5, 50, null));
        assertThat(requireNonNull(view.member("n2")).transfer()).isNull();
    }

    @Test
    void takesTransferProgressFromTheReceiver() {
        Status.Builder receiver = status("n3", 3)
                .setTransfer(SnapshotTransfer.newBuilder()
                        .setKind("snapshot")
                        .setDoneBytes(1)
                        .setTotalBytes(2)
                        .setEtaMs(700));
        Status.Builder leader = status("n1", 3)
                .setRole("leader")
                .setLeader("n1")
                .addPeers(
                        peer("n3", 1).setTransfer(SnapshotTransfer.newBuilder().setTotalBytes(2)));
        ClusterView view = viewOf(answer(leader), answer(status("n2", 3)), answer(receiver));
        assertThat(requireNonNull(view.member("n3")).transfer())
                .isEqualTo(new NodeView.Transfer("snapshot", 1, 2, 700L));
    }

    @Test
    void listsRemovedReplicas() {
        Status.Builder leader = status("n1", 3).setRole("leader").setLeader("n1");
        leader.addRemovedBuilder().setNode("n9").setDisk(Uuids.bytes(new UUID(9, 1)));
        ClusterView view = viewOf(answer(leader), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        assertThat(view.removed())
                .containsExactly(new ClusterView.Removed("n9", new UUID(9, 1).toString()));
    }

    @Test
    void computesTheQuorumWithoutOneVoter() {
        ClusterView healthy =
                viewOf(leader("n1", 3), follower("n2", 3, "n1"), follower("n3", 3, "n1"));
        NodeView n1 = requireNonNull(healthy.member("n1"));
        assertThat(healthy.without(n1, MAX_LAG)).isEqualTo(new Quorum(3, 2));
        ClusterView two = viewOf(leader("n1", 3), follower("n2", 3, "n1"), silent("n3"));
        NodeView n2 = requireNonNull(two.member("n2"));
        assertThat(two.without(n2, MAX_LAG).isThere()).isFalse();
        NodeView n3 = requireNonNull(two.member("n3"));
        assertThat(two.without(n3, MAX_LAG).isThere()).isTrue();
        ClusterView one = ClusterView.of(List.of(alone()), MAX_LAG);
        assertThat(one.without(requireNonNull(one.member("n1")), MAX_LAG))
                .isEqualTo(new Quorum(1, 0));
    }

    @Test
    void derivesSingleNodeHealthFromItsOwnStatus() {
        assertThat(Assessment.of(ofNode(status("n1", 3).setLeader("n2"))).health())
                .isEqualTo(Health.HEALTHY);
        assertThat(codes(ofNode(status("n1", 3)))).containsExactly(FindingCode.NO_LEADER);
        assertThat(codes(ofNode(status("n1", 3).setCluster(ByteString.EMPTY))))
                .containsExactly(FindingCode.NOT_FORMED);
        assertThat(codes(ofNode(status("n1", 3).setLeader("n2").setCommitIndex(500))))
                .containsExactly(FindingCode.LAGGING);
    }

    @Test
    void majoritiesAreMoreThanHalf() {
        int[] needed = {1, 2, 2, 3, 3, 4};
        for (int voters = 1; voters <= needed.length; voters++) {
            assertThat(new Quorum(voters, 0).needed()).isEqualTo(needed[voters - 1]);
        }
        assertThat(new Quorum(3, 2)).hasToString("2 of 3 voters up, 2 needed");
        assertThat(new Quorum(1, 1)).hasToString("1 of 1 voter up, 1 needed");
    }

    private static ClusterView viewOf(ProbeResult... probeResults) {
        return ClusterView.of(List.of(probeResults), MAX_LAG);
    }

    private static ClusterView ofNode(Status.Builder status) {
        return ClusterView.ofNode(answer(status), MAX_LAG);
    }

    private static @Nullable Progress progress(ClusterView view, String node) {
        return requireNonNull(view.member(node)).progress();
    }

    private static @Nullable Long lag(ClusterView view, String node) {
        return requireNonNull(progress(view, node)).lag();
    }

    private static List<FindingCode> codes(ClusterView view) {
        return Assessment.of(view).reasons().stream().map(Finding::code).toList();
    }

    private static ProbeResult leader(String node, long term) {
        Status.Builder leader = status(node, term).setRole("leader").setLeader(node);
        for (String other : List.of("n1", "n2", "n3")) {
            if (!other.equals(node)) {
                leader.addPeers(peer(other, 50).setRecentlyActive(true).setLastContactMs(5));
            }
        }
        return answer(leader);
    }

    private static ProbeResult follower(String node, long term, String leader) {
        return answer(status(node, term).setRole("follower").setLeader(leader));
    }

    private static ProbeResult silent(String node) {
        return ProbeResult.of(node + ":1", Advice.of("connection refused"));
    }

    private static ProbeResult alone() {
        Status.Builder status = status("n1", 1).setRole("leader").setLeader("n1");
        return answer(status.clearVoters().addVoters(member("n1")));
    }

    private static ProbeResult answer(Status.Builder status) {
        return ProbeResult.answered(status.getAddress(), status.build(), new ClockOffset(0, 1));
    }

    private static Status.Builder status(String node, long term) {
        List<MemberInfo> voters = new ArrayList<>();
        for (String voter : List.of("n1", "n2", "n3")) {
            voters.add(member(voter));
        }
        return Status.newBuilder()
                .setNode(node)
                .setDisk(disk(node))
                .setAddress(node + ":1")
                .setCluster(Uuids.bytes(CLUSTER))
                .setState("member")
                .setRole("candidate")
                .setTerm(term)
                .setCommitIndex(50)
                .setAppliedIndex(50)
                .setFirstIndex(1)
                .setLastIndex(50)
                .setConfigIndex(1)
                .addAllVoters(voters);
    }

    private static MemberInfo member(String node) {
        return MemberInfo.newBuilder()
                .setNode(node)
                .setDisk(disk(node))
                .setAddress(node + ":1")
                .setVoter(true)
                .build();
    }

    private static PeerStatus.Builder peer(String node, long match) {
        return PeerStatus.newBuilder().setNode(node).setDisk(disk(node)).setMatchIndex(match);
    }

    private static ByteString disk(String node) {
        return Uuids.bytes(new UUID(0, node.hashCode()));
    }

    @Test
    void voterWithAFullDiskIsNoSpare() {
        Status.Builder n2 = status("n2", 3).setLeader("n1");
        assertThat(viewOf(leader("n1", 3), answer(n2), follower("n3", 3, "n1")).canLose())
                .isEqualTo(1);
        ClusterView view =
                viewOf(leader("n1", 3), answer(n2.addAlarms("NO_SPACE")), follower("n3", 3, "n1"));
        assertThat(view.canLose()).isZero();
        assertThat(view.without(requireNonNull(view.member("n3")), MAX_LAG).isThere())
                .isFalse();
    }
}
