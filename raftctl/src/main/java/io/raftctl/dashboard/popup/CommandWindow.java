package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.CommandShell;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the output of a typed command. It has no side borders, so that a table for 80 columns fits
 * a window of that width.
 */
public final class CommandWindow {
    private final PopupWindow window = new PopupWindow(Integer.MAX_VALUE);
    private CommandShell.@Nullable Progress progress;

    /** The wrapped output, which is kept because wrapping a long one takes time. */
    private List<PopupLine> lines = List.of();

    private int wrappedColumns;

    /**
     * Shows a command's progress. A quick result is shown from its start. Otherwise the window
     * follows the end, unless the operator has scrolled up and there is no question or error.
     */
    public void show(CommandShell.Progress next) {
        boolean first = progress == null || progress.output().isEmpty();
        boolean ended = next.phase() == CommandShell.Phase.ENDED;
        boolean asks = !ended && next.phase() != CommandShell.Phase.RUNNING;
        if (first && ended && next.exit() == 0) {
            window.rewind();
        } else if (first || asks || !next.error().isEmpty() || window.isAtEnd()) {
            window.toEnd();
        }
        progress = next;
        wrappedColumns = 0;
    }

    /** Scrolls if the key is a movement key. Returns false for Enter and Esc. */
    public boolean press(KeyStroke key) {
        return window.press(key);
    }

    /** Returns the given hints, followed by those for scrolling. */
    public List<String> keys(String... own) {
        return window.keys(own);
    }

    /** Draws the window at the bottom of the canvas. */
    public void draw(Canvas canvas, boolean stopping) {
        if (progress == null) {
            return;
        }
        if (wrappedColumns != canvas.columns()) {
            wrappedColumns = canvas.columns();
            lines = wrapped(canvas, progress);
        }
        String state = switch (progress.phase()) {
            case ENDED, LEAVING -> progress.exit() == 0 ? "done" : "exit code " + progress.exit();
            case ASKING, ASKING_SECRET -> "waiting for you";
            case RUNNING -> stopping ? "stopping" : "running";
        };
        PopupWindow.drawBand(
                canvas,
                progress.command(),
                state + (progress.cut() ? "; earlier output was dropped" : ""),
                window.visible(lines, canvas.rows() - 1));
    }

    private static List<PopupLine> wrapped(Canvas canvas, CommandShell.Progress progress) {
        List<PopupLine> lines = new ArrayList<>();
        for (String line : progress.output()) {
            canvas.wrap(line, canvas.columns()).forEach(part -> lines.add(PopupLine.of(part)));
        }
        CellStyle style = CellStyle.BAD;
        for (String line : progress.error()) {
            for (String part : canvas.wrap(line, canvas.columns())) {
                lines.add(new PopupLine(null, part, style));
            }
            style = CellStyle.PLAIN;
        }
        return lines;
    }
}
