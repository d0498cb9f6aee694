package io.raftd.node;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.quorum.Margin;
import io.raftd.raft.Raft;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import io.raftd.raft.model.VoteReason;
import io.raftd.raft.model.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@link MembershipChanges} answers requests. Node n1 runs a real Raft core. The tests
 * simulate n1's disk and the other node, n2.
 */
class MembershipChangesTest {
    private static final long ELECTION_TIMEOUT = 1_000_000_000;
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final ReplicaId N2 = new ReplicaId("n2", new UUID(2, 1));
    private static final Member FIRST = new Member(N1, "n1:1");
    private static final Member SECOND = new Member(N2, "n2:1");
    private static final MembershipChange ADD = new AddLearner(SECOND, false, 0, false);
    private static final MembershipChange DEMOTE =
            new MembershipChange.Demote(new Name("n2", null));
    private static final MembershipChange REMOVE_LEADER = new Remove(new Name("n1", null));

    private final List<Object> answers = new ArrayList<>();
    private Raft raft;
    private MembershipChanges changes;

    @BeforeEach
    void leadAlone() {
        start(FIRST);
        raft.advance(2 * ELECTION_TIMEOUT, 0);
        persist();
        commitUpToIndex7();
    }

    /** Starts a cluster of these voters. Node n1 leads and has committed up to index 7. */
    private void lead(Member... voters) {
        start(voters);
        elect();
        commitUpToIndex7();
    }

    private void commitUpToIndex7() {
        raft.propose(Collections.nCopies(5, new byte[1]));
        replicate();
        assertThat(raft.commit()).isEqualTo(7);
    }

    private void start(Member... voters) {
        Entry genesis = Entry.genesis(new UUID(7, 7), Configuration.of(List.of(voters)), 0);
        StoredState stored = new StoredState(HardState.NONE, null, LogSummary.of(genesis));
        Settings settings = Settings.of(ELECTION_TIMEOUT, ELECTION_TIMEOUT / 10);
        raft = new Raft(N1, settings, bound -> 0, stored, 0);
        changes = new MembershipChanges(
                raft,
                new MemberHealth(raft, new DiskWatch(1, 0), () -> DiskCapacity.UNKNOWN, 1),
                level -> null,
                () -> new Refusal(Reason.NOT_LEADER, "n2 leads", SECOND),
                _ -> {});
    }

    private void elect() {
        raft.step(timeoutNow(N2, N1, raft.term()));
        persist();
        raft.step(new Message.VoteReply(N2, N1, raft.term(), VoteReason.GRANTED));
        assertThat(raft.leader()).isEqualTo(N1);
    }

    /** Deposes n1 by delivering a heartbeat that n2 sends as the leader of the next term. */
    private void depose() {
        raft.step(appendEntries(N2, N1, raft.term() + 1, 1, 0, 1, 0, 0, List.of()));
        assertThat(raft.leader()).isEqualTo(N2);
    }

    private void persist() {
        Write write = raft.ready(true).write();
        if (write != null) {
            raft.persisted(write.id());
        }
    }

    /** Commits the whole log by storing it on both nodes. */
    private void replicate() {
        persist();
        acknowledge(raft.lastIndex());
    }

    private void acknowledge(long index) {
        raft.step(appendReply(N2, N1, raft.term(), index, 0));
    }

    private void assertNothingProposed() {
        assertThat(raft.lastIndex()).isEqualTo(7);
    }

    private final class RecordingReply implements Reply<MembershipOutcome> {
        @Override
        public void done(MembershipOutcome outcome) {
            answers.add(outcome);
        }

        @Override
        public void refused(Refusal refusal) {
            answers.add(refusal);
        }
    }

    private void ask(MembershipChange change, @Nullable Long ifConfig, boolean dryRun) {
        changes.confirmed(
                new Input.ChangeMembers(change, ifConfig, dryRun, false, new RecordingReply()));
        assertThat(changes.hasConfirmed()).isTrue();
        changes.submit();
        assertThat(changes.hasConfirmed()).isFalse();
        changes.settle();
    }

    private MembershipOutcome outcome() {
        assertThat(answers).hasSize(1);
        assertThat(answers.get(0)).isInstanceOf(MembershipOutcome.class);
        return (MembershipOutcome) answers.get(0);
    }

    private void refused(Reason reason, String... words) {
        assertThat(answers).hasSize(1).first().isInstanceOfSatisfying(Refusal.class, r -> {
            assertThat(r.reason()).isEqualTo(reason);
            assertThat(List.of(words))
                    .allSatisfy(word -> assertThat(r.message()).contains(word));
        });
    }

