package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;

import java.util.Comparator;
import java.util.List;

/** The dashboard's Speed view: the cluster's throughput and latency, and each node's disk. */
final class SpeedView implements View<NodeItem> {
    private static final int MIN_CHART_WIDTH = 38;
    private static final int MIN_BARS = 10;

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public List<Order<NodeItem>> orders() {
        return NodeItem.ORDERS;
    }

    @Override
    public void arrange(Layout layout, ViewInput<NodeItem> input) {
        Charts charts = input.charts();
        charts.add(layout, 2, List.of(Series.WRITES, Series.REQUESTS));
        charts.add(layout, 1, List.of(Series.WRITE_LATENCY, Series.READ_LATENCY));
        layout.add(0, table(layout.inside(), input))
                .rows(1 + input.state().nodes().size());
        // The charts that fit are those of the leader, the selected node, and then the others.
        List<NodeItem> nodes = input.items();
        Comparator<NodeItem> byInterest = Comparator.comparingInt(
                node -> node.isLeader() ? 0 : nodes.indexOf(node) == input.selected() ? 1 : 2);
        List<NodeItem> charted = nodes.stream()
                .sorted(byInterest)
                .limit(layout.inside().columns() / MIN_CHART_WIDTH)
                .toList();
        charts.add(
                layout,
                3,
                nodes.stream().filter(charted::contains).map(Series::fsyncs).toList());
    }

    private static Panel table(Canvas canvas, ViewInput<NodeItem> input) {
        Charts charts = input.charts();
        double top = charts.top(input.items().stream().map(Series::fsyncs).toList());
        GridColumn.Cell<NodeItem> bars = (node, width) -> Spans.of(
                Sparkline.of(canvas, charts.values(Series.fsyncs(node), charts.axis(width)), top),
                CellStyle.GOOD);
        return input.table(
                "Nodes",
                List.of(
                        NodeItem.nameColumn(canvas),
                        GridColumn.right("REQUESTS/S", 1, NodeItem::requests),
                        GridColumn.right("FSYNC P99", 0, NodeItem::fsync),
                        GridColumn.<NodeItem>right(
                                        "WORST",
                                        2,
                                        node -> ShortText.micros(charts.max(Series.fsyncs(node))))
                                .atLeast(6),
                        new GridColumn<>(
                                "FSYNC, 0 TO " + Series.Unit.MICROSECONDS.label(top),
                                GridColumn.Align.REST,
                                3,
                                2 * MIN_BARS,
                                bars)));
    }
}
