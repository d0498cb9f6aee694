package io.raftctl.cluster.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.RecordedStatus;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how broken connections among five voters, n1 to n5, are reported. n5 is the leader of the
 * nodes that it can reach.
 */
class CausesTest {
    private final List<Status.Builder> nodes =
            IntStream.rangeClosed(1, 5).mapToObj(CausesTest::node).toList();

    private String absence = "no answer";

    private static MemberInfo member(int number) {
        return MemberInfo.newBuilder()
                .setNode("n" + number)
                .setDisk(Uuids.bytes(new UUID(0, number)))
                .setAddress("10.0.0." + number + ":7001")
                .setVoter(true)
                .build();
    }

    private static Status.Builder node(int number) {
        MemberInfo self = member(number);
        return Status.newBuilder()
                .setNode(self.getNode())
                .setDisk(self.getDisk())
                .setAddress(self.getAddress())
                .setCluster(Uuids.bytes(new UUID(9, 9)))
                .setState("member")
                .setRole(number == 5 ? "leader" : "follower")
                .setLeader("n5")
                .setTerm(2)
                .setLastTerm(2)
                .setConfigIndex(1)
                .setCommitIndex(9)
                .setLastIndex(9)
                .setDiskFreeBytes(1L << 40)
                .addAllVoters(
                        IntStream.rangeClosed(1, 5).mapToObj(CausesTest::member).toList());
    }

    /**
     * Breaks the connection from each source node to each target node. Both strings have one digit
     * per node, so "12" means n1 and n2.
     */
    private void cut(String sources, String targets, String error) {
        for (int from : sources.chars().toArray()) {
            for (int to : targets.chars().toArray()) {
                MemberInfo peer = member(to - '0');
                Status.Builder node =
                        nodes.get(from - '1').addProblems(peer.getNode() + ": " + error);
                node.addBrokenLinksBuilder()
                        .setDisk(peer.getDisk())
                        .setAddress(peer.getAddress())
                        .setCause(error)
                        .setDownMs(12_300);
                if (to == '5') {
                    node.setLeader("");
                }
            }
        }
    }

    private void separate(String one, String other) {
        cut(one, other, "timed out");
        cut(other, one, "timed out");
    }

    private List<Cause> causes(int answering) {
        return Assessment.of(view(answering)).causes();
    }

    private ClusterView view(int answering) {
        for (Status.Builder peer : nodes.subList(0, 4)) {
            nodes.get(4)
                    .addPeersBuilder()
                    .setNode(peer.getNode())
                    .setDisk(peer.getDisk())
                    .setMatchIndex(9)
                    .setRecentlyActive(peer.getLeader().equals("n5"));
        }
        List<ProbeResult> probeResults = nodes.stream()
                .map(node -> node.getNode().compareTo("n" + answering) <= 0
                        ? ProbeResult.answered(
                                node.getAddress(),
                                RecordedStatus.complete(node.build()),
                                new ClockOffset(0, 1))
                        : ProbeResult.of(node.getAddress(), Advice.of(absence)))
                .toList();
        return ClusterView.of(probeResults, ClusterView.LAG_BY_TIME);
    }

    private List<String> told(int answering) {
        List<Cause> causes = causes(answering);
        assertThat(causes).hasSize(1);
        return Stream.concat(Stream.of(causes.get(0).brief()), causes.get(0).meaning().stream())
                .toList();
    }

    @Test
    void twoSides() {
        separate("12", "345");
        nodes.get(0).setTerm(1).setLastTerm(1).setLastIndex(100);
        assertThat(told(5))
                .containsExactly(
                        "Network split for 12 s: n3 n4 n5 | n1 n2",
                        "n3 n4 n5  have a quorum; n5 leads term 2.",
                        "n1 n2     cannot commit, and will drop up to 91 uncommitted entries.",
                        "One more failure would stop all writes.");
    }

    @Test
    void memberThatJoinedDuringTheSplitIsNoBridge() {
        separate("12", "35");
        cut("4", "12", "timed out");
        nodes.subList(0, 2).forEach(node -> node.removeVoters(3));
        nodes.subList(2, 5).forEach(node -> node.setConfigIndex(5));
        assertThat(told(5)).startsWith("Network split for 12 s: n3 n4 n5 | n1 n2");
    }

    @Test
    void nodeThatHasMissedAMoveIsToldToCatchUp() {
        cut("1", "2", "refused");
        nodes.get(0).getBrokenLinksBuilder(0).setAddress("10.0.0.9:7001");
        nodes.subList(1, 5).forEach(node -> node.setConfigIndex(5));
        assertThat(Steps.firstCommand(causes(5).get(0).steps()))
                .containsExactly("wait", "caught-up=n1");
    }

    @Test
    void deposedLeaderIsNamed() {
        separate("12", "345");
        nodes.get(0).setTerm(1).setRole("leader").setLeader("n1");
        assertThat(told(5))
                .contains("n1 n2     cannot commit; n1 still thinks that it leads term 1.");
    }

    @Test
    void threeSides() {
        separate("12", "345");
        separate("34", "5");
        assertThat(told(5))
                .containsExactly(
                        "Network split for 12 s: n1 n2 | n3 n4 | n5",
                        "No side has a quorum, so no writes can be committed.");
    }

    @Test
    void bridgeIsNoSplit() {
        separate("12", "45");
        assertThat(causes(5).get(0).root().code()).isEqualTo(FindingCode.BROKEN_LINKS);
        assertThat(told(5))
                .startsWith(
                        "All links are down between n1/n2 and n4/n5",
                        "n3 can reach them all, so this is not a partition.");
    }

