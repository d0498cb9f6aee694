package io.raftctl.dashboard.model;

import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.timeline.ElectionHistory;
import io.raftctl.cluster.timeline.HealedSplit;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.Leadership;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.keys.lock.LockSurvey;
import io.raftd.names.EventType;
import io.raftd.protocol.wire.SnapshotInfo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the dashboard knows about a cluster: the latest poll and a bounded history. The
 * state is immutable. Times are in ms since the epoch.
 *
 * @param nowMs the current time
 * @param polledMs the time of the latest poll, or null before the first poll
 * @param answeredMs the last time that any node answered, or the time of the first poll if no node
 *     has answered yet
 * @param polled the cluster view from the latest poll, with its past, or null before the first poll
 * @param answered the cluster view from the last poll that got an answer, or null if no node has
 *     answered yet
 * @param clusterId the last cluster that a poll has found, or null
 * @param nodes the nodes, sorted by id
 * @param events the latest events that the nodes reported, oldest first: up to {@link #EVENTS} that
 *     explain elections, as many others, and those that hold copies
 * @param history the elections and outages in {@code events}
 * @param samples the last {@link #SAMPLES} performance samples and about one a second of the hour
 *     before, oldest first
 * @param logs each node's last log entries, by node id
 * @param logDenial why the user may not read the logs, or null
 * @param observations what the dashboard itself has seen
 * @param snapshots see {@link Poll#snapshots}
 */
public record DashboardState(
        long nowMs,

        @Nullable Long polledMs,
        long answeredMs,
        @Nullable ClusterView polled,
        @Nullable ClusterView answered,
        @Nullable UUID clusterId,
        List<NodeState> nodes,
        List<NodeEvent> events,
        ElectionHistory history,
        List<PerformanceSample> samples,
        Map<String, FetchedLog> logs,
        @Nullable String logDenial,
        Observations observations,
        LockSurvey locks,
        Activities activities,
        Map<String, SnapshotInfo> snapshots) {
    private static final long HOUR_MS = 3_600_000;
    private static final long THINNED_MS = 900;
    private static final int SHORT_DISK_ID_LENGTH = 8;
    public static final int EVENTS = 2000;

    /** Several nodes have a copy of each event. */
    private static final int COPIES = 4 * EVENTS;

    public static final int SAMPLES = 700;

    /** The frequent events that neither begin nor end an interval of the history. */
    private static final Set<EventType> ROUTINE =
            Set.of(EventType.ACCESS, EventType.SLOW_WRITE, EventType.SNAPSHOT_TAKEN);

    public static final DashboardState EMPTY = new DashboardState(
            0,
            null,
            0,
            null,
            null,
            null,
            List.of(),
            List.of(),
            ElectionHistory.read(List.of()),
            List.of(),
            Map.of(),
            null,
            Observations.NONE,
            LockSurvey.NONE,
            Activities.NONE,
            Map.of());

    public DashboardState {
        nodes = List.copyOf(nodes);
        events = List.copyOf(events);
        samples = List.copyOf(samples);
        logs = Map.copyOf(logs);
    }

    public List<LeaderChange> changes() {
        return history.changes();
    }

    public List<Outage> downtimes() {
        return history.outages();
    }

    /** Returns the splits that have healed within the last {@code ms}, oldest first. */
    public List<HealedSplit> healedWithin(long ms) {
        return history.healedSplits().stream()
                .filter(split -> nowMs
                                - localMs(
                                        split.rejoined().node(),
                                        split.rejoined().timeMs())
                        <= ms)
                .toList();
    }

    /** Converts a time from a node's clock to that of this machine. */
    long localMs(String clock, long timeMs) {
        for (NodeState node : nodes) {
            if (node.aheadMs() != 0 && node.name().equals(clock)) {
                return timeMs - node.aheadMs();
            }
        }
        return timeMs;
    }

    /**
     * Returns the name by which a command can refer to a member, or null if none has this id. If
     * two members share the id, the name ends with the start of the disk id that {@code key} has.
     */
    public @Nullable String memberName(String id, String key) {
        List<NodeState> named = nodes.stream()
                .filter(node -> node.view().membership() != NodeView.Membership.NONE
                        && id.equals(node.view().id()))
                .toList();
        for (NodeState node : named) {
            String disk = node.view().diskId();
            boolean meant = named.size() > 1 && node.key().equals(key);
            if (meant && disk != null && disk.length() >= SHORT_DISK_ID_LENGTH) {
                return node.name() + "/" + disk.substring(0, SHORT_DISK_ID_LENGTH);
            }
        }
        return named.isEmpty() ? null : id;
    }

    /** Returns the present time by the leader's clock, which stamps the log entries. */
    public long logNowMs() {
        return nowMs + leaderAheadMs();
    }

    /** Returns the place in the log that belongs to a time on a node's clock. */
    public LogPlace placeOf(String clock, long timeMs) {
        return new LogPlace.Time(localMs(clock, timeMs) + leaderAheadMs());
    }

    private long leaderAheadMs() {
        String leader = answered == null ? null : answered.leader();
        return leader == null ? 0 : -localMs(leader, 0);
    }

    /** Returns this state with the clock set to {@code timeMs}. */
    public DashboardState at(long timeMs) {
        return new DashboardState(
                timeMs,
                polledMs,
                answeredMs,
                polled,
                answered,
                clusterId,
                nodes,
                events,
                history,
                samples,
                logs,
                logDenial,
                observations,
                locks,
                activities,
                snapshots);
    }

    /** Returns whether the poll has found another cluster, as it does after a recovery. */
    public boolean isReplacedIn(Poll poll) {
        UUID found = poll.cluster().clusterId();
        return clusterId != null && found != null && !found.equals(clusterId);
    }

    /** Returns the state after a new poll. Nothing is kept of a cluster that has been replaced. */
    public DashboardState with(Poll poll) {
        if (isReplacedIn(poll)) {
            return EMPTY.with(poll);
        }
        ClusterView cluster = poll.cluster();
        List<NodeState> next = NodeState.next(nodes, cluster.nodes(), poll.timeMs()).stream()
                .map(node -> poll.isLate(node.view())
                        ? node.late(poll.lateMs().getOrDefault(node.view().address(), 0L))
                        : node)
                .toList();
        boolean hasNews = poll.events().stream().anyMatch(e -> !ROUTINE.contains(e.kind()));
        boolean anyAnswer = cluster.isAnswered();
        List<NodeEvent> all = eventsWith(poll.events());
        return new DashboardState(
                poll.timeMs(),
                poll.timeMs(),
                polled == null
                        ? poll.timeMs()
                        : next.stream()
                                .filter(NodeState::isLive)
                                .flatMap(node -> Stream.ofNullable(node.seenMs()))
                                .max(Long::compare)
                                .orElse(answeredMs),
                withPast(poll, all),
                anyAnswer ? cluster : answered,
                cluster.clusterId() == null ? clusterId : cluster.clusterId(),
                next,
                all,
                hasNews ? ElectionHistory.read(all) : history,
                samplesWith(PerformanceSample.of(poll, samples)),
                logs(poll),
                poll.logDenial(),
                observations.with(poll, nodes, next),
                locks.updated(poll.locks()),
                activities.with(poll, next),
                poll.snapshots());
    }

    /**
     * Returns the poll's view with the journals and the earlier polls, as {@code doctor} has it.
     */
    private ClusterView withPast(Poll poll, List<NodeEvent> all) {
        ClusterView view = poll.cluster()
                .withJournals(new CollectedEvents(ofPresentJournals(all), List.of(), poll.flaws()));
        // A node whose status is old would seem to have made no progress.
        if (polled == null || polledMs == null || view.nodes().stream().anyMatch(poll::isLate)) {
            return view;
        }
        return view.after(polled, Math.max(0, poll.timeMs() - polledMs));
    }

    /** Leaves out the events from before a node got a new disk, and so a new journal. */
    private static List<NodeEvent> ofPresentJournals(List<NodeEvent> events) {
        Map<String, List<NodeEvent>> journals = new TreeMap<>();
        for (NodeEvent event : events) {
            List<NodeEvent> journal =
                    journals.computeIfAbsent(event.node(), _ -> new ArrayList<>());
            if (event.seq() == 1) {
                journal.clear();
            }
            journal.add(event);
        }
        return journals.values().stream().flatMap(List::stream).toList();
    }

    private List<PerformanceSample> samplesWith(PerformanceSample newest) {
        List<PerformanceSample> all = new ArrayList<>(samples);
        all.add(newest);
        int leaving = all.size() - SAMPLES - 1;
        if (leaving > 0 && all.get(leaving).timeMs() - all.get(leaving - 1).timeMs() < THINNED_MS) {
            all.remove(leaving);
        } else if (leaving >= 0 && newest.timeMs() - all.getFirst().timeMs() > HOUR_MS) {
            all.remove(0);
        }
        return all;
    }

    /**
     * Returns the samples from a time on, including what the nodes have kept from before the first
     * poll.
     */
    public List<PerformanceSample> samplesSince(long timeMs) {
        return Stream.concat(activities.earlier().stream(), samples.stream())
                .filter(sample -> sample.timeMs() >= timeMs)
                .toList();
    }

    /**
     * Returns when a downtime ended. If no journal says, it lasts only while the cluster is
     * unavailable.
     */
    public long endOf(Outage downtime) {
        if (downtime.end() != null) {
            return downtime.end().timeMs();
        }
        boolean lasts = polled != null
                && polled.isUnavailable()
                && downtime.equals(downtimes().getLast());
        return lasts ? nowMs : downtime.timeMs();
    }

    /** Elections have a limit of their own, so that other events cannot push them out. */
    private List<NodeEvent> eventsWith(List<NodeEvent> more) {
        if (more.isEmpty()) {
            return events;
        }
        Deque<NodeEvent> kept = new ArrayDeque<>();
        List<NodeEvent> all = last(events, more, Integer.MAX_VALUE);
        int elections = 0;
        int others = 0;
        int copies = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            NodeEvent e = all.get(i);
            copies += e.copies().size();
            boolean fits = e.copies().isEmpty()
                    ? (e.explainsElections() ? ++elections : ++others) <= EVENTS
                    : copies <= COPIES;
            if (fits) {
                kept.addFirst(e);
            }
        }
        return List.copyOf(kept);
    }

    /** Concatenates the two lists and keeps the last {@code max} elements. */
    static <T> List<T> last(List<T> before, List<T> more, int max) {
        if (more.isEmpty()) {
            return before;
        }
        List<T> all = new ArrayList<>(before);
        all.addAll(more);
        return all.subList(Math.max(0, all.size() - max), all.size());
    }

    /**
     * Updates each node's last log entries. The entries of an unreachable node are kept until that
     * node leaves the cluster.
     */
    private Map<String, FetchedLog> logs(Poll poll) {
        Map<String, FetchedLog> next = new LinkedHashMap<>(logs);
        poll.logs()
                .forEach((node, tail) -> next.put(node, new FetchedLog(node, tail, poll.timeMs())));
        if (poll.cluster().isAnswered()) {
            Set<String> names =
                    poll.cluster().nodes().stream().map(NodeView::name).collect(Collectors.toSet());
            next.keySet().retainAll(names);
        }
        return next;
    }

    /**
     * Returns true if a node's status is old, because a newer one is overdue but has not timed out.
     */
    public boolean isLate(NodeState node) {
        return node.isLive() && !Objects.equals(node.seenMs(), polledMs);
    }

    /** Returns true if no node answered the latest poll. */
    public boolean isSilent() {
        return polled != null && !polled.isAnswered();
    }

    /** Returns how long the whole cluster has been unreachable, or 0 if a node answers. */
    public long silentMs() {
        return isSilent() ? Math.max(0, nowMs - answeredMs) : 0;
    }

    /**
     * Returns the time since a node last answered the dashboard or the leader, or null if unknown.
     */
    public @Nullable Long silentMs(NodeState node) {
        Long heardMs = node.heardMs();
        return heardMs == null ? null : (Long) Math.max(0, nowMs - heardMs);
    }

    /** Returns the time since the cluster last had a leader, or null if that is unknown. */
    public @Nullable Long leaderlessMs() {
        Long endMs = leaderLostMs();
        return endMs == null ? null : (Long) Math.max(0, nowMs - endMs);
    }

    /**
     * Returns the history's date for the loss of the last leader, or else its last sign of life.
     */
    @Nullable
    Long leaderLostMs() {
        List<Leadership> all = history.leaderships();
        Leadership last = all.isEmpty() ? null : all.getLast();
        Long seenMs = observations.ledMs();
        if (last == null || last.toMs() == null || last.term() < observations.ledTerm()) {
            return seenMs;
        }
        long toMs = localMs(last.clock(), last.toMs());
        return last.dated() || seenMs == null ? toMs : Math.max(toMs, seenMs);
    }
}
