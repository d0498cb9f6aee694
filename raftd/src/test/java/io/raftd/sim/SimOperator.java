package io.raftd.sim;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.MembershipChange.AddLearner;
import io.raftd.node.port.MembershipChange.Demote;
import io.raftd.node.port.MembershipChange.Name;
import io.raftd.node.port.MembershipChange.Promote;
import io.raftd.node.port.MembershipChange.Remove;
import io.raftd.node.port.MembershipChange.Replace;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator who removes or demotes nodes and later makes them voters again. It repeats
 * each request to the current leader until the request succeeds. A removed node rejoins as a new
 * replica with an empty disk.
 */
final class SimOperator {
    private final Simulator world;
    private final SeededRandom random;
    private final List<Task> tasks = new ArrayList<>();

    SimOperator(Simulator world, SeededRandom random) {
        this.world = world;
        this.random = random;
    }

    /** Returns whether no task is in progress. */
    boolean isIdle() {
        return tasks.isEmpty();
    }

    /**
     * Removes a node until {@link #bringBack} is called. Returns false if the operator is already
     * working on the node.
     */
    boolean remove(SimNode node) {
        return begin(new Task(node, Phase.REMOVE));
    }

    /**
     * Demotes a voter until {@link #bringBack} is called. Returns false if the operator is already
     * working on the node.
     */
    boolean demote(SimNode node) {
        return begin(new Task(node, Phase.DEMOTE));
    }

    /**
     * Prepares to replace the replica that was lost when the node's disk was wiped.
     * {@link #bringBack} starts the replacement.
     */
    boolean replace(SimNode node) {
        return begin(new Task(node, Phase.OUT));
    }

    private boolean begin(Task task) {
        if (tasks.stream().anyMatch(t -> t.node == task.node)) {
            return false;
        }
        tasks.add(task);
        task.later();
        return true;
    }

    /** Starts making the node a voter again. */
    void bringBack(SimNode node) {
        for (Task task : tasks) {
            task.back |= task.node == node;
        }
    }

    /** The phases of a task. */
    private enum Phase {
        REMOVE,
        DEMOTE,
        /** The node stays removed or demoted until {@link SimOperator#bringBack} is called. */
        OUT,
        BACK
    }

    private final class Task {
        private final SimNode node;
        private Phase phase;
        private boolean back;
        private @Nullable CapturedReply<MembershipOutcome> asked;
        private int pollsLeft;

        Task(SimNode node, Phase phase) {
            this.node = node;
            this.phase = phase;
        }

        void later() {
            long pause = world.settings().electionTimeout() / 4;
            world.events().after(pause + random.exponential(pause), this::step);
        }

        private void step() {
            if (asked != null && !asked.isAnswered() && --pollsLeft > 0) {
                later();
                return;
            }
            SimNode leader = world.leader();
            NodeStatus status = leader == null ? null : leader.status();
            Configuration c = status == null ? null : status.membership().configuration();
            boolean done = false;
            if (leader != null && c != null) {
                MembershipOutcome outcome = asked == null ? null : asked.value();
                asked = null;
                done = advance(outcome, leader, c);
            }
            if (done) {
                tasks.remove(this);
            } else {
                later();
            }
        }

        /** Takes the next step. Returns true if the task is finished. */
        private boolean advance(
                @Nullable MembershipOutcome outcome, SimNode leader, Configuration c) {
            switch (phase) {
                case REMOVE, DEMOTE -> leave(outcome, leader);
                case OUT -> {
                    if (back) {
                        phase = Phase.BACK;
                    }
                }
                case BACK -> {
                    return comeBack(leader, c);
                }
            }
            return false;
        }

        /** Requests the removal or demotion. A disk is wiped only after a confirmed removal. */
        private void leave(@Nullable MembershipOutcome outcome, SimNode leader) {
            boolean removes = phase == Phase.REMOVE;
            if (outcome != null) {
                phase = Phase.OUT;
                if (removes) {
                    node.loseDisk();
                }
            } else if (back && !removes) {
                phase = Phase.BACK;
            } else {
                Name name = new Name(node.id(), null);
                ask(leader, removes ? new Remove(name) : new Demote(name));
            }
        }

        private boolean comeBack(SimNode leader, Configuration c) {
            NodeStatus own = node.status();
            if (own == null) {
                return false;
            }
            ReplicaId self = own.self();
            ReplicaId before = lost(c.current().voters(), self);
            if (c.isLastingVoter(self)) {
                if (!knowsAllCommitted(leader)) {
                    return false;
                }
                node.rejoined();
                return !c.isJoint();
            }
            // The old replica is a learner if its promotion was truncated from the log.
            ReplicaId learner = lost(c.current().learners(), self);
            Name name = new Name(self.node(), self.disk());
            if (learner != null) {
                ask(leader, new Remove(new Name(learner.node(), learner.disk())));
            } else if (c.member(self) == null) {
                Member member = new Member(self, own.address());
                ask(leader, new AddLearner(member, before != null, 0, false));
            } else if (before != null) {
                ask(leader, new Replace(new Name(before.node(), before.disk()), name));
            } else {
                ask(leader, new Promote(name));
            }
            return false;
        }

        /** Returns false for a stale leader, whose configuration may be outdated. */
        private boolean knowsAllCommitted(SimNode leader) {
            NodeStatus status = leader.status();
            return status != null
                    && status.log().commitIndex() == world.invariants().committedIndex();
        }

        /** Returns the member with this node's id but an earlier disk, or null. */
        private static @Nullable ReplicaId lost(Collection<Member> members, ReplicaId self) {
            return members.stream()
                    .map(Member::replica)
                    .filter(r -> r.node().equals(self.node()) && !r.equals(self))
                    .findFirst()
                    .orElse(null);
        }

        private void ask(SimNode leader, MembershipChange change) {
            CapturedReply<MembershipOutcome> reply = new CapturedReply<>();
            if (leader.offer(new Input.ChangeMembers(change, null, false, false, reply))) {
                world.timeline().add("", "operator: " + change);
                asked = reply;
                pollsLeft = 20;
            }
        }
    }
}
