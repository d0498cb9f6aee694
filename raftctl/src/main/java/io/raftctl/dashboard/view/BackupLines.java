package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.LastBackup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.protocol.status.BackupAge;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.stream.Stream;

/** Says when the cluster was last backed up, whether a backup is overdue, and how to make one. */
final class BackupLines {
    private BackupLines() {}

    /** If no node answers, the lines have what the nodes said last. */
    static TextBlock of(Canvas canvas, DashboardState state, boolean mayChange) {
        TextBlock block = new TextBlock();
        ClusterView cluster = state.answered();
        if (cluster == null) {
            return block.wrap(canvas, "", "Unknown, because no node answers", CellStyle.FAINT);
        }
        List<Status> nodes = cluster.members().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .toList();
        String overdue = BackupAge.warning(nodes);
        LastBackup last = LastBackup.of(cluster).orElse(null);
        String text = overdue != null
                ? "Overdue: " + overdue
                : (last == null ? "No backup is recorded" : made(last, state)) + schedule(nodes);
        boolean good = overdue == null && last != null;
        block.wrap(
                canvas,
                canvas.glyph(good ? Glyph.UP : Glyph.WARNING) + " ",
                text + (state.isSilent() ? " (as last known)" : ""),
                good ? CellStyle.GOOD : CellStyle.WARNING);

        if (!state.isSilent() && cluster.leader() == null) {
            block.wrap(
                    canvas,
                    "  ",
                    "To save one node's data: raftctl snapshot save FILE --stale",
                    CellStyle.PLAIN);
        } else if (!state.isSilent() && !good) {
            block.wrap(canvas, "  ", "To back up: raftctl snapshot save DIR/", CellStyle.PLAIN);
        }
        return block;
    }

    private static String made(LastBackup last, DashboardState state) {
        return "Last backup " + ShortText.age(last.ageMs() + state.silentMs()) + " ago, at "
                + Text.clock(last.timeMs(), state.nowMs());
    }

    private static String schedule(List<Status> nodes) {
        return nodes.stream()
                .map(Status::getBackupIntervalMs)
                .filter(ms -> ms > 0)
                .min(Long::compare)
                .map(ms -> "; one is due every " + Phrases.duration(ms))
                .orElse("; no schedule is set");
    }
}
