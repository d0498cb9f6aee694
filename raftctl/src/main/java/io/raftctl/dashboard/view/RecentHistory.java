package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.LeaderChange;
import io.raftctl.events.timeline.LeaderChangeText;
import io.raftctl.events.timeline.NodeEvent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the two sections of the dashboard's Overview that list the latest leader changes and the
 * latest events. Each section has its oldest line first.
 */
final class RecentHistory {
    private static final int TIME_WIDTH = "03-12 21:40:02".length();
    private static final int MAX_ID_WIDTH = 20;
    private static final int WHY_WIDTH = 41;
    private static final int MAX_CHANGES = 3;
    private static final int MIN_ROWS_FOR_TABLE = 2 + MAX_CHANGES;

    /**
     * The event types that the Overview omits, because they are only intermediate steps, such as
     * the votes of an election. The Events view still shows them.
     */
    private static final Set<String> STEPS = Set.of(
            "election_timeout",
            "prevote_requested",
            "prevote",
            "vote_requested",
            "vote",
            "role_changed",
            "leader_changed",
            "election_learned",
            "transfer_started",
            "quorum_regained",
            "snapshot_sent");

    private record Row(long timeMs, String node, String text) {}

    private RecentHistory() {}

    /**
     * Returns a table of the last few leader changes if the canvas is large enough. Otherwise
     * returns one sentence about the last change.
     */
    static TextBlock leaderChanges(Canvas canvas, DashboardState state) {
        if (canvas.columns() >= Canvas.WIDE
                && canvas.rows() >= MIN_ROWS_FOR_TABLE
                && !state.changes().isEmpty()) {
            return table(canvas, last(state.changes(), MAX_CHANGES), state);
        }
        TextBlock block = new TextBlock("Last leader change (UTC)");
        for (LeaderChange change : last(state.changes(), 1)) {
            if (canvas.columns() < Canvas.NORMAL) {
                block.wrap(
                        canvas,
                        ShortText.utc(change.timeMs(), state.nowMs()) + "  ",
                        LeaderChangeText.headline(change),
                        CellStyle.PLAIN);
            } else {
                block.wrap(
                        canvas,
                        time(change.timeMs(), state),
                        LeaderChangeText.sentence(change),
                        CellStyle.PLAIN);
            }
        }
        return block;
    }

    private static TextBlock table(
            Canvas canvas, List<LeaderChange> changes, DashboardState state) {
        int ids = idWidth(
                canvas,
                Stream.concat(Stream.of("LEADER"), changes.stream().map(LeaderChange::leader)));
        String format = "%-16s%4s  %s  %s%15s";
        TextBlock block = new TextBlock("Last leader changes (UTC)");
        block.add(
                String.format(
                        Locale.ROOT,
                        format,
                        "TIME",
                        "TERM",
                        TextBlock.pad(canvas, "LEADER", ids),
                        TextBlock.pad(canvas, "WHY", WHY_WIDTH),
                        "NO LEADER FOR"),
                CellStyle.FAINT);
        for (LeaderChange change : changes) {
            String leader = TextBlock.pad(canvas, LeaderChangeText.leader(change), ids);
            String why = TextBlock.pad(canvas, change.why(), WHY_WIDTH);
            block.add(
                    String.format(
                            Locale.ROOT,
                            format,
                            time(change.timeMs(), state),
                            change.term(),
                            leader,
                            why,
                            LeaderChangeText.leaderless(change)),
                    CellStyle.PLAIN);
        }
        return block;
    }

    /** Returns as many of the latest events as fit on the canvas. */
    static TextBlock events(Canvas canvas, DashboardState state) {
        List<Row> all = new ArrayList<>(configurationChanges(state));
        state.outages()
                .silences()
                .forEach(silence ->
                        all.add(new Row(silence.timeMs(), silence.node(), "stopped answering")));
        state.events().stream()
                .filter(RecentHistory::hasOwnRow)
                // The dashboard reads the nodes' logs, and the nodes record those reads as audit
                // events. These events would displace all other rows.
                .filter(event -> !"log read".equals(event.text("action")))
                .forEach(event ->
                        all.add(new Row(event.timeMs(), event.node(), EventText.sentence(event))));
        all.sort(Comparator.comparingLong(Row::timeMs));
        List<Row> rows = last(all, Math.max(0, canvas.rows() - 1));
        int ids = idWidth(canvas, rows.stream().map(Row::node));
        TextBlock block = new TextBlock("Recent events (UTC)");
        for (Row row : rows) {
            block.add(
                    time(row.timeMs, state) + TextBlock.pad(canvas, row.node, ids) + "  "
                            + row.text,
                    CellStyle.PLAIN);
        }
        return block;
    }

    private static boolean hasOwnRow(NodeEvent event) {
        boolean repeatsQuorumLost = event.is("stepped_down") && event.says("reason", "quorum_lost");
        return !STEPS.contains(event.type()) && !event.is("config_changed") && !repeatsQuorumLost;
    }

    /**
     * Lists the changes of the cluster's configuration. Every node records each change, so
     * duplicates are removed.
     */
    private static List<Row> configurationChanges(DashboardState state) {
        Map<Long, NodeEvent> byIndex = new TreeMap<>();
        for (NodeEvent event : state.events()) {
            Long index = event.number("index");
            if (event.is("config_changed") && !event.flag("joint") && index != null) {
                byIndex.merge(index, event, (a, b) -> a.timeMs() <= b.timeMs() ? a : b);
            }
        }
        List<Row> rows = new ArrayList<>();
        NodeEvent before = null;
        for (NodeEvent event : byIndex.values()) {
            if (before == null || !EventText.of(before).equals(EventText.of(event))) {
                rows.add(new Row(
                        event.timeMs(),
                        event.node(),
                        EventText.configurationChange(before, event)));
            }
            before = event;
        }
        return rows;
    }

    private static int idWidth(Canvas canvas, Stream<String> ids) {
        return Math.min(MAX_ID_WIDTH, ids.mapToInt(canvas::width).max().orElse(0));
    }

    private static String time(long timeMs, DashboardState state) {
        String time = ShortText.utc(timeMs, state.nowMs());
        return time + " ".repeat(2 + Math.max(0, TIME_WIDTH - time.length()));
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