    @Test
    void answersOnceFinalConfigurationIsCommitted() {
        lead(FIRST, SECOND);
        ask(DEMOTE, null, false);
        replicate();
        assertThat(raft.commit()).isEqualTo(8);
        assertThat(raft.configuration().isJoint()).isTrue();
        changes.settle();
        assertThat(answers).as("answers while the configuration is joint").isEmpty();
        Write leaveJoint = Objects.requireNonNull(raft.ready(true).write());
        assertThat(raft.configuration().isJoint()).isFalse();
        changes.settle();
        assertThat(answers)
                .as("answers before the final configuration is committed")
                .isEmpty();
        raft.persisted(leaveJoint.id());
        changes.settle();
        MembershipOutcome outcome = outcome();
        assertThat(outcome.unchanged()).isFalse();
        assertThat(outcome.index()).isEqualTo(9);
        assertThat(outcome.configuration().current().learners()).containsExactly(SECOND);
        assertThat(outcome.before()).isEqualTo(new Margin(2, 2, 0));
        assertThat(outcome.checks()).isNotEmpty();
        changes.settle();
        assertThat(answers).as("the request is answered only once").hasSize(1);
    }

    @Test
    void doesNotProposeChangeThatIsAlreadyInEffect() {
        lead(FIRST, SECOND);
        ask(new Promote(new Name("n2", null)), 99L, false);
        MembershipOutcome outcome = outcome();
        assertThat(outcome.unchanged()).isTrue();
        assertThat(outcome.index()).isEqualTo(1);
        assertThat(outcome.after()).isEqualTo(outcome.before()).isEqualTo(new Margin(2, 2, 0));
        assertNothingProposed();
    }

    @Test
    void dryRunReturnsPlanWithoutProposing() {
        ask(ADD, 1L, true);
        assertThat(outcome().configuration().current().learners()).containsExactly(SECOND);
        assertThat(outcome().index()).isEqualTo(1);
        assertNothingProposed();
    }

    @Test
    void refusesChangeIfConfigurationIndexDiffers() {
        ask(ADD, 4L, false);
        refused(Reason.UNSAFE, "has index 1, not 4", "member list");
        answers.clear();
        ask(REMOVE_LEADER, 4L, false);
        refused(Reason.UNSAFE, "not 4");
        assertNothingProposed();
        answers.clear();
        ask(ADD, 1L, false);
        assertThat(raft.configurationIndex()).isEqualTo(8);
    }

    @Test
    void doesNotProposeChangeThatPlannerRefuses() {
        ask(REMOVE_LEADER, null, false);
        refused(Reason.UNSAFE, "last voter");
        assertNothingProposed();
    }

    @Test
    void refusesChangeWhileAnotherIsInProgress() {
        lead(FIRST, SECOND);
        ask(DEMOTE, null, false);
        ask(REMOVE_LEADER, null, true);
        refused(Reason.BUSY, "in progress");

        answers.clear();
        replicate();
        raft.ready(true);
        assertThat(raft.configuration().isJoint()).isFalse();
        ask(DEMOTE, null, false);
        refused(Reason.BUSY, "in progress");
        assertThat(raft.lastIndex())
                .as("only the first change appended its two entries")
                .isEqualTo(9);
    }

    @Test
    void refusesChangeDuringLeadershipTransfer() {
        lead(FIRST, SECOND);
        raft.transferLeadership(N2);
        ask(DEMOTE, null, false);
        refused(Reason.NOT_LEADER);
        changes.settle();
        assertThat(answers).hasSize(1);
        assertNothingProposed();
    }

    @Test
    void refusesChangeUntilLeaderHasCommittedInItsTerm() {
        lead(FIRST, SECOND);
        depose();
        elect();
        acknowledge(7);
        ask(DEMOTE, null, false);
        refused(Reason.BUSY, "not committed an entry of its term");
        replicate();
        changes.settle();
        assertThat(answers).hasSize(1);
    }

    @Test
    void deposedLeaderRefusesChange() {
        depose();
        ask(ADD, null, false);
        refused(Reason.NOT_LEADER, "n2 leads");
    }

    @Test
    void outcomeIsUnknownIfLeaderIsDeposed() {
        ask(ADD, null, false);
        depose();
        changes.settle();
        refused(Reason.UNKNOWN);
    }

    @Test
    void outcomeIsUnknownIfLeaderIsDeposedAndReelected() {
        lead(FIRST, SECOND);
        ask(DEMOTE, null, false);
        depose();
        elect();
        changes.settle();
        refused(Reason.UNKNOWN);
    }

    @Test
    void leaderThatRemovesItselfReportsSuccess() {
        lead(FIRST, SECOND);
        changes.confirmed(
                new Input.ChangeMembers(REMOVE_LEADER, null, false, true, new RecordingReply()));
        changes.submit();
        replicate();
        replicate();
        persist();
        assertThat(raft.leader()).isNull();
        changes.settle();
        assertThat(outcome().configuration().current().voters()).containsExactly(SECOND);
    }

    @Test
    void answersAChangeThatCommitsInTheTurnInWhichTheNextBegins() {
        ask(ADD, null, false);
        persist();
        ask(
                new AddLearner(
                        new Member(new ReplicaId("n3", new UUID(3, 3)), "n3:1"), false, 0, false),
                null,
                false);
        persist();
        changes.settle();
        assertThat(answers).hasSize(2).hasOnlyElementsOfType(MembershipOutcome.class);
    }
}
