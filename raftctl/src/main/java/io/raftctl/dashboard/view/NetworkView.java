package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.output.Text;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The dashboard's Network view. It shows which nodes are connected to each other, and which leader
 * each node reports.
 */
final class NetworkView implements View<NodeItem> {
    private static final int FIRST_RANK = 10;

    /** The usual width of a cell. Headers have this width, so that the columns do not jump. */
    private static final int CELL_WIDTH = 7;

    /** One node's report on its connection to another node, as a glyph and a word. */
    private record Cell(Glyph glyph, String word, CellStyle style) {
        static final Cell UNKNOWN = new Cell(Glyph.UNKNOWN, "", CellStyle.FAINT);
        static final Cell SELF = new Cell(Glyph.NONE, "", CellStyle.FAINT);
        static final Cell LINKED = new Cell(Glyph.COMMITTED, "ok", CellStyle.GOOD);
        static final Cell LOST = new Cell(Glyph.DOWN, "lost", CellStyle.BAD);
    }

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        int used = new Grid<>(columns(canvas, state))
                .draw(
                        canvas.part(0, 0, canvas.columns(), Math.max(4, canvas.rows() - 9)),
                        input.items(),
                        input.selected());
        Canvas rest = lostConnections(canvas, input.items()).draw(canvas.below(used + 1));
        TextBlock leaders = new TextBlock("Reported leader");
        claims(state).forEach(claim -> leaders.wrap(canvas, "", claim, CellStyle.PLAIN));
        new TextBlock("Legend")
                .wrap(
                        canvas,
                        "",
                        "Each row shows the connections that its node reports.",
                        CellStyle.FAINT)
                .wrap(
                        canvas,
                        "",
                        "The leader's row shows how long ago it heard from each node.",
                        CellStyle.FAINT)
                .drawIfFits(leaders.drawIfFits(rest));
    }

    private static List<GridColumn<NodeItem>> columns(Canvas canvas, DashboardState state) {
        List<GridColumn<NodeItem>> columns = new ArrayList<>();
        columns.add(NodeItem.nameColumn(canvas));
        columns.add(GridColumn.<NodeItem>left("ITS LEADER", 1, NetworkView::claim)
                .styled(NodeItem::valueStyle));
        columns.add(
                GridColumn.<NodeItem>right("TERM", FIRST_RANK, item -> item.field(Status::getTerm))
                        .styled(NodeItem::valueStyle));
        for (NodeState other : state.nodes()) {
            int share = canvas.columns() / (state.nodes().size() + 1) - 2;
            int width = Math.max(Math.min(CELL_WIDTH, share), canvas.width(other.name()));
            columns.add(GridColumn.<NodeItem>left(
                            TextBlock.pad(canvas, other.name(), width), 0, item -> {
                                Cell cell = cell(item, other);
                                return canvas.glyph(cell.glyph) + " " + cell.word;
                            })
                    .styled(item -> cell(item, other).style));
        }
        return columns;
    }

    /** Returns the leader that the node reports. */
    private static String claim(NodeItem item) {
        return item.field(status -> status.getLeader().isEmpty() ? "none" : status.getLeader());
    }

    private static Cell cell(NodeItem from, NodeState to) {
        if (from.key().equals(to.key())) {
            return Cell.SELF;
        }
        Status status = from.nodeState().status();
        boolean member = to.view().membership() != NodeView.Membership.NONE;
        if (status == null || !member || from.view().membership() == NodeView.Membership.NONE) {
            return Cell.UNKNOWN;
        }
        if (from.problemWith(to.name()) != null) {
            return Cell.LOST;
        }
        Progress progress = to.view().progress();
        if (from.isLeader() && progress != null) {
            return heard(progress);
        }
        // A connection to a frozen or vanished host stays open, so no node reports a problem with
        // it. The link therefore counts as working only if its target also answers the dashboard.
        return to.isLive() ? Cell.LINKED : Cell.UNKNOWN;
    }

    private static Cell heard(Progress progress) {
        Long ms = progress.lastContactMs();
        String when = ms == null ? "never" : Text.duration(ms);
        return progress.reachable()
                ? new Cell(Glyph.COMMITTED, when, CellStyle.GOOD)
                : new Cell(Glyph.DOWN, when, CellStyle.BAD);
    }

    /**
     * Groups the nodes by the leader that they report, and returns one line per group. The line
     * names the leader and the group's nodes, and says whether those nodes form a quorum.
     */
    private static List<String> claims(DashboardState state) {
        Map<String, List<NodeState>> claims = new LinkedHashMap<>();
        for (NodeState node : state.nodes()) {
            Status status = node.view().status();
            if (status != null) {
                String claim = status.getLeader().isEmpty()
                        ? "none"
                        : status.getLeader() + " in term " + status.getTerm();
                claims.computeIfAbsent(claim, c -> new ArrayList<>()).add(node);
            }
        }
        List<String> lines = new ArrayList<>();
        claims.forEach((claim, nodes) -> lines.add(claim + ", according to "
                + Phrases.and(nodes.stream().map(NodeState::name).toList())
                + quorum(state, nodes)));
        return lines;
    }

    private static String quorum(DashboardState state, List<NodeState> nodes) {
        Quorum all = state.polled() == null ? null : state.polled().quorum();
        if (all == null) {
            return "";
        }
        int voters = (int) nodes.stream().filter(node -> node.view().isVoter()).count();
        return " (" + voters + " of " + Phrases.count(all.voters(), "voter") + ", "
                + (voters >= all.needed() ? "a quorum)" : "no quorum)");
    }

    private static TextBlock lostConnections(Canvas canvas, List<NodeItem> nodes) {
        TextBlock block = new TextBlock("Lost connections");
        for (NodeItem node : nodes) {
            for (String problem : node.problems()) {
                block.wrap(canvas, "", node.name() + " cannot reach " + problem, CellStyle.WARNING);
            }
            if (!node.nodeState().isLive()) {
                block.wrap(
                        canvas,
                        "",
                        "This machine cannot reach " + node.name() + ": "
                                + node.view().error(),
                        CellStyle.WARNING);
            }
        }
        return block.rows() > 1 ? block : block.add("None reported", CellStyle.PLAIN);
    }
}
