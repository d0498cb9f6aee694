package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.view.NodeView.Membership;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.Quorum;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The dashboard's Network view: the round-trip time between any two nodes, the lost connections,
 * and which leader each node reports.
 */
final class NetworkView implements View<NodeItem> {
    private static final int CELL_WIDTH = "x 0.00ms".length();
    private static final int COMPACT_CELL_WIDTH = 3;
    private static final int MIN_NAME_WIDTH = 8;
    private static final int MIN_CHART_WIDTH = 36;

    /** One node's report on its connection to another node. */
    private record Link(Glyph glyph, String word, String brief, CellStyle style) {
        static final Link UNKNOWN = new Link(Glyph.UNKNOWN, "", "", CellStyle.FAINT);
        static final Link SELF = new Link(Glyph.HELD, "", "", CellStyle.FAINT);
        static final Link LOST = new Link(Glyph.DOWN, "lost", "", CellStyle.BAD);
        static final Link SILENT = new Link(Glyph.DOWN, "silent", "", CellStyle.BAD);
        static final Link UNMEASURED = new Link(Glyph.UP, "-", "", CellStyle.GOOD);

        static Link measured(long us) {
            String ms = us < 9950
                    ? String.format(Locale.ROOT, "%.1f", Math.max(100, us) / 1e3)
                    : ShortText.compact((us + 500) / 1000);
            return new Link(
                    Glyph.UP,
                    ShortText.micros((double) us),
                    ms,
                    Series.Unit.MICROSECONDS.style((double) us));
        }

        Spans spans(Canvas canvas, boolean compact) {
            if (compact) {
                return Spans.of(brief.isEmpty() ? canvas.glyph(glyph) : brief, style);
            }
            return Spans.of(canvas.glyph(glyph), style)
                    .add(" " + word, style == CellStyle.GOOD ? CellStyle.PLAIN : style);
        }
    }

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public void arrange(Layout layout, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        Canvas inside = layout.inside();
        layout.add(0, matrix(inside, input)).rows(1 + state.nodes().size());
        TextBlock lost = lostConnections(inside, input.items());
        if (lost.rows() > 0) {
            layout.add(0, Panel.of("Lost connections", lost::draw).titled(CellStyle.WARNING))
                    .rows(2, lost.rows());
        }
        TextBlock leaders = new TextBlock();
        claims(state).forEach(claim -> leaders.wrap(inside, "", claim, CellStyle.PLAIN));
        ClusterSummary.relays(Objects.requireNonNull(state.polled()))
                .forEach(line -> leaders.wrap(inside, "", line, CellStyle.FAINT));
        if (leaders.rows() > 0) {
            layout.add(1, Panel.of("Reported leader", leaders::draw)).rows(leaders.rows());
        }
        NodeItem from = input.selection();
        if (from != null) {
            addCharts(layout, input, from);
        }
    }

    /** Charts the selected node's round trips. If they fit in one band, a second has the others. */
    private static void addCharts(Layout layout, ViewInput<NodeItem> input, NodeItem from) {
        int across = Math.max(2, layout.inside().columns() / MIN_CHART_WIDTH);
        List<NodeItem> nodes = NodeItem.all(input.state());
        List<Series> own = new ArrayList<>();
        for (NodeItem to : nodes) {
            if (!to.key().equals(from.key())) {
                Series series = Series.roundTrips(from, to.name());
                own.add(
                        nodes.size() - 1 > across
                                ? series
                                : series.named(from.name() + " to " + to.name()));
            }
        }
        for (int i = 0; i < own.size(); i += across) {
            input.charts().add(layout, 2, own.subList(i, Math.min(own.size(), i + across)));
        }
        if (own.size() <= across) {
            input.charts().add(layout, 3, List.of(Series.READ_LATENCY));
        }
    }

