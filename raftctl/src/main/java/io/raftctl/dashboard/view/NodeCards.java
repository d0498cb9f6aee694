package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftd.protocol.wire.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws each node as a boxed card. Cards hold more detail than table rows, so the dashboard's
 * Overview uses cards on wide screens.
 */
final class NodeCards {
    private static final int MIN_WIDTH = 38;
    private static final int MAX_WIDTH = 60;
    private static final int HEIGHT = 9;
    private static final int NAME = 9;

    private final Canvas canvas;
    private final ViewInput<NodeItem> input;
    private final int across;
    private final int width;

    NodeCards(Canvas canvas, ViewInput<NodeItem> input) {
        this.canvas = canvas;
        this.input = input;
        int max = Math.max(1, (canvas.columns() + 1) / (MIN_WIDTH + 1));
        this.across = Math.max(1, Math.min(max, input.items().size()));
        this.width = Math.min(MAX_WIDTH, (canvas.columns() + 1) / across - 1);
    }

    private int lines() {
        return (input.items().size() + across - 1) / across;
    }

    /** Returns true if there are cards and all of them fit on the canvas. */
    boolean fit() {
        return !input.items().isEmpty() && lines() * HEIGHT <= canvas.rows();
    }

    /** Draws the cards and returns the number of rows used. */
    int draw() {
        for (int i = 0; i < input.items().size(); i++) {
            int left = i % across * (width + 1);
            int top = i / across * HEIGHT;
            draw(
                    canvas.part(left, top, width, HEIGHT),
                    input.items().get(i),
                    i == input.selected());
        }
        return lines() * HEIGHT;
    }

    private void draw(Canvas card, NodeItem item, boolean selected) {
        String mark = selected ? card.glyph(Glyph.SELECTED) + " " : "";
        Canvas inner = card.box(
                "", item.valueStyle() == CellStyle.FAINT ? CellStyle.FAINT : CellStyle.PLAIN);
        String title = " " + mark + item.label(card) + " ";
        card.put(2, 0, card.columns() - 4, title, selected ? CellStyle.SELECTED : item.style());
        inner.put(0, 0, item.role(), item.valueStyle());
        inner.putRight(15, 0, item.nodeState().view().address(), CellStyle.FAINT);
        String note = item.note();
        inner.put(0, 1, item.state() + (note.isEmpty() ? "" : ": " + note), item.stateStyle());
        int half = inner.columns() / 2;
        Canvas left = inner.part(0, 2, half - 1, 5);
        Canvas right = inner.part(half, 2, inner.columns() - half, 5);
        put(left, 0, "term", item.field(Status::getTerm), item);
        put(right, 0, "vote", item.field(Status::getVotedFor), item);
        put(left, 1, "follows", item.field(Status::getLeader), item);
        put(right, 1, "contact", item.contact(), item);
        put(left, 2, "commit", item.field(Status::getCommitIndex), item);
        put(right, 2, "applied", item.field(Status::getAppliedIndex), item);
        put(left, 3, "lag", item.lag(), item);
        put(right, 3, "disk", item.disk(), item);
        put(left, 4, "force", item.fsync(), item);
        put(right, 4, "ops", item.field(s -> ShortText.rate((Double) s.getOpsPerSecond())), item);
        List<@Nullable Double> ops = PerformanceView.ops(item).values();
        int from = half + NAME + 7;
        inner.put(
                from,
                6,
                Sparkline.of(ops, inner.columns() - from, card.glyph(Glyph.RAMP)),
                CellStyle.FAINT);
    }

    private static void put(Canvas half, int row, String name, String value, NodeItem item) {
        half.put(0, row, NAME, name, CellStyle.FAINT);
        half.put(NAME, row, value, item.valueStyle());
    }
}