    @Test
    void oneWayLink() {
        cut("1", "2", "timed out");
        assertThat(told(5))
                .startsWith("n1 cannot connect to n2: timed out", "The opposite direction works.");
    }

    @Test
    void portThatNobodyReaches() {
        cut("1245", "3", "timed out");
        assertThat(told(5)).startsWith("n1, n2, n4 and n5 cannot connect to n3");
    }

    @Test
    void silentMajorityMayStillWork() {
        separate("12", "345");
        assertThat(told(2))
                .startsWith("n3, n4 and n5 are unreachable: no answer")
                .endsWith("The unreachable voters may be down, or partitioned from you and"
                        + " still accepting writes.");
    }

    @Test
    void rejectedCertificateIsNoSplit() {
        cut("1", "2345", "the certificate has expired");
        cut("2345", "1", "the certificate has expired");
        assertThat(causes(5))
                .isNotEmpty()
                .allMatch(cause -> cause.message().contains("has expired"));
    }

    @Test
    void disksWithDifferentSpaceAreTwoCauses() {
        nodes.get(0).setDiskFreeBytes(30 << 20);
        nodes.get(1).setDiskFreeBytes(5 << 20);
        assertThat(causes(5))
                .extracting(Cause::nodes)
                .containsExactly(List.of("n1"), List.of("n2"));
    }

    @Test
    void splitWithoutAQuorumComesBeforeADeadNode() {
        separate("12", "34");
        nodes.forEach(node -> node.setLeader(""));
        assertThat(causes(4))
                .extracting(cause -> cause.root().code())
                .containsExactly(FindingCode.NETWORK_SPLIT, FindingCode.UNREACHABLE);
    }

    @Test
    void splitHidesNoStalledDisk() {
        separate("12", "345");
        nodes.get(0).addAlarms("DISK_STALLED");
        assertThat(causes(5))
                .extracting(cause -> cause.root().code())
                .containsExactly(FindingCode.DISK_STALLED, FindingCode.NETWORK_SPLIT);
    }

    private static Finding expiry(String node, String message, String step, int days) {
        return Finding.of(FindingCode.CERTIFICATE_EXPIRES, node, message, Step.run("status"))
                .advising(List.of(Step.of(step).command("tls", "renew", "DIR", node)))
                .groupedBy(days);
    }

    @Test
    void findingsAreGroupedByTheirValuesWhateverTheirWording() {
        List<Finding> findings = List.of(
                expiry("n1", "n1 expires", "renew it:", 3),
                expiry("n2", "n2 expires", "renew it:", 20),
                expiry("n3", "a certificate runs out", "get a new one:", 3));
        assertThat(Causes.of(view(5), findings))
                .extracting(Cause::nodes)
                .containsExactly(List.of("n1", "n3"), List.of("n2"));
    }

    @Test
    void findingsWithOtherCommandsOrWithoutValuesAreNotGrouped() {
        List<Finding> findings = List.of(
                expiry("n1", "expires", "", 3),
                expiry("n2", "expires", "", 3).advising(List.of(Step.run("doctor"))),
                Finding.of(FindingCode.CLOCK_OFFSET, "n3", "is off", Step.run("status")),
                Finding.of(FindingCode.CLOCK_OFFSET, "n4", "is off", Step.run("status")));
        assertThat(Causes.of(view(5), findings)).hasSize(4);
    }

    @Test
    void rewordedFindingsFormTheSameCauses() {
        nodes.subList(0, 4).forEach(node -> node.setBusyMs(3000));
        ClusterView view = view(5);
        Assessment findings = Assessment.of(view);
        List<Finding> reworded = findings.findings().stream()
                .map(each -> new Finding(
                        each.code(),
                        each.nodes(),
                        "problem " + each.hashCode(),
                        "problem " + each.hashCode(),
                        each.mayCapitalize(),
                        each.next(),
                        each.steps(),
                        each.evidence(),
                        each.groupValues()))
                .toList();
        assertThat(Causes.of(view, reworded))
                .extracting(Cause::nodes)
                .contains(List.of("n1", "n2", "n3", "n4"))
                .isEqualTo(findings.causes().stream().map(Cause::nodes).toList());
    }

    @Test
    void capitalLetterDoesNotDependOnWhatFollowsTheId() {
        Finding finding = Finding.of(FindingCode.SLOW_DISK, "n1", "n1's disk", Step.run("status"));
        assertThat(Causes.of(view(5), List.of(finding)).get(0).brief()).isEqualTo("n1's disk");
    }

    @Test
    void majorityThatRefusesConnectionsIsDown() {
        separate("12", "345");
        absence = "connection refused";
        assertThat(told(2))
                .startsWith("n3, n4 and n5 are unreachable: connection refused")
                .noneMatch(line -> line.contains("split"));
    }

    @Test
    void moveExplainsWhyItsNodeHasMissedTheMovesOfOthers() {
        cut("1", "23", "connection refused");
        nodes.get(0)
                .setAddress("10.0.0.8:7001")
                .setLeader("")
                .getBrokenLinksBuilderList()
                .forEach(link -> link.setAddress("10.0.0.9:7001"));
        assertThat(causes(5))
                .extracting(cause -> cause.root().code())
                .containsExactly(FindingCode.MOVED);
    }
}
