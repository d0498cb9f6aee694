package io.raftctl.cluster;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.diagnosis.MemberAdvice;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.TimedReply;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Barrier;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks every node of a cluster for its status and combines the answers into a {@link ClusterView}.
 *
 * <p>Methods that contact nodes throw a {@link Failure} if the thread is interrupted, or if the
 * nodes deny access.
 */
public final class ClusterProbe implements Closeable {
    /** The default limit on a voter's lag. */
    public static final long MAX_LAG = ClusterView.LAG_BY_TIME;

    private static final Duration ELECTION_POLL = Duration.ofMillis(100);

    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
    private static final Request BARRIER =
            Request.newBuilder().setBarrier(Barrier.getDefaultInstance()).build();

    private final ClusterClient client;
    private final Machine machine;
    private final StallWatch stalls = new StallWatch();

    public ClusterProbe(Globals globals, Duration timeout) {
        this(globals.machine(), globals.clients().create(timeout));
    }

    /** Uses the given client, and closes it when the probe is closed. */
    public ClusterProbe(ClusterClient client) {
        this(Machine.LOCAL, client);
    }

    public ClusterProbe(Machine machine, ClusterClient client) {
        this.machine = machine;
        this.client = client;
    }

    public ClusterClient client() {
        return client;
    }

    /** Returns the view of the cluster after a {@link SecondLook}. Fails if no node answers. */
    public ClusterView view(long maxLag, Duration timeout) {
        return answered(settled(timeout), maxLag);
    }

    /**
     * Works like {@link #view}, for a verb that needs the leader. While enough voters are up to
     * elect one, it waits for that, up to the timeout.
     */
    public ClusterView viewAfterElection(Duration timeout) {
        ClusterView view = view(MAX_LAG, timeout);
        Deadline deadline = Deadline.after(machine, timeout);
        while ((view.has(Reason.Code.NO_LEADER) || hasSilentLeader(view)) && !deadline.isOver()) {
            Deadline.after(machine, ELECTION_POLL).sleep();
            view = view(MAX_LAG, timeout);
        }
        return view;
    }

    /** Returns whether the followers still name a leader that may be dead or hung. */
    public static boolean hasSilentLeader(ClusterView view) {
        String name = view.leader();
        NodeView leader = name == null ? null : view.member(name);
        return leader != null && !leader.isReachable() && leader.witness() == null;
    }

    /** Works like {@link #view}, but returns a view even if no node answers. */
    public ClusterView trySettledView(Duration timeout) {
        return combine(settled(timeout));
    }

    private List<Sighting> settled(Duration timeout) {
        List<Sighting> first = CrowdedNodes.poll(machine, timeout, this::statuses, this::combine);
        return withStalls(new SecondLook(
                        machine,
                        first,
                        this::combine,
                        address -> client.ask(address, QUERY, timeout))
                .sightings());
    }

    private ClusterView combine(List<Sighting> sightings) {
        return ClusterView.of(client.cluster(), sightings, MAX_LAG);
    }

    /**
     * Adds the stalls that an old leader does not report. Call this on one thread, for each poll.
     */
    public List<Sighting> withStalls(List<Sighting> poll) {
        boolean oldLeader = poll.stream()
                .map(Sighting::status)
                .anyMatch(status -> status != null
                        && status.getPeersCount() > 0
                        && status.getPeers(0).getPace().getLimitMs() == 0);
        return oldLeader ? stalls.observe(poll, combine(poll), machine.nanoTime()) : poll;
    }

    /** Combines the result of {@link #statuses} into a view. Fails if no node has answered. */
    public ClusterView answered(List<Sighting> sightings, long maxLag) {
        ClusterView view = ClusterView.of(client.cluster(), sightings, maxLag);
        if (!view.isAnswered()) {
            throw noAnswer(view, ErrorCode.UNREACHABLE);
        }
        return view;
    }

    /** Returns the failure for a view in which no node answered. */
    public Failure noAnswer(ClusterView view, ErrorCode code) {
        List<Failure.Endpoint> endpoints = view.nodes().stream()
                .map(n -> new Failure.Endpoint(n.address(), n.advice().problem()))
                .toList();
        if (view.nodes().stream().anyMatch(NodeView::isBusy)) {
            return new Failure(code, "raftd runs, but is too busy to answer", endpoints)
                    .withNext(new MemberAdvice(view).whenOnlyBusyNodesAnswer());
        }
        for (NodeView node : view.nodes()) {
            // A node that refuses its clients knows best what to do.
            Advice refusal = node.advice();
            if (!refusal.steps().isEmpty()) {
                return new Failure(code, "no node accepts the connection", endpoints)
                        .withNext(refusal.steps());
            }
        }
        Failure failure = new Failure(
                        code,
                        "no node answers from here; the cluster may still serve others",
                        endpoints)
                .then(GeneralSteps.CHECK_ENDPOINTS);
        return failure.isRefusedByAll()
                ? failure.withMessage("no node answers; raftd is not running at these addresses")
                : failure;
    }

