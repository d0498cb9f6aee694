package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.popup.ChoicesWindow;
import io.raftctl.dashboard.popup.CommandWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's command line: the prompt that {@code :} opens, and the window of the last
 * command. While either is open, it receives all keys.
 */
final class CommandLine {
    private final CommandShell shell;

    /** The command being typed, or null. */
    private @Nullable LineEditor command;

    private Map<String, String> choices = Map.of();

    /** The earlier commands and then the new one, each as the operator has left it. */
    private List<String> history = List.of();

    private int recalled;
    private @Nullable CommandWindow window;
    private CommandShell.Phase phase = CommandShell.Phase.ENDED;

    /** The answer being typed, or null. */
    private @Nullable LineEditor answer;

    /**
     * The keys that have come since the last answer, such as the further lines of a pasted text. It
     * is null before the first question, so that no earlier key can answer that.
     */
    private @Nullable Deque<KeyStroke> ahead;

    private boolean stopping;

    CommandLine(CommandShell shell) {
        this.shell = shell;
    }

    /** Opens the prompt with the start of a command. */
    void open(String start) {
        command = new LineEditor(start);
        history = new ArrayList<>(shell.history());
        history.add(start);
        recalled = history.size() - 1;
    }

    /** Drops a command that has not been entered yet. */
    void closePrompt() {
        command = null;
        choices = Map.of();
    }

    boolean isOpen() {
        return command != null || window != null;
    }

    private boolean isRunning() {
        return phase != CommandShell.Phase.ENDED;
    }

    /** Ctrl-C works like Esc, except that it quits the dashboard while a command is stopping. */
    boolean takesCtrlC() {
        return isOpen() && !(isRunning() && stopping);
    }

    /** Returns whether the operator has asked to leave this dashboard. */
    boolean hasLeft() {
        return phase == CommandShell.Phase.LEAVING;
    }

    void take(CommandShell.Progress progress) {
        boolean changed = phase != progress.phase();
        phase = progress.phase();
        if (changed) {
            boolean asks =
                    phase == CommandShell.Phase.ASKING || phase == CommandShell.Phase.ASKING_SECRET;
            answer = asks && !stopping ? new LineEditor("") : null;
            while (answer != null && ahead != null && !ahead.isEmpty()) {
                reply(answer, ahead.removeFirst());
            }
        }
        if (window != null) {
            window.show(progress);
        }
    }

    /** Ignores a completion if the operator has typed on. */
    void take(UiEvent.Completed completed) {
        if (command != null && command.beforeCursor().equals(completed.typed())) {
            command.replaceStart(completed.text());
            choices = completed.choices();
        }
    }

    void press(KeyStroke key, int columns) {
        String name = KeyMap.name(key);
        boolean scrolls = List.of("ArrowUp", "ArrowDown", "PageUp", "PageDown").contains(name);
        if (command != null) {
            edit(command, key, columns);
        } else if (isRunning() && (name.equals("Escape") || name.equals("^c"))) {
            stopping = true;
            answer = null;
            shell.stop();
        } else if (answer != null && !scrolls) {
            reply(answer, key);
        } else if (isRunning() && ahead != null && !scrolls) {
            ahead.add(key);
        } else if (!isRunning() && name.equals(":")) {
            open("");
        } else if (!isRunning() && name.equals("q")) {
            phase = CommandShell.Phase.LEAVING;
        } else if (window != null && (name.equals("^c") || !window.press(key)) && !isRunning()) {
            window = null;
        }
    }

    private void reply(LineEditor line, KeyStroke key) {
        String name = KeyMap.name(key);
        if (name.equals("Enter") || name.equals("^d") && line.text().isEmpty()) {
            shell.answer(name.equals("Enter") ? line.text() : null);
            answer = null;
            ahead = ahead == null ? new ArrayDeque<>() : ahead;
        } else {
            line.press(key);
        }
    }

    private void edit(LineEditor line, KeyStroke key, int columns) {
        choices = Map.of();
        switch (KeyMap.name(key)) {
            case "Escape", "^c" -> closePrompt();
            case "Tab" -> shell.complete(line.beforeCursor());
            case "ArrowUp", "^p" -> recall(line, -1);
            case "ArrowDown", "^n" -> recall(line, 1);
            case "Enter" -> {
                closePrompt();
                if (!line.text().isBlank()) {
                    window = new CommandWindow();
                    phase = CommandShell.Phase.RUNNING;
                    stopping = false;
                    ahead = null;
                    shell.run(line.text(), columns);
                }
            }
            default -> line.press(key);
        }
    }

    private void recall(LineEditor line, int by) {
        history.set(recalled, line.text());
        recalled = Math.clamp(recalled + by, 0, history.size() - 1);
        command = new LineEditor(history.get(recalled));
    }

    /** Draws the windows and the last line of the screen. */
    void draw(ScreenFrame frame, KeyLine keys) {
        Canvas canvas = frame.cover();
        if (!choices.isEmpty()) {
            ChoicesWindow.draw(canvas, choices);
        } else if (window != null) {
            window.draw(canvas, stopping);
        }

        if (command != null) {
            frame.drawBottom(hinted(
                    canvas,
                    command.line(canvas, ":", canvas.columns()),
                    "Tab complete  Up history  Esc cancel"));
        } else if (answer != null) {
            LineEditor shown = phase == CommandShell.Phase.ASKING ? answer : new LineEditor("");
            frame.drawBottom(hinted(
                    canvas,
                    shown.line(canvas, "> ", canvas.columns()),
                    "Enter answer  ^D end input  Esc stop"));
        } else if (window != null) {
            frame.drawBottom(keys.of(
                    !isRunning()
                            ? window.keys("Esc close", ": command", "q quit")
                            : window.keys(stopping ? "^C quit" : "Esc stop")));
        }
    }

    /** Adds the hints at the right edge, for as long as the text leaves space for them. */
    private static Spans hinted(Canvas canvas, Spans line, String hints) {
        int gap = canvas.columns() - canvas.width(line) - hints.length();
        return gap < 2 ? line : line.add(" ".repeat(gap) + hints, CellStyle.FAINT);
    }
}
