package io.raftctl.members.restart;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.CatchUpWatch;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.WaitCondition;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.RestartNotice;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Carries out a {@link RestartPlan}, and stops at the first failure. */
final class RollingRestart {
    /** How long an obstacle may last, such as an election, before the run stops. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    /**
     * The times of a run.
     *
     * @param command how long the operator's command may take
     * @param node how long a node may then take to come back, and to catch up
     * @param pause how long the restarted nodes must keep running before the next one is touched
     */
    record Timing(Duration command, Duration node, Duration pause) {}

    private final Globals globals;
    private final ClusterProbe probe;
    private final CommandTemplate command;
    private final Timing timing;

    /** When each node that must keep running was last seen, by its disk id. */
    private final Map<String, Long> seenMs = new HashMap<>();

    /** The wall clock at nanoTime 0, so that a step of the clock cannot fake a restart. */
    private final long originMs;

    private @Nullable ClusterView latest;
    private @Nullable String leader;
    private int leaderChanges;
    private boolean changed;

    RollingRestart(Globals globals, ClusterProbe probe, CommandTemplate command, Timing timing) {
        this.globals = globals;
        this.probe = probe;
        this.command = command;
        this.timing = timing;
        originMs = globals.machine().currentTimeMillis() - globals.machine().nanoTime() / 1_000_000;
    }

    long nowMs() {
        return originMs + globals.machine().nanoTime() / 1_000_000;
    }

    ClusterPoll poll() {
        long askedMs = nowMs();
        latest = probe.view(Inquiry.STATUS.evenIfUnanswered());
        if (latest.leader() != null) {
            leaderChanges += leader == null || leader.equals(latest.leader()) ? 0 : 1;
            leader = latest.leader();
        }
        return new ClusterPoll(latest, askedMs);
    }

    ClusterView latest() {
        return requireNonNull(latest);
    }

    int leaderChanges() {
        return leaderChanges;
    }

    /** Returns whether a command has run or leadership was handed over. */
    boolean hasChanged() {
        return changed;
    }

    /** Restarts the plan's members. {@code lock} is null if the operator does without it. */
    void run(RestartPlan plan, @Nullable RestartLock lock, Consumer<RestartedNode> report) {
        for (NodeView node : plan.earlier(latest())) {
            awaitCaughtUp(node);
        }
        Duration patience = timing.node.compareTo(PATIENCE) < 0 ? timing.node : PATIENCE;
        pause(plan, patience);
        String formerLeader = null;
        while (true) {

            ClusterView view = await(patience, poll -> plan.obstacle(poll.view()));
            List<NodeView> order = plan.order(view);
            if (order.isEmpty()) {
                return;
            }
            NodeView node = order.getFirst();
            if (node.equals(view.leaderNode())) {
                transferLeadership(node, lock, patience);
                formerLeader = node.name();
            } else {
                RestartedNode restarted = restart(
                        node, node.name().equals(formerLeader) ? view.leader() : null, lock);
                plan.done(node);
                report.accept(restarted);
                pause(plan, patience);
            }
        }
    }

    /** Watches the nodes that have been restarted, if another one is to follow. */
    private void pause(RestartPlan plan, Duration patience) {
        List<NodeView> restarted = plan.earlier(latest());
        if (timing.pause.isZero() || restarted.isEmpty() || plan.order(latest()).isEmpty()) {
            return;
        }
        restarted.forEach(node -> seenMs.putIfAbsent(requireNonNull(node.diskId()), nowMs()));
        globals.say("Pausing for " + Phrases.duration(timing.pause.toMillis()));
        Deadline end = globals.deadline(timing.pause);
        while (!end.isOver()) {
            globals.pause(end.left(Duration.ZERO, WATCH_INTERVAL));
            await(patience, poll -> plan.obstacle(poll.view()));
        }
        plan.earlier(latest()).forEach(this::awaitCaughtUp);
    }

    /** A supervisor may bring a crashed node back so fast that only its uptime shows the crash. */
    private void checkSameProcesses(ClusterPoll poll) {
        for (NodeView node : poll.view().members()) {
            Long seen = seenMs.get(node.diskId());
            if (seen != null && node.isReachable()) {
                if (poll.hasStartedAfter(node, seen)) {
                    throw new Failure(
                                    ErrorCode.REFUSED,
                                    node.name() + " restarted unexpectedly, so it may have crashed")
                            .withNext("check raftd's log messages on " + node.name()
                                    + " before you continue");
                }
                seenMs.put(node.diskId(), nowMs());
            }
        }
    }

