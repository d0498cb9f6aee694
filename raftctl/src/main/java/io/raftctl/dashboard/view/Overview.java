package io.raftctl.dashboard.view;

import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.diagnosis.MemberAdvice;
import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.timeline.HealedSplit;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftd.protocol.wire.Status;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The Overview, which is the dashboard's first tab: the nodes, the problems, the work in progress,
 * who led, the writes and the recent events.
 */
final class Overview implements View<NodeItem> {
    private static final int MIN_NODES = 3;
    private static final int MIN_PROBLEM_ROWS = 3;

    /** The rows around the nodes, the problems and the lanes. */
    private static final int FRAME_ROWS = 8;

    private static final int CHART_ROWS = 4;

    private static final int EVENT_ROWS = 7;

    /** How long the healing of a split is news. */
    private static final long HEALED_MS = 30_000;

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state).stream()
                .filter(node -> !JoinerView.standsIn(node.view().diskId(), node.cluster()))
                .sorted(Comparator.comparing(NodeItem::side))
                .toList();
    }

    @Override
    public List<Order<NodeItem>> orders() {
        return NodeItem.ORDERS;
    }

    @Override
    public void arrange(Layout layout, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        Canvas inside = layout.inside();
        layout.add(0, NodeTable.panel(inside, input))
                .rows(1 + MIN_NODES, 1 + items(state).size());
        addZones(layout, state);
        ProblemList problems = new ProblemList(state, input.options().mayChange());
        if (!problems.isEmpty()) {
            // Advice gives way to the lanes and the charts, unless there is no space for them
            // anyway.
            int besideLanes = layout.rows() - FRAME_ROWS - 2 * state.nodes().size();
            int spare = besideLanes - CHART_ROWS < MIN_PROBLEM_ROWS
                    ? besideLanes
                    : besideLanes - CHART_ROWS;
            int all = problems.block(inside, Integer.MAX_VALUE).rows();
            layout.add(0, problems.panel())
                    .rows(
                            MIN_PROBLEM_ROWS,
                            spare < MIN_PROBLEM_ROWS
                                    ? all
                                    : Math.min(
                                            all,
                                            Math.max(
                                                    spare,
                                                    problems.size() * ProblemList.ROWS_EACH)));
        }
        List<HealedSplit> healed = state.healedWithin(HEALED_MS);
        if (problems.isEmpty() && !healed.isEmpty()) {
            // It takes the place of the problem, because a small screen has no space for events.
            TextBlock news = new TextBlock();
            news.wrap(inside, "", healed.getLast().detail(), CellStyle.GOOD);
            layout.add(0, Panel.of("The split has healed", news::draw)).rows(news.rows());
        }
        TextBlock work = inProgress(inside, state, input.options().mayChange());
        if (work.rows() > 0) {
            layout.add(1, Panel.of("In progress", work::draw)).rows(work.rows());
        }
        Lanes.add(layout, 2, input);
        input.charts().addLow(layout, 3, List.of(Series.WRITES, Series.WRITE_LATENCY));
        layout.add(4, Panel.of("Events", canvas -> RecentEvents.draw(canvas, state)))
                .rows(2, EVENT_ROWS);
    }

    private static void addZones(Layout layout, DashboardState state) {
        Map<String, String> zones = new HashMap<>();
        for (NodeState node : state.nodes()) {
            if (node.zone() != null) {
                zones.put(node.key(), node.zone());
            }
        }
        ZoneReport report = ZoneReport.of(
                Objects.requireNonNull(state.polled()), node -> zones.get(NodeState.key(node)));
        String summary = report.summary();
        if (summary != null) {
            CellStyle style = report.survivesAnyLoss() ? CellStyle.PLAIN : CellStyle.WARNING;
            layout.addLine(1, Spans.of("Zones: ", CellStyle.STRONG).add(summary, style));
        }
    }

    private static TextBlock inProgress(Canvas canvas, DashboardState state, boolean mayChange) {
        TextBlock block = new TextBlock();
        for (NodeItem node : NodeItem.all(state)) {
            NodeView.Transfer transfer = node.view().transfer();
            if (transfer != null && node.transfer() != null) {
                String vote = node.view().isVoter() ? "" : ". It cannot vote yet.";
                block.wrap(
                        canvas,
                        "",
                        node.name() + " is receiving a snapshot"
                                + (hasHistory(node.cluster()) ? " and the history: " : ": ")
                                + node.transfer() + vote,
                        CellStyle.PLAIN);
                block.add(Sparkline.meter(
                        canvas,
                        (double) transfer.doneBytes() / transfer.totalBytes(),
                        canvas.columns(),
                        CellStyle.GOOD));
            }
        }
        for (JoinerView joiner : state.polled() == null
                ? List.<JoinerView>of()
                : JoinerView.newcomers(state.polled())) {
            block.wrap(
                    canvas,
                    "",
                    joiner.id() + " at " + joiner.address() + " is waiting to join"
                            + (mayChange
                                    ? howToAdmit(joiner, Objects.requireNonNull(state.polled()))
                                    : ""),
                    CellStyle.STRONG);
        }
        if (state.polled() != null && state.polled().joint()) {
            block.wrap(
                    canvas,
                    "",
                    "Membership change: writes need a quorum of both the old and the new voters",
                    CellStyle.PLAIN);
        }
        return block;
    }

    private static String howToAdmit(JoinerView joiner, ClusterView cluster) {
        NodeView dead = new MemberAdvice(cluster).replaceableBy(joiner);
        return dead == null
                ? "; press A to add it"
                : ". If " + dead.name() + " is gone for good, select " + dead.name()
                        + " and press X to replace it. Otherwise press A to add " + joiner.id()
                        + ".";
    }

    private static boolean hasHistory(ClusterView cluster) {
        NodeView leader = cluster.leaderNode();
        Status status = leader == null ? null : leader.status();
        return status != null && status.getCoordination().getHistoryBytes() > 0;
    }
}
