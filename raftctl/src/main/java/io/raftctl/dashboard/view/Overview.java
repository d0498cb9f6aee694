package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.NodeEvent;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Reason;
import io.raftd.client.view.StateSize;
import io.raftd.protocol.wire.Status;

import java.util.List;
import java.util.function.Function;

/**
 * The dashboard's Overview. It shows all nodes, any health problems, the last leader change and the
 * latest events.
 */
final class Overview implements View<NodeItem> {
    /** At this width or more, each node is drawn as a boxed card, provided that all cards fit. */
    private static final int MIN_WIDTH_FOR_CARDS = 120;

    /** The rows reserved for the sections below the nodes. */
    private static final int BELOW = 8;

    private static final int BELOW_ON_SMALL = 5;
    private static final int NORMAL_HEIGHT = 20;

    @Override
    public List<NodeItem> items(DashboardState state, int columns) {
        return NodeItem.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<NodeItem> input) {
        int below = canvas.rows() < NORMAL_HEIGHT ? BELOW_ON_SMALL : BELOW;
        Canvas upper = canvas.part(0, 0, canvas.columns(), Math.max(4, canvas.rows() - below));
        NodeCards cards = new NodeCards(upper, input);
        int used = canvas.columns() >= MIN_WIDTH_FOR_CARDS && cards.fit()
                ? cards.draw()
                : new Grid<>(columns(canvas)).draw(upper, input.items(), input.selected());
        Canvas rest = canvas.below(used + 1);
        int row = reasons(rest, input.state());
        row = leadership(rest.below(row), input.state()) + row;
        latest(rest.below(row), input.state());
    }

    private static List<GridColumn<NodeItem>> columns(Canvas canvas) {
        return List.of(
                NodeItem.nameColumn(canvas),
                left("ROLE", 0, NodeItem::role),
                GridColumn.left("STATE", 0, NodeItem::state).styled(NodeItem::stateStyle),
                right("TERM", 2, item -> item.field(Status::getTerm)),
                left("VOTE", 9, item -> item.field(Status::getVotedFor)),
                left("LEADER", 5, item -> item.field(Status::getLeader)),
                right("COMMIT", 3, item -> item.field(Status::getCommitIndex)),
                right("APPLIED", 6, item -> item.field(Status::getAppliedIndex)),
                right("LAG", 1, NodeItem::lag),
                right("CONTACT", 4, NodeItem::contact),
                right("FORCE P99", 7, NodeItem::fsync),
                right("DISK FREE", 8, NodeItem::disk));
    }

    private static GridColumn<NodeItem> left(
            String header, int rank, Function<NodeItem, String> text) {
        return GridColumn.left(header, rank, text).styled(NodeItem::valueStyle);
    }

    private static GridColumn<NodeItem> right(
            String header, int rank, Function<NodeItem, String> text) {
        return GridColumn.right(header, rank, text).styled(NodeItem::valueStyle);
    }

    /** Draws the health problems and returns the number of rows used. */
    private static int reasons(Canvas canvas, DashboardState state) {
        List<String> reasons = problems(state);
        canvas.put(0, 0, "Health", CellStyle.STRONG);
        ClusterView cluster = state.polled();
        StateSize size = cluster == null ? null : StateSize.of(cluster);
        if (size != null) {
            canvas.put("Health  ".length(), 0, "state " + size, CellStyle.PLAIN);
        }
        if (reasons.isEmpty()) {
            canvas.put(2, 1, "nothing to complain of", CellStyle.PLAIN);
            return 3;
        }
        int space = Math.max(1, canvas.rows() - 2);
        int shown = reasons.size() <= space ? reasons.size() : space - 1;
        int row = 1;
        for (String reason : reasons.subList(0, shown)) {
            canvas.put(2, row++, canvas.glyph(Glyph.WARNING) + " " + reason, CellStyle.WARNING);
        }
        if (shown < reasons.size()) {
            canvas.put(2, row++, "and " + (reasons.size() - shown) + " more", CellStyle.WARNING);
        }
        return row + 1;
    }

    private static List<String> problems(DashboardState state) {
        ClusterView cluster = state.polled();
        if (state.isSilent()) {
            return NodeItem.all(state).stream()
                    .map(node -> node.name() + " does not answer: " + node.note())
                    .toList();
        }
        return cluster == null
                ? List.of()
                : cluster.reasons().stream().map(Reason::message).toList();
    }

    private static int leadership(Canvas canvas, DashboardState state) {
        if (canvas.rows() < 2) {
            return canvas.rows();
        }
        canvas.put(0, 0, "Last change of leader", CellStyle.STRONG);
        if (state.changes().isEmpty()) {
            canvas.put(2, 1, "none that is known", CellStyle.PLAIN);
            return 3;
        }
        var last = state.changes().get(state.changes().size() - 1);
        String line = ShortText.clock(last.timeMs(), state.nowMs()) + "  " + last.sentence();
        int row = 1;
        for (String part : canvas.wrap(line, canvas.columns() - 2)) {
            canvas.put(2, row++, part, CellStyle.PLAIN);
        }
        return row + 1;
    }

    private static void latest(Canvas canvas, DashboardState state) {
        List<NodeEvent> events = state.events();
        int space = Math.min(canvas.rows() - 1, events.size());
        if (space < 1) {
            return;
        }
        canvas.put(0, 0, "Latest events", CellStyle.STRONG);
        List<GridColumn<NodeEvent>> columns = List.of(
                GridColumn.left("TIME", 0, e -> ShortText.clock(e.timeMs(), state.nowMs())),
                GridColumn.left("NODE", 0, NodeEvent::node),
                GridColumn.left("TYPE", 0, NodeEvent::type),
                GridColumn.rest("DETAIL", EventText::of));
        new Grid<>(columns)
                .draw(
                        canvas.below(1),
                        events.subList(events.size() - space, events.size()),
                        events.size());
    }
}