    private void transferLeadership(NodeView node, @Nullable RestartLock lock, Duration patience) {
        if (lock != null) {
            lock.confirm();
        }
        await(patience, poll -> {
            if (poll.view().leaderNode() == null) {
                return "there is no leader";
            }
            if (!node.name().equals(poll.view().leader())) {
                return null;
            }
            Outcome outcome = probe.client().transfer("");
            if (outcome.code() == ErrorCode.DENIED) {
                throw Failure.of(outcome);
            }
            changed |= outcome.ok() || outcome.code() == ErrorCode.UNKNOWN_OUTCOME;
            return node.name() + " has not transferred leadership"
                    + (outcome.ok() ? "" : ": " + outcome.message());
        });
    }

    private RestartedNode restart(
            NodeView node, @Nullable String successor, @Nullable RestartLock lock) {
        announce(node);
        if (lock != null) {
            lock.confirm();
        }
        long beginMs = nowMs();
        execute(node, lock);
        await(timing.node, poll -> {
            NodeView now = current(poll.view(), node);
            if (now == null || !now.isReachable()) {
                return node.name() + " has not come back";
            }
            return poll.hasStartedAfter(now, beginMs)
                    ? null
                    : node.name() + " has not restarted: the same process is still running";
        });
        NodeView after = awaitCaughtUp(node);
        return new RestartedNode(
                node.name(),
                successor != null ? "leader" : role(node),
                successor,
                nowMs() - beginMs,
                node.status() == null ? null : node.status().getVersion(),
                requireNonNull(after.status()).getVersion());
    }

    /** Returns the role of a member that does not lead. */
    static String role(NodeView node) {
        return !node.isReachable() ? "down" : node.isVoter() ? "follower" : "learner";
    }

    /** Has the caller's role checked and the restart audited. */
    private void announce(NodeView node) {
        Request notice = Request.newBuilder()
                .setRestartNotice(RestartNotice.newBuilder().setNode(node.name()))
                .build();
        Failure.check(probe.client().call(notice, ByteString.EMPTY));
    }

    private void execute(NodeView node, @Nullable RestartLock lock) {
        NodeCommand running = new NodeCommand(globals, node.name(), command.of(node));
        changed = true;
        if (lock != null) {
            lock.running(running.process());
        }
        running.await(timing.command);
    }

    private NodeView awaitCaughtUp(NodeView node) {
        Predicate<ClusterView> caughtUp = WaitCondition.caughtUp(requireNonNull(node.diskId()));
        ClusterView view = await(timing.node, poll -> {
            // The leader may still remember the old process, so the node must know the leader too.
            NodeView now = current(poll.view(), node);
            boolean follows = now != null
                    && now.status() != null
                    && now.status().getLeader().equals(poll.view().leader());
            return follows && caughtUp.test(poll.view())
                    ? null
                    : node.name() + " has not caught up";
        });
        return requireNonNull(current(view, node));
    }

    private static @Nullable NodeView current(ClusterView view, NodeView node) {
        return view.member(requireNonNull(node.diskId()));
    }

    /**
     * Polls until {@code obstacle} returns null, and returns that poll's view. Without
     * {@code --timeout}, the limit starts again while a member is catching up.
     */
    private ClusterView await(Duration limit, Function<ClusterPoll, @Nullable String> obstacle) {
        Job job = Job.awaiting(globals, limit);
        CatchUpWatch members = new CatchUpWatch(globals);
        while (true) {
            boolean over = job.isOver();
            boolean stalled = job.isStalled();
            ClusterPoll poll = poll();
            checkSameProcesses(poll);
            String problem = obstacle.apply(poll);
            if (problem == null) {
                return poll.view();
            }
            if (members.hasAdvanced(poll.view()) && !over) {
                job.advanced();
            } else if (over || stalled) {
                throw new Failure(
                        ErrorCode.REFUSED,
                        problem + " (waited " + Phrases.duration(limit.toMillis()) + ")");
            }
            globals.pause(POLL_INTERVAL);
        }
    }
}
