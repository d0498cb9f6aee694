package io.raftd.sim;

import static io.raftd.sim.MixedReleases.NEW;
import static io.raftd.sim.Scenario.LONGEST_TIMEOUT;
import static io.raftd.sim.Scenario.lastIndex;
import static io.raftd.sim.Scenario.status;
import static io.raftd.sim.SimPlan.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Message;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DirectoryLayout;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Simulated scenarios for raising the feature level in a cluster that mixes two releases of raftd.
 * The feature level is a version number that decides which commands the log may hold.
 */
class ReleaseScenarioTest {
    private final Scenario cluster = Scenario.ofReleases(3);

    /** Proposes a write that needs the newest feature level. */
    private CapturedReply<Result> ask(SimNode node) {
        CapturedReply<Result> reply = new CapturedReply<>();
        Command put = new Command.Put("k".getBytes(UTF_8), new byte[10]);
        byte[] command = CommandCodec.encode(new Proposal(cluster.stamp(node), put));
        cluster.world().releases().needs(command, NEW);
        node.offer(new Input.Propose(command, NEW, reply));
        return reply;
    }

    private void assertWriteSucceeds() {
        CapturedReply<Result> reply = ask(cluster.leader());
        cluster.await("the write is answered", SECOND, reply::isAnswered);
        assertThat(reply.value()).as(() -> "refused: " + reply.refusal()).isNotNull();
    }

    private void assertWriteIsRefused() {
        CapturedReply<Result> reply = ask(cluster.leader());
        cluster.await("the request is refused", SECOND, reply::isAnswered);
        assertThat(reply.refusal()).isEqualTo(Reason.UNSAFE);
    }

    private List<Integer> levels() {
        return cluster.nodes().stream()
                .map(node -> requireNonNull(status(node).membership().configuration())
                        .featureLevel())
                .toList();
    }

    private List<Integer> formats() {
        return cluster.nodes().stream()
                .map(node -> requireNonNull(Identity.read(node.files())).format())
                .toList();
    }

    /** A node can be downgraded before the level is raised, but not afterwards. */
    @Case("S33/level")
    @Test
    void levelIsRaisedByFirstCommandThatNeedsIt() {
        cluster.write();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(levels()).containsExactly(1, 1, 1);
        assertThat(formats()).containsExactly(1, 1, 1);
        long before = lastIndex(cluster.leader());
        assertWriteSucceeds();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(lastIndex(cluster.leader())).isEqualTo(before + 2);
        assertThat(levels()).containsExactly(NEW, NEW, NEW);
        assertThat(formats()).containsExactly(NEW, NEW, NEW);
        SimNode other = cluster.followers().get(0);
        other.install(MixedReleases.OLD);
        assertThat(other.release())
                .as("the old release refuses the data directory, so the new release runs")
                .isEqualTo(NEW);
        assertWriteSucceeds();
        assertThat(lastIndex(cluster.leader())).isEqualTo(before + 3);
    }

    @Case("S33/level")
    @Test
    void theCommandWaitsUntilTheRaiseIsCommitted() {
        long before = lastIndex(cluster.leader());
        cluster.network().drop(Message.AppendReply.class::isInstance);
        CapturedReply<Result> reply = ask(cluster.leader());
        cluster.run(3 * Scenario.HEARTBEAT);
        assertThat(lastIndex(cluster.leader())).isEqualTo(before + 1);
        assertThat(reply.isAnswered()).isFalse();
        cluster.network().drop(m -> false);
        cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
        assertThat(lastIndex(cluster.leader())).isEqualTo(before + 2);
    }

    @Case("S33/level")
    @Test
    void aMemberOfAnOlderReleaseHoldsTheLevelBack() {
        SimNode older = cluster.followers().get(0);
        older.install(MixedReleases.OLD);
        cluster.run(LONGEST_TIMEOUT);
        assertWriteIsRefused();
        cluster.write();
        assertThat(levels()).containsExactly(1, 1, 1);
        assertThat(formats()).containsExactly(1, 1, 1);
        older.install(NEW);
        cluster.run(LONGEST_TIMEOUT);
        assertWriteSucceeds();
    }

    private CapturedReply<MembershipOutcome> raise() {
        CapturedReply<MembershipOutcome> reply = new CapturedReply<>();
        MembershipChange raise = new MembershipChange.RaiseLevel(NEW);
        cluster.leader().offer(new Input.ChangeMembers(raise, null, false, false, reply));
        cluster.await("the raise is answered", SECOND, reply::isAnswered);
        return reply;
    }

