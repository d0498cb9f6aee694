package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cluster.LastBackup;
import io.raftctl.cluster.diagnosis.Split;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.canvas.TimeAxis;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of nodes in the dashboard's Overview. Its columns do not move when a node fails. */
final class NodeTable {
    private static final int ROLE_WIDTH = "candidate".length();
    private static final int STATE_WIDTH = "unreachable 4m12s".length();

    private static final int MIN_LAG_CELLS = 8;

    /** The lowest top of the scale of lags. It keeps the few entries in flight flat. */
    private static final int MIN_LAG_TOP = 50;

    private NodeTable() {}

    static Panel panel(Canvas canvas, ViewInput<NodeItem> input) {
        List<GridColumn<NodeItem>> columns = List.of(
                NodeItem.nameColumn(canvas),
                GridColumn.left("ROLE", 1, NodeItem::role)
                        .atLeast(ROLE_WIDTH)
                        .styled(NodeItem::roleStyle),
                GridColumn.<NodeItem>left("STATE", 0, node -> state(node))
                        .atLeast(STATE_WIDTH)
                        .styled(NodeItem::stateStyle),
                GridColumn.right("LAG", 2, NodeItem::lag).atLeast(4),
                lagOverTime(canvas, input),
                GridColumn.right(
                                canvas.columns() < Canvas.WIDE ? "FSYNC" : "FSYNC P99",
                                4,
                                NodeItem::fsync)
                        .atLeast(6),
                GridColumn.right("ROUND TRIP", 6, NodeItem::roundTrip),
                GridColumn.right("DISK FREE", 3, NodeItem::disk),
                GridColumn.<NodeItem>right("COMMIT", 5, node -> node.field(Status::getCommitIndex))
                        .atLeast(8),
                GridColumn.right(
                        "SNAPSHOT",
                        6,
                        node -> node.field(status -> status.getSnapshotIndex() == 0
                                ? null
                                : (Long) status.getSnapshotIndex())),
                GridColumn.<NodeItem>left("VERSION", 8, node -> node.field(Status::getVersion))
                        .atLeast(lastWidth(input, Status::getVersion))
                        .faint(),
                GridColumn.<NodeItem>left("ADDRESS", 7, node -> node.view().address())
                        .faint());
        int zoneWidth = input.state().nodes().stream()
                .mapToInt(node -> node.zone() == null ? 0 : node.zone().length())
                .max()
                .orElse(0);
        if (zoneWidth > 0) {
            columns = new ArrayList<>(columns);
            columns.add(
                    1,
                    GridColumn.<NodeItem>left("ZONE", 2, node -> ShortText.orNone(node.zone()))
                            .atLeast(Math.min(zoneWidth, Grid.maxWidth(canvas))));
        }
        if (Split.of(Objects.requireNonNull(input.state().polled())) != null) {
            columns = new ArrayList<>(columns);
            columns.add(1, GridColumn.left("SIDE", 0, NodeItem::side).styled(NodeItem::stateStyle));
        }
        return input.table("Nodes", columns).noted(input.note(summary(canvas, input.state())));
    }

    /** All followers share one scale, so that the one that falls behind stands out. */
    private static GridColumn<NodeItem> lagOverTime(Canvas canvas, ViewInput<NodeItem> input) {
        Charts charts = input.charts();
        TimeAxis axis = charts.axis(Math.max(MIN_LAG_CELLS, canvas.columns() / 10));
        double top = Math.max(
                MIN_LAG_TOP,
                charts.top(
                        NodeItem.all(input.state()).stream().map(Series::lags).toList()));
        return GridColumn.<NodeItem>left(
                        "OVER " + ShortText.age(axis.spanMs()),
                        3,
                        node -> Sparkline.of(canvas, charts.values(Series.lags(node), axis), top))
                .styled(node -> node.hasWarning() ? CellStyle.WARNING : CellStyle.PLAIN);
    }

    /** The width of the last known values, so that the column stays if no node answers. */
    private static int lastWidth(ViewInput<NodeItem> input, Function<Status, String> field) {
        ClusterView known = input.state().answered();
        return known == null
                ? 0
                : statuses(known)
                        .mapToInt(status -> field.apply(status).length())
                        .max()
                        .orElse(0);
    }

    /** Leaves out the seconds of a long silence if they would widen the column. */
    private static String state(NodeItem node) {
        String state = node.state();
        return state.length() > STATE_WIDTH
                ? state.replaceFirst("(\\d+[mhd])\\d+[smh]", "$1")
                : state;
    }

    /** Returns text such as "48,210 keys, state 812 MiB of 2.2 GiB; last backup 8h ago". */
    private static String summary(Canvas canvas, DashboardState state) {
        ClusterView cluster = Objects.requireNonNull(state.polled());
        List<String> parts = new ArrayList<>();
        statuses(cluster)
                .filter(Status::hasCoordination)
                .max(Comparator.comparingLong(Status::getAppliedIndex))
                .map(status -> status.getCoordination().getKeys())
                .ifPresent(keys ->
                        parts.add(ShortText.grouped(keys) + (keys == 1 ? " key" : " keys")));
        StateSize size = cluster.stateSize();
        if (size != null) {
            parts.add("state " + Phrases.sizeOf(size.bytes(), size.limit()));
        }
        String backup = LastBackup.of(cluster)
                .filter(last -> canvas.columns() > Canvas.NARROW)
                .map(last -> "; last backup " + ShortText.age(last.ageMs()) + " ago")
                .orElse("");
        return String.join(", ", parts) + backup;
    }

    private static Stream<Status> statuses(ClusterView cluster) {
        return cluster.members().stream().flatMap(node -> Stream.ofNullable(node.status()));
    }
}
