package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.TransferWatch;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.TransferPace;
import io.raftd.protocol.wire.ArchiveUsage;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's Snapshots view: the last backup, each node's newest snapshot and how far back its
 * log reaches, the transfers in progress, and recent snapshots and restores.
 */
final class SnapshotsView implements View<NodeItem> {
    private static final int MIN_NODES = 3;

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public void arrange(Layout layout, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        Canvas inside = layout.inside();
        TextBlock backup = BackupLines.of(inside, state, input.options().mayChange());
        layout.add(0, Panel.of("Backup", backup::draw)).rows(1, backup.rows());
        layout.add(0, input.table("Newest snapshots", columns(inside)))
                .rows(1 + MIN_NODES, 1 + state.nodes().size());

        TextBlock work = new TextBlock();
        state.nodes().forEach(node -> addWork(work, inside, node, state));
        if (work.rows() > 0) {
            layout.add(0, Panel.of("In progress", work::draw)).rows(2, work.rows());
        }
        RecentEvents.addSnapshots(layout, 1, state);
        input.charts().add(layout, 2, List.of(Series.WRITES, Series.WRITE_LATENCY));
    }

    private static List<GridColumn<NodeItem>> columns(Canvas canvas) {
        return List.of(
                NodeItem.nameColumn(canvas),
                GridColumn.<NodeItem>right("INDEX", 0, node -> node.field(SnapshotsView::index))
                        .atLeast(8),
                GridColumn.<NodeItem>right(
                                "SIZE",
                                2,
                                node -> snapshot(node, file -> Text.size(file.getBytes())))
                        .atLeast(7),
                GridColumn.right("AGE", 1, SnapshotsView::age).atLeast(6),
                GridColumn.right("LOG AFTER", 3, node -> node.field(SnapshotsView::entriesAfter)),
                GridColumn.right(
                        "REACHES BACK",
                        0,
                        node -> archive(node, kept -> ShortText.age(kept.getReachMs()))),
                GridColumn.right(
                        "TO INDEX",
                        5,
                        node -> archive(node, kept -> Math.max(1, kept.getBaseIndex()))),
                GridColumn.right(
                        "LOG SIZE",
                        6,
                        node -> node.field(status -> Text.size(status.getLogBytes()))),
                GridColumn.right(
                        "ARCHIVE", 7, node -> archive(node, kept -> Text.size(kept.getBytes()))),
                GridColumn.right("DISK FREE", 8, NodeItem::disk),
                GridColumn.left("STATE", 4, NodeItem::state).styled(NodeItem::stateStyle));
    }

    private static String index(Status status) {
        return status.getSnapshotIndex() == 0 ? "none" : Long.toString(status.getSnapshotIndex());
    }

    private static String entriesAfter(Status status) {
        return ShortText.grouped(Math.max(0, status.getLastIndex() - status.getSnapshotIndex()));
    }

    /** The age is that of the snapshot's last entry, which has its time from the leader. */
    private static String age(NodeItem node) {
        return snapshot(
                node,
                file -> file.getWallTimeMs() == 0
                        ? null
                        : ShortText.age(node.dashboard().logNowMs() - file.getWallTimeMs()));
    }

    /** Formats a fact of a node's newest snapshot, unless it is known only of another one. */
    private static String snapshot(NodeItem node, Function<SnapshotInfo, @Nullable String> fact) {
        SnapshotInfo file = node.dashboard().snapshots().get(node.key());
        return node.field(status -> file == null || file.getIndex() != status.getSnapshotIndex()
                ? null
                : fact.apply(file));
    }

    private static String archive(NodeItem node, Function<ArchiveUsage, Object> fact) {
        return node.field(status -> status.hasArchive() ? fact.apply(status.getArchive()) : null);
    }

    /** Adds the snapshot that a node receives, and the one that it writes, verifies or loads. */
    private static void addWork(
            TextBlock block, Canvas canvas, NodeState node, DashboardState state) {
        Status status = node.status();
        NodeView.Transfer transfer = node.view().transfer();
        TransferPace pace = state.observations().transfers().get(node.key());
        if (transfer != null && pace != null && node.view().isUp()) {
            addWork(
                    block,
                    canvas,
                    TransferWatch.Activity.of(node.name(), pace.estimated(transfer)));
        }
        if (status != null && status.hasSnapshotWork()) {
            addWork(
                    block,
                    canvas,
                    TransferWatch.Activity.of(node.name(), status.getSnapshotWork()));
        }
    }

    private static void addWork(TextBlock block, Canvas canvas, TransferWatch.Activity work) {
        Long rate = work.bytesPerSecond();
        String text = work.text() + (rate == null ? "" : " at " + Phrases.size(rate) + "/s");
        double share = (double) work.doneBytes() / Math.max(1, work.totalBytes());
        block.wrap(canvas, "", text, CellStyle.PLAIN)
                .add(Sparkline.meter(canvas, share, canvas.columns(), CellStyle.GOOD));
    }
}