    @Case("S33/level")
    @Test
    void anOperatorRaisesTheLevelOnceAllMembersSupportIt() {
        SimNode older = cluster.followers().get(0);
        older.install(MixedReleases.OLD);
        cluster.run(LONGEST_TIMEOUT);
        assertThat(raise().refusal()).isEqualTo(Reason.UNSAFE);
        older.install(NEW);
        cluster.run(LONGEST_TIMEOUT);
        assertThat(requireNonNull(raise().value()).unchanged()).isFalse();
        cluster.run(LONGEST_TIMEOUT);
        assertThat(formats()).containsExactly(NEW, NEW, NEW);
        assertThat(requireNonNull(raise().value()).unchanged()).isTrue();
    }

    @Case("S33/level")
    @Test
    void deadMemberCountsWithItsLastAnnouncedLevel() {
        SimNode dead = cluster.followers().get(0);
        dead.kill();
        assertWriteSucceeds();
    }

    private void startAllBut(SimNode absent) {
        cluster.nodes().stream().filter(node -> node != absent).forEach(SimNode::start);
        cluster.await(
                "a leader is elected",
                2 * LONGEST_TIMEOUT,
                () -> cluster.world().leader() != null);
        cluster.write();
    }

    /** The leader is the one that stays down, so the followers must have remembered its level. */
    @Case("S33/level")
    @Test
    void quorumRaisesTheLevelAfterAPowerCut() {
        SimNode dead = cluster.leader();
        cluster.nodes().forEach(SimNode::losePower);
        startAllBut(dead);
        assertWriteSucceeds();
    }

    @Case("S33/level")
    @Test
    void deadMemberWithUnknownLevelBlocksTheRaise() {
        SimNode dead = cluster.followers().get(0);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(node -> node.files().remove(DirectoryLayout.MEMBER_LEVELS));
        startAllBut(dead);
        assertWriteIsRefused();
        dead.start();
        cluster.run(LONGEST_TIMEOUT);
        assertWriteSucceeds();
    }

    @Case("S33/level")
    @Test
    void downgradeIsRememberedToo() {
        SimNode older = cluster.followers().get(0);
        older.install(MixedReleases.OLD);
        cluster.run(LONGEST_TIMEOUT);
        cluster.nodes().forEach(SimNode::losePower);
        startAllBut(older);
        assertWriteIsRefused();
    }

    @Case("S33/level")
    @Test
    void freshReportOverridesTheRememberedLevel() {
        SimNode older = cluster.followers().get(0);
        cluster.nodes().forEach(SimNode::kill);
        older.install(MixedReleases.OLD);
        startAllBut(older);
        older.start();
        cluster.run(LONGEST_TIMEOUT);
        assertWriteIsRefused();
    }

    /**
     * All nodes go back to the old release, which does not update the remembered levels. Two are
     * upgraded again while the third is down, and so take it for a new one.
     */
    @Case("S33/level")
    @Test
    void outdatedMemoryLetsNoNewerEntriesThrough() {
        SimNode older = cluster.followers().get(0);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().forEach(node -> node.install(MixedReleases.OLD));
        cluster.nodes().forEach(SimNode::start);
        cluster.run(2 * LONGEST_TIMEOUT);
        long last = lastIndex(older);
        cluster.nodes().forEach(SimNode::kill);
        cluster.nodes().stream().filter(node -> node != older).forEach(node -> node.install(NEW));
        startAllBut(older);
        assertWriteSucceeds();
        older.start();
        assertStaysBehindUntilUpgraded(older, last);
    }

    /**
     * The leader has not heard of the downgrade, so it raises the level anyway. The downgraded node
     * then receives no entries until it is upgraded again.
     */
    @Case("S33/level")
    @Test
    void downgradedMemberReceivesNoNewerEntries() {
        SimNode older = cluster.followers().get(0);
        cluster.isolate(older);
        older.install(MixedReleases.OLD);
        assertWriteSucceeds();
        long last = lastIndex(older);
        cluster.network().heal();
        assertStaysBehindUntilUpgraded(older, last);
    }

    private void assertStaysBehindUntilUpgraded(SimNode older, long last) {
        cluster.run(3 * LONGEST_TIMEOUT);
        assertThat(lastIndex(older)).isEqualTo(last);
        assertThat(older.release()).isEqualTo(MixedReleases.OLD);
        older.install(NEW);
        cluster.await(
                "the node with the older release has caught up",
                3 * LONGEST_TIMEOUT,
                () -> older.status() != null && lastIndex(older) == lastIndex(cluster.leader()));
        cluster.write();
    }
}
