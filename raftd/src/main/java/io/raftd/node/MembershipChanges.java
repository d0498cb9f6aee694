package io.raftd.node;

import io.raftd.node.MembershipPlan.Next;
import io.raftd.node.MembershipPlan.Refused;
import io.raftd.node.MembershipPlan.Unchanged;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.quorum.Margin;
import io.raftd.raft.ChangeOutcome;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests for membership changes on the leader: plans each change, proposes it, and
 * replies to the client.
 *
 * <p>A request is passed to this class only after a quorum has confirmed that this node is still
 * the leader. By then, any change begun by an earlier leader has been committed or discarded. Every
 * reply, including "unchanged", therefore reflects the newest configuration.
 *
 * <p>Once a change is proposed, the reply waits until the new configuration is committed or this
 * node loses leadership.
 */
final class MembershipChanges {
    private final Raft raft;
    private final Consumer<Event> events;
    private final MemberHealth health;
    private final IntFunction<@Nullable Refusal> levelRefusal;
    private final Supplier<Refusal> notLeader;
    private final List<Input.ChangeMembers> confirmed = new ArrayList<>();
    private @Nullable Started started;

    private record Started(Input.ChangeMembers request, Next plan, long term) {}

    /**
     * {@code levelRefusal} says why the cluster cannot rise to a feature level, if it cannot.
     * {@code notLeader} supplies the refusal to send if this node cannot act as leader.
     */
    MembershipChanges(
            Raft raft,
            MemberHealth health,
            IntFunction<@Nullable Refusal> levelRefusal,
            Supplier<Refusal> notLeader,
            Consumer<Event> events) {
        this.events = events;
        this.raft = raft;
        this.health = health;
        this.levelRefusal = levelRefusal;
        this.notLeader = notLeader;
    }

    /** Queues a request for the next call of {@link #submit}. */
    void confirmed(Input.ChangeMembers request) {
        confirmed.add(request);
    }

    boolean hasConfirmed() {
        return !confirmed.isEmpty();
    }

    /** Plans and proposes the queued requests. */
    void submit() {
        // A change may have been committed in this turn. Answer it before the next one begins.
        settle();
        if (hasConfirmed()) {
            List<Input.ChangeMembers> requests = List.copyOf(confirmed);
            confirmed.clear();
            requests.forEach(this::submit);
        }
    }

    private void submit(Input.ChangeMembers request) {
        Configuration c = raft.configuration();
        if (!raft.self().equals(raft.leader())) {
            request.reply().refused(notLeader.get());
        } else if (c.isJoint() || raft.configurationIndex() > raft.commit()) {
            request.reply().refused(refusal(ChangeOutcome.IN_PROGRESS));
        } else {
            LeaderView view = health.view();
            MembershipPlan plan = MembershipPlanner.plan(view, request.change(), request.force());
            Long ifConfig = request.ifConfig();
            if (plan instanceof Unchanged) {
                Margin now = view.voters().margin();
                request.reply()
                        .done(new MembershipOutcome(
                                true, raft.configurationIndex(), c, now, now, List.of()));
            } else if (ifConfig != null && ifConfig != raft.configurationIndex()) {
                request.reply().refused(changedSince(ifConfig, raft.configurationIndex()));
            } else if (plan instanceof Refused r) {
                request.reply()
                        .refused(
                                r.forHealth() && (health.isUncertain() || health.isConnecting())
                                        ? new Refusal(Reason.BUSY, r.refusal().advice())
                                        : r.refusal());
            } else if (plan instanceof Next next) {
                execute(request, next);
            }
        }
    }

    static Refusal changedSince(long ifConfig, long index) {
        return new Refusal(
                Reason.UNSAFE,
                "the current configuration has index " + index + ", not " + ifConfig,
                Step.run("member", "list"));
    }

    private void execute(Input.ChangeMembers request, Next plan) {
        Configuration c = raft.configuration();
        Refusal heldBack = plan.featureLevel() > c.featureLevel()
                ? levelRefusal.apply(plan.featureLevel())
                : null;
        if (heldBack != null) {
            request.reply().refused(heldBack);
            return;
        }
        if (request.dryRun()) {
            Configuration planned = new Configuration(
                    plan.group(), null, c.removed(), plan.lease(), plan.featureLevel());
            request.reply().done(outcome(planned, plan));
            return;
        }
        ChangeOutcome change =
                raft.changeMembership(plan.group(), plan.lease(), plan.featureLevel());
        if (change == ChangeOutcome.STARTED) {
            started = new Started(request, plan, raft.term());
            events.accept(new Event.Requested(
                    raft.term(),
                    request.reply().caller(),
                    Event.Requested.Action.CHANGE_MEMBERS,
                    raft.configurationIndex(),
                    null));
        } else {
            request.reply().refused(refusal(change));
        }
    }

    private Refusal refusal(ChangeOutcome change) {
        return switch (change) {
            case NOT_LEADER, HANDING_OVER -> notLeader.get();
            case NO_OWN_COMMIT ->
                new Refusal(Reason.BUSY, "the leader has not committed an entry of its term yet");
            case IN_PROGRESS ->
                new Refusal(
                        Reason.BUSY,
                        "another membership change is in progress",
                        Step.of("try again"));
            case LEARNER_LACKS_CONFIGURATION ->
                new Refusal(
                        Reason.BUSY,
                        "the learner has not yet received the configuration that"
                                + " makes it a member");
            case STARTED ->
                throw new IllegalArgumentException("a started change cannot be refused");
        };
    }

    /**
     * Replies to the client if the proposed change has been committed or this node has lost
     * leadership.
     */
    void settle() {
        Started s = started;
        if (s == null) {
            return;
        }
        Next plan = s.plan;
        if (isDone(plan)) {
            started = null;
            s.request.reply().done(outcome(raft.configuration(), plan));
        } else if (!raft.self().equals(raft.leader()) || raft.term() != s.term) {
            started = null;
            s.request
                    .reply()
                    .refused(new Refusal(
                            Reason.UNKNOWN,
                            "leadership was lost after the membership change started"));
        }
    }

    private boolean isDone(Next plan) {
        Configuration c = raft.configuration();
        return !c.isJoint()
                && raft.configurationIndex() <= raft.commit()
                && c.current().equals(plan.group())
                && c.featureLevel() >= plan.featureLevel()
                && Objects.equals(c.lease(), plan.lease());
    }

    private MembershipOutcome outcome(Configuration c, Next plan) {
        return new MembershipOutcome(
                false, raft.configurationIndex(), c, plan.before(), plan.after(), plan.checks());
    }
}
