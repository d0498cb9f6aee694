package io.raftctl.cluster;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.cluster.diagnosis.MemberAdvice;
import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.TimedReply;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks every node of a cluster for its status and combines the answers into a {@link ClusterView}.
 *
 * <p>Verbs call {@link #view}. The raw answers, from {@link #statuses}, are for those that record
 * them or choose the cluster themselves.
 *
 * <p>Methods that contact nodes throw a {@link Failure} if the thread is interrupted, or if the
 * nodes deny access.
 */
public final class ClusterProbe implements Closeable {
    private static final Duration ELECTION_POLL = Duration.ofMillis(100);

    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final ClusterClient client;
    private final Machine machine;
    private final Duration timeout;
    private final long maxLag;

    /** Creates a probe with the user's timeout for a request. */
    public ClusterProbe(Globals globals) {
        this(globals, globals.timeout(Globals.REQUEST_TIMEOUT));
    }

    public ClusterProbe(Globals globals, Duration timeout) {
        this(globals, timeout, ClusterView.LAG_BY_TIME);
    }

    /** {@code maxLag} is the number of entries by which a healthy voter may lag. */
    public ClusterProbe(Globals globals, Duration timeout, long maxLag) {
        this(globals.machine(), globals.clients().create(timeout), timeout, maxLag);
    }

    /** Uses the given client, and closes it when the probe is closed. */
    public ClusterProbe(Machine machine, ClusterClient client, Duration timeout) {
        this(machine, client, timeout, ClusterView.LAG_BY_TIME);
    }

    private ClusterProbe(Machine machine, ClusterClient client, Duration timeout, long maxLag) {
        this.machine = machine;
        this.client = client;
        this.timeout = timeout;
        this.maxLag = maxLag;
    }

    /** Creates a probe for a view that stays open, and so may outlast members or the cluster. */
    public static ClusterProbe following(Globals globals, Duration timeout) {
        return new ClusterProbe(globals.machine(), globals.clients().following(timeout), timeout);
    }

    /** Works like {@link #following}, and sends the user's next commands to the cluster shown. */
    public static ClusterProbe steering(Globals globals, Duration timeout) {
        return new ClusterProbe(globals.machine(), globals.clients().steering(timeout), timeout);
    }

    public ClusterClient client() {
        return client;
    }

    public ClusterView view(Inquiry inquiry) {
        Duration limit = Objects.requireNonNullElse(inquiry.timeout(), timeout);
        ClusterView view = poll(inquiry, limit);
        return switch (inquiry.topic()) {
            case STATUS -> view;
            case HEALTH -> TrialRead.after(view, this, limit);
            case LEADER -> {
                Deadline deadline = Deadline.after(machine, limit);
                while ((view.availability() == Availability.NO_LEADER || hasSilentLeader(view))
                        && !deadline.isOver()) {
                    Deadline.after(machine, ELECTION_POLL).sleep();
                    view = poll(inquiry, limit);
                }
                yield view;
            }
        };
    }

    private ClusterView poll(Inquiry inquiry, Duration limit) {
        List<ProbeResult> probeResults = inquiry.rechecks() ? rechecked(limit) : statuses(limit);
        return inquiry.needsAnswer()
                ? answered(probeResults)
                : ClusterView.of(client.cluster(), probeResults, maxLag);
    }

    /** Returns whether the followers still name a leader that may be dead or hung. */
    public static boolean hasSilentLeader(ClusterView view) {
        String name = view.leader();
        NodeView leader = name == null ? null : view.member(name);
        return leader != null && !leader.isReachable() && leader.witness() == null;
    }

    private List<ProbeResult> rechecked(Duration limit) {
        List<ProbeResult> first = CrowdedNodes.poll(machine, limit, this::statuses, this::combine);
        return new StatusRecheck(
                        machine, first, this::combine, address -> client.ask(address, QUERY, limit))
                .probeResults();
    }

    /** Returns a view in which to look for doubtful answers. The limit on the lag plays no part. */
    private ClusterView combine(List<ProbeResult> probeResults) {
        return ClusterView.of(client.cluster(), probeResults, ClusterView.LAG_BY_TIME);
    }

    /** Combines the result of {@link #statuses} into a view. Fails if no node has answered. */
    public ClusterView answered(List<ProbeResult> probeResults) {
        ClusterView view = ClusterView.of(client.cluster(), probeResults, maxLag);
        if (!view.isAnswered()) {
            throw noAnswer(view, ErrorCode.UNREACHABLE);
        }
        return view;
    }

    /** Returns the failure for a view in which no node answered. */
    public static Failure noAnswer(ClusterView view, ErrorCode code) {
        List<Failure.Endpoint> endpoints = view.nodes().stream()
                .map(n -> new Failure.Endpoint(n.address(), n.advice().problem()))
                .toList();
        if (view.nodes().stream().anyMatch(NodeView::isBusy)) {
            return new Failure(code, "raftd is running, but is too busy to answer", endpoints)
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
                        "no node answers from here; the cluster may still be serving other clients",
                        endpoints)
                .then(GeneralSteps.CHECK_ENDPOINTS);
        return failure.isRefusedByAll()
                ? failure.withMessage("no node answers; raftd is not running at these addresses")
                : failure;
    }

    /** Asks every node for its status, and returns each node's answer or error. */
    public List<ProbeResult> statuses(Duration limit) {
        return statuses(limit, early -> {});
    }

    /**
     * Also passes each answer to {@code early} as it arrives. Several threads may call this at
     * once.
     */
    public List<ProbeResult> statuses(Duration limit, Consumer<ProbeResult> early) {
        long startMs = machine.currentTimeMillis();
        long start = machine.nanoTime();
        Function<TimedReply, ProbeResult> sighted = timed -> probeResult(
                        timed.reply().endpoint().toString(),
                        timed.reply().outcome(),
                        startMs + (timed.sentAt() - start) / 1_000_000,
                        (timed.answeredAt() - timed.sentAt()) / 1_000_000)
                .with(timed.contact());
        List<TimedReply> replies =
                client.askAllTimed(QUERY, limit, timed -> early.accept(sighted.apply(timed)));
        Failure.checkAdmitted(replies.stream().map(TimedReply::reply).toList());
        Failure.checkInterrupted();
        return replies.stream().map(sighted).toList();
    }

    /** Returns the status of one node. Fails if the node does not answer. */
    public ProbeResult ask(String node) {
        long before = machine.currentTimeMillis();
        Outcome outcome = Failure.check(client.ask(node, QUERY));
        return probeResult(node, outcome, before, machine.currentTimeMillis() - before);
    }

    /**
     * Returns a newer answer of the same node, or its failure. A node that has failed before is not
     * asked, so that one which hangs is awaited only once.
     */
    public ProbeResult askAgain(ProbeResult old) {
        if (old.status() == null) {
            return old;
        }
        long before = machine.currentTimeMillis();
        Outcome outcome = client.ask(old.address(), QUERY);
        Failure.checkInterrupted();
        ProbeResult now =
                probeResult(old.address(), outcome, before, machine.currentTimeMillis() - before);
        return outcome.ok() ? now.with(old.contact()) : now;
    }

    private static ProbeResult probeResult(
            String address, Outcome outcome, long sentMs, long roundTripMs) {
        if (!outcome.ok()) {
            return ProbeResult.of(address, outcome.advice());
        }
        Status status = outcome.response().getStatus();
        return ProbeResult.answered(
                address, status, ClockOffset.measured(sentMs, roundTripMs, status.getWallTimeMs()));
    }

    @Override
    public void close() {
        client.close();
    }
}
