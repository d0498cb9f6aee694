package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cluster.timeline.EventText;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.names.EventType;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The latest events, oldest first. The Overview always keeps the last election among them, and the
 * Snapshots view the last restore.
 */
final class RecentEvents {
    /** The intermediate steps, such as the votes of an election. The Events view shows them. */
    private static final Set<EventType> STEPS = Set.of(
            EventType.ELECTION_TIMEOUT,
            EventType.PREVOTE_REQUESTED,
            EventType.PREVOTE,
            EventType.VOTE_REQUESTED,
            EventType.VOTE,
            EventType.ROLE_CHANGED,
            EventType.LEADER_CHANGED,
            EventType.LEADER_ELECTED,
            EventType.ELECTION_LEARNED,
            EventType.TRANSFER_STARTED,
            EventType.STEPPED_DOWN,
            EventType.QUORUM_REGAINED,
            EventType.QUORUM_CHANGED,
            EventType.CONFIG_CHANGED,
            EventType.SNAPSHOT_SENT);

    private static final Set<EventType> SNAPSHOTS = Set.of(
            EventType.SNAPSHOT_TAKEN,
            EventType.SNAPSHOT_SENT,
            EventType.SNAPSHOT_UPLOADED,
            EventType.SNAPSHOT_INSTALLED,
            EventType.LOG_REBUILT,
            EventType.RESTORED);

    private static final int SNAPSHOT_ROWS = 12;

    private record Row(long timeMs, String node, String text, CellStyle style) {}

    private RecentEvents() {}

    static void draw(Canvas canvas, DashboardState state) {
        List<Row> elections = state.changes().stream()
                .filter(LeaderChange::hasLeader)
                .map(RecentEvents::row)
                .toList();
        List<Row> all = new ArrayList<>(configurationChanges(state));
        state.observations()
                .silences()
                .forEach(silence -> all.add(new Row(
                        silence.timeMs(), silence.node(), "stopped answering", CellStyle.WARNING)));
        state.downtimes().forEach(outage -> all.add(row(outage, state.endOf(outage))));
        all.addAll(elections);
        all.addAll(others(state));
        all.sort(Comparator.comparingLong(Row::timeMs));
        draw(canvas, state, all, elections);
    }

    /** Adds a panel with the latest snapshots, installations and restores. */
    static void addSnapshots(Layout layout, int rank, DashboardState state) {
        List<EventLine> lines = EventLine.of(
                state.events().stream()
                        .filter(event -> SNAPSHOTS.contains(event.kind()))
                        .toList(),
                List.of());
        List<Row> all = lines.stream().map(RecentEvents::row).toList();
        List<Row> restores = lines.stream()
                .filter(line -> line.event().is(EventType.RESTORED))
                .map(RecentEvents::row)
                .toList();
        Panel panel = Panel.of("Recent snapshots and restores", canvas -> {
            if (all.isEmpty()) {
                canvas.put(0, 0, "None among the latest events", CellStyle.FAINT);
            }
            draw(canvas, state, all, restores);
        });
        layout.add(rank, panel).rows(2, Math.min(all.size(), SNAPSHOT_ROWS));
    }

    /** Draws the last rows that fit. The last of {@code notable} is among them, however old. */
    private static void draw(
            Canvas canvas, DashboardState state, List<Row> all, List<Row> notable) {
        List<Row> rows =
                new ArrayList<>(all.subList(Math.max(0, all.size() - canvas.rows()), all.size()));
        if (rows.size() > 1 && !notable.isEmpty() && !rows.contains(notable.getLast())) {
            rows.set(0, notable.getLast());
        }
        int times = rows.stream()
                .mapToInt(row -> ShortText.utc(row.timeMs, state.nowMs()).length())
                .max()
                .orElse(0);
        int names = Math.min(
                canvas.columns() / 4,
                rows.stream().mapToInt(row -> canvas.width(row.node)).max().orElse(0));
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            canvas.put(0, i, ShortText.utc(row.timeMs, state.nowMs()), CellStyle.FAINT);
            canvas.put(times + 2, i, canvas.fitName(row.node, names), CellStyle.PLAIN);
            canvas.put(times + names + 4, i, row.text, row.style);
        }
    }

    private static Row row(EventLine line) {
        return new Row(line.event().timeMs(), line.node(), line.sentence(), line.style());
    }

    private static Row row(Outage outage, long endMs) {
        Long ms = outage.durationMs();
        String length = ms != null ? " of " + Phrases.duration(ms) : "";
        return new Row(
                endMs, "", "outage" + length + ": " + outage.story().get("began"), CellStyle.BAD);
    }

    private static Row row(LeaderChange change) {
        String gap =
                change.leaderlessMs() == null ? "" : "; no leader for " + change.leaderlessText();
        String why = change.cause() == LeaderChange.Cause.UNKNOWN ? "" : ": " + change.why();
        return new Row(
                change.timeMs(),
                change.leader(),
                "won term " + change.term() + why + gap,
                CellStyle.LEADER);
    }

    /** Returns whether an event only says that all went well. The Events view shows those too. */
    private static boolean isRoutine(NodeEvent event) {
        return event.is(EventType.SNAPSHOT_TAKEN) || event.isGrantedAccess();
    }

    /** Of the slow writes of one term, only those with the latest cause get a row. */
    private static List<Row> others(DashboardState state) {
        List<NodeEvent> events = state.events().stream()
                .filter(event -> !STEPS.contains(event.kind()) || event.blockedMs() != null)
                .filter(event -> !isRoutine(event))
                .toList();
        Map<String, Row> rows = new LinkedHashMap<>();
        for (EventLine line : EventLine.of(events, state.history().healedSplits())) {
            NodeEvent last = line.event();
            rows.put(
                    last.is(EventType.SLOW_WRITE)
                            ? "slow writes of term " + last.term()
                            : line.key(),
                    row(line));
        }
        return List.copyOf(rows.values());
    }

    /**
     * Every node records each change of the configuration, and a follower may do so first. The
     * change gets one row, which names the leader of the earliest term in which it was recorded.
     */
    private static List<Row> configurationChanges(DashboardState state) {
        Comparator<NodeEvent> earliest =
                Comparator.comparingLong(NodeEvent::term).thenComparingLong(NodeEvent::timeMs);
        Map<Long, NodeEvent> byIndex = new TreeMap<>();
        for (NodeEvent event : state.events()) {
            Long index = event.index();
            if (event.is(EventType.CONFIG_CHANGED) && !event.isJoint() && index != null) {
                byIndex.merge(index, event, BinaryOperator.minBy(earliest));
            }
        }
        List<Row> rows = new ArrayList<>();
        NodeEvent before = null;
        for (NodeEvent event : byIndex.values()) {
            if (before == null || !EventText.of(before).equals(EventText.of(event))) {
                rows.add(new Row(
                        event.timeMs(),
                        leaderOf(event.term(), state),
                        EventText.configurationChange(before, event),
                        CellStyle.PLAIN));
            }
            before = event;
        }
        return rows;
    }

    /** Returns the leader of a term, or an empty string if no journal names it. */
    private static String leaderOf(long term, DashboardState state) {
        return state.changes().stream()
                .filter(change -> change.hasLeader() && change.term() == term)
                .map(LeaderChange::leader)
                .findFirst()
                .orElse("");
    }
}