    /** Returns the view from a single poll, even if no node answers. */
    public ClusterView tryView(long maxLag, Duration timeout) {
        List<Sighting> sightings = statuses(timeout);
        return ClusterView.of(client.cluster(), sightings, maxLag);
    }

    /** Asks every node for its status, and returns each node's answer or error. */
    public List<Sighting> statuses(Duration timeout) {
        return withStalls(statuses(timeout, early -> {}));
    }

    /**
     * Also passes each answer to {@code early} as it arrives, and adds no stalls. Several threads
     * may call this at once.
     */
    public List<Sighting> statuses(Duration timeout, Consumer<Sighting> early) {
        long startMs = machine.currentTimeMillis();
        long start = machine.nanoTime();
        Function<TimedReply, Sighting> sighted = timed -> {
            // To estimate a node's clock offset, assume that the node read its clock halfway
            // between our request and its answer.
            long middle = timed.sentAt() + (timed.answeredAt() - timed.sentAt()) / 2;
            long middleMs = startMs + (middle - start) / 1_000_000;
            return sighting(timed.reply().endpoint().toString(), timed.reply().outcome(), middleMs)
                    .with(timed.contact());
        };
        List<TimedReply> replies =
                client.askAllTimed(QUERY, timeout, timed -> early.accept(sighted.apply(timed)));
        Failure.checkAdmitted(replies.stream().map(TimedReply::reply).toList());
        Failure.checkInterrupted();
        return replies.stream().map(sighted).toList();
    }

    /**
     * Tries a linearizable read, and adds any failure to the view. Skips the read if the cluster is
     * already known to be unavailable, or its leader to be busy.
     */
    public ClusterView checkService(ClusterView view, long maxLag, Duration timeout) {
        if (view.health() == Health.UNAVAILABLE || view.isLeaderBusy()) {
            return view;
        }
        Outcome outcome = read(timeout);
        if (outcome.code() == ErrorCode.BUSY) {
            // The leader may have begun a large entry since the poll.
            ClusterView later = tryView(maxLag, timeout);
            return busy(later.isLeaderBusy() ? later : view, outcome.message());
        }
        return outcome.ok() ? view : unserved(view, outcome.message());
    }

    /** Sends a read barrier, which is a linearizable read that returns no data. */
    public Outcome read(Duration timeout) {
        Outcome outcome = client.call(BARRIER, ByteString.EMPTY, timeout);
        Failure.checkInterrupted();
        // Followers may have answered because they did not know yet that authentication is on.
        if (outcome.response().getRejection().getCause() == Rejection.Cause.NO_LOGIN) {
            throw Failure.of(outcome);
        }
        return outcome;
    }

    /** Returns the view with one more problem: linearizable reads fail because of {@code cause}. */
    public static ClusterView unserved(ClusterView view, String cause) {
        return withFailedRead(view, Reason.Code.NOT_SERVING, "linearizable reads fail: " + cause);
    }

    /** Returns the view with one more problem: the leader has answered a read with BUSY. */
    public static ClusterView busy(ClusterView view, String cause) {
        return withFailedRead(view, Reason.Code.BUSY, view.leader() + " is busy: " + cause);
    }

    /** A leader that is busy with an entry has explained the failure already. */
    private static ClusterView withFailedRead(ClusterView view, Reason.Code code, String message) {
        return view.isLeaderBusy() ? view : view.with(new Reason(code, view.leader(), message));
    }

    /** Returns the status of one node. Fails if the node does not answer. */
    public Sighting ask(String node) {
        long before = machine.currentTimeMillis();
        Outcome outcome = Failure.check(client.ask(node, QUERY));
        return sighting(node, outcome, before + (machine.currentTimeMillis() - before) / 2);
    }

    private static Sighting sighting(String address, Outcome outcome, long ourTimeMs) {
        if (!outcome.ok()) {
            return Sighting.of(address, outcome.advice());
        }
        Status status = outcome.response().getStatus();
        return Sighting.answered(address, status, status.getWallTimeMs() - ourTimeMs);
    }

    @Override
    public void close() {
        client.close();
    }
}
