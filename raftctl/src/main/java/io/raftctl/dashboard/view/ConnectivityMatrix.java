package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.output.Text;
import io.raftd.client.view.ClusterView;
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
 * The dashboard's Matrix view. It shows which nodes are connected to each other, and which leader
 * each node reports.
 */
final class ConnectivityMatrix implements View<NodeItem> {
    private static final int FIRST_RANK = 10;

    /** One node's report on its connection to another node, as a glyph and a word. */
    private record Cell(Glyph glyph, String word, CellStyle style) {
        static final Cell UNKNOWN = new Cell(Glyph.UNKNOWN, "", CellStyle.FAINT);
        static final Cell SELF = new Cell(Glyph.NONE, "self", CellStyle.FAINT);
        static final Cell LINKED = new Cell(Glyph.COMMITTED, "link", CellStyle.GOOD);
        static final Cell LOST = new Cell(Glyph.DOWN, "lost", CellStyle.BAD);
    }

    @Override
    public List<NodeItem> items(DashboardState state, int columns) {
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
        int row = used + 1;
        canvas.put(0, row++, "A row is what a node tells of the others:", CellStyle.FAINT);
        canvas.put(
                2,
                row++,
                legend(canvas, Cell.LINKED) + "  connected    " + legend(canvas, Cell.LOST)
                        + "  no connection    " + canvas.glyph(Glyph.COMMITTED)
                        + " 12ms  heard so long ago",
                CellStyle.FAINT);
        row++;
        canvas.put(0, row++, "Who leads", CellStyle.STRONG);
        for (String claim : claims(state)) {
            for (String line : canvas.wrap(claim, canvas.columns() - 2)) {
                canvas.put(2, row++, line, CellStyle.PLAIN);
            }
        }
        problems(canvas.below(row + 1), input.items());
    }

    private static String legend(Canvas canvas, Cell cell) {
        return canvas.glyph(cell.glyph) + " " + cell.word;
    }

    private static List<GridColumn<NodeItem>> columns(Canvas canvas, DashboardState state) {
        List<GridColumn<NodeItem>> columns = new ArrayList<>();
        columns.add(NodeItem.nameColumn(canvas));
        columns.add(GridColumn.<NodeItem>left("SAYS", 0, ConnectivityMatrix::claim)
                .styled(NodeItem::valueStyle));
        columns.add(
                GridColumn.<NodeItem>right("TERM", FIRST_RANK, item -> item.field(Status::getTerm))
                        .styled(NodeItem::valueStyle));
        for (NodeState other : state.nodes()) {
            columns.add(GridColumn.<NodeItem>left(other.name(), 0, item -> {
                        Cell cell = cell(item, other);
                        return canvas.glyph(cell.glyph) + " " + cell.word;
                    })
                    .styled(item -> cell(item, other).style));
        }
        return columns;
    }

    /**
     * Returns text that says which leader the node reports. If the node is unreachable, the text
     * says how long ago it last answered.
     */
    private static String claim(NodeItem item) {
        Status status = item.nodeState().status();
        if (status == null || !item.nodeState().isLive()) {
            return item.state();
        }
        return status.getLeader().isEmpty() ? "no leader" : status.getLeader() + " leads";
    }

    private static Cell cell(NodeItem from, NodeState to) {
        if (from.key().equals(to.key())) {
            return Cell.SELF;
        }
        Status status = from.nodeState().status();
        boolean member = to.view().membership() != NodeView.Membership.NONE;
        if (status == null || !from.nodeState().isLive() || !member) {
            return Cell.UNKNOWN;
        }
        if (from.problems().stream().anyMatch(line -> line.startsWith(to.name() + ":"))) {
            return Cell.LOST;
        }
        Progress progress = to.view().progress();
        return isLeader(from) && progress != null ? heard(progress) : Cell.LINKED;
    }

    private static boolean isLeader(NodeItem item) {
        ClusterView cluster = item.dashboard().polled();
        return cluster != null
                && cluster.leaderNode() != null
                && cluster.leaderNode().equals(item.nodeState().view());
    }

    private static Cell heard(Progress progress) {
        Long ms = progress.lastContactMs();
        String when = ms == null ? "never" : Text.duration(ms);
        return progress.reachable()
                ? new Cell(Glyph.COMMITTED, when, CellStyle.GOOD)
                : new Cell(Glyph.DOWN, when, CellStyle.BAD);
    }

    /**
     * Returns one line for each reported leader. The line lists the nodes that report this leader,
     * and says whether they form a quorum.
     */
    private static List<String> claims(DashboardState state) {
        Map<String, List<NodeState>> claims = new LinkedHashMap<>();
        for (NodeState node : state.nodes()) {
            Status status = node.view().status();
            if (status != null) {
                String claim = status.getLeader().isEmpty()
                        ? "no leader is known"
                        : status.getLeader() + " leads term " + status.getTerm();
                claims.computeIfAbsent(claim, c -> new ArrayList<>()).add(node);
            }
        }
        List<String> lines = new ArrayList<>();
        claims.forEach((claim, nodes) -> lines.add(claim + ", say"
                + (nodes.size() == 1 ? "s " : " ")
                + Phrases.and(nodes.stream().map(NodeState::name).toList())
                + quorum(state, nodes)));
        return lines.isEmpty() ? List.of("nothing answers") : lines;
    }

    private static String quorum(DashboardState state, List<NodeState> nodes) {
        Quorum all = state.polled() == null ? null : state.polled().quorum();
        if (all == null) {
            return "";
        }
        int voters = (int) nodes.stream().filter(node -> node.view().isVoter()).count();
        return ": " + (voters >= all.needed() ? "a quorum" : "no quorum") + ", " + voters + " of "
                + all.voters() + " voters";
    }

    private static void problems(Canvas canvas, List<NodeItem> nodes) {
        canvas.put(0, 0, "Lost connections", CellStyle.STRONG);
        int row = 1;
        for (NodeItem node : nodes) {
            for (String problem : node.problems()) {
                canvas.put(2, row++, node.name() + " has none to " + problem, CellStyle.WARNING);
            }
            if (!node.nodeState().isLive()) {
                canvas.put(
                        2,
                        row++,
                        "we have none to " + node.name() + ": " + node.note(),
                        CellStyle.WARNING);
            }
        }
        if (row == 1) {
            canvas.put(2, row, "none that is known", CellStyle.PLAIN);
        }
    }
}