    /**
     * If the names are too long for headers, the nodes get numbers and the cells lose their unit.
     */
    private static Panel matrix(Canvas canvas, ViewInput<NodeItem> input) {
        List<NodeItem> nodes = NodeItem.all(input.state());
        int longest =
                nodes.stream().mapToInt(node -> canvas.width(node.name())).max().orElse(0);
        int space = canvas.columns() - Math.max(MIN_NAME_WIDTH, longest + 4);
        boolean compact = nodes.size() * (CELL_WIDTH + 2) > space;
        int cell = compact ? COMPACT_CELL_WIDTH : CELL_WIDTH;
        boolean numbered = nodes.size() * (Math.max(longest, cell) + 2) > space;
        List<GridColumn<NodeItem>> columns = new ArrayList<>();
        columns.add(NodeItem.nameColumn(
                canvas,
                "FROM",
                Math.max(MIN_NAME_WIDTH, canvas.columns() - 2 - nodes.size() * (cell + 2)),
                numbered));
        for (NodeItem to : nodes) {
            String header = numbered ? "#" + to.number() : compact ? to.name() : "TO " + to.name();
            columns.add(new GridColumn<>(
                    header,
                    compact ? GridColumn.Align.RIGHT : GridColumn.Align.LEFT,
                    0,
                    cell,
                    (from, width) -> link(from, to.nodeState()).spans(canvas, compact)));
        }
        columns.add(GridColumn.left("ITS LEADER", 1, NetworkView::claim));
        columns.add(GridColumn.right("TERM", 2, item -> item.field(Status::getTerm)));
        columns.add(GridColumn.right("LEADER HEARD IT", 3, NodeItem::heard));
        columns.add(GridColumn.<NodeItem>left("ADDRESS", 4, item -> item.view().address())
                .faint());
        return input.table("Round trips", columns)
                .noted(input.note(compact ? "in ms, from row to column" : ""));
    }

    /** Returns the leader that the node reports. */
    private static String claim(NodeItem item) {
        return item.field(status -> status.getLeader().isEmpty() ? "none" : status.getLeader());
    }

    private static Link link(NodeItem from, NodeState to) {
        if (from.key().equals(to.key())) {
            return Link.SELF;
        }
        boolean members = to.view().membership() != Membership.NONE
                && from.view().membership() != Membership.NONE;
        if (!from.nodeState().isLive() || !members) {
            return Link.UNKNOWN;
        }
        if (from.problemWith(to.name()) != null) {
            return Link.LOST;
        }
        Progress progress = from.isLeader() ? to.view().progress() : null;
        if (progress != null && !progress.reachable()) {
            return Link.SILENT;
        }
        Long us = from.roundTripUs(to.name());
        if (us != null) {
            return Link.measured(us);
        }
        // A connection to a frozen or vanished host stays open for a while, so the lack of a
        // problem proves nothing unless somebody hears from the target.
        return to.isLive() || progress != null ? Link.UNMEASURED : Link.UNKNOWN;
    }

    /** Returns a line for each reported leader: who reports it, and whether they are a quorum. */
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
                + (nodes.size() == state.nodes().size() && nodes.size() > 1
                        ? "all nodes"
                        : Phrases.and(nodes.stream().map(NodeState::name).toList()))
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

    /** Returns a line for each unreachable node and reason, with all who cannot reach it. */
    private static TextBlock lostConnections(Canvas canvas, List<NodeItem> nodes) {
        Map<String, List<String>> reporters = new TreeMap<>();
        for (NodeItem node : nodes) {
            if (!node.nodeState().isLive()) {
                reporters
                        .computeIfAbsent(
                                node.name() + ": " + node.view().error(), line -> new ArrayList<>())
                        .add(0, "This machine");
            }
            node.problems()
                    .forEach(problem -> reporters
                            .computeIfAbsent(problem, line -> new ArrayList<>())
                            .add(node.name()));
        }
        TextBlock block = new TextBlock();
        reporters.forEach((problem, who) -> block.wrap(
                canvas,
                Spans.of(canvas.glyph(Glyph.DOWN) + " ", CellStyle.BAD),
                Phrases.and(who) + " cannot reach " + problem,
                CellStyle.PLAIN));
        return block;
    }
}
