package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cli.output.TextPage;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.TextFilter;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dashboard popup that runs a command such as {@code raftctl doctor}, and shows its output. */
public final class ReportPopup implements Popup {
    private static final int MAX_WIDTH = 100;

    /** Messages are long, and are easier to scan if few of them wrap. */
    private static final int MAX_MESSAGES_WIDTH = 200;

    private final PopupWindow window;
    private final ActionRunner actions;
    private final Action.Report report;
    private final String title;

    /** The key that has opened the popup. It also runs the command again. */
    private final char key;

    /** The output of the command, or null until there is any. */
    private @Nullable List<PopupLine> output;

    /** Why the command failed. No filter hides it. */
    private List<PopupLine> problem = List.of();

    private boolean ended;
    private String filter = "";
    private boolean paused;

    /** The newest answer that has come during a pause, or null. */
    private ActionRunner.@Nullable Answer held;

    public ReportPopup(ActionRunner actions, Action.Report report, String title, char key) {
        this.actions = actions;
        this.report = report;
        this.title = title;
        this.key = key;
        window =
                new PopupWindow(report instanceof Action.Messages ? MAX_MESSAGES_WIDTH : MAX_WIDTH);
        run();
    }

    private void run() {
        output = null;
        problem = List.of();
        ended = false;
        paused = false;
        held = null;
        actions.plan(report);
    }

    /**
     * Shows a command's output if it is this popup's. Messages stay at their end, unless the
     * operator has scrolled up.
     */
    public void take(ActionRunner.Answer answer) {
        if (!answer.action().equals(report)) {
            return;
        }
        if (paused) {
            held = answer;
            return;
        }
        if (report instanceof Action.Messages) {
            if (output == null || window.isAtEnd()) {
                window.toEnd();
            }
            output = answer.lines().stream().map(PopupLine::of).toList();
        } else {
            output = answer.page().stream().map(ReportPopup::line).toList();
        }
        ActionRunner.Problem failed = answer.problem();
        problem = failed == null
                ? List.of()
                : Stream.concat(
                                Stream.of(PopupLine.bad(failed.reason())),
                                failed.explanation().stream().map(PopupLine::of))
                        .toList();
        ended = answer.exit() != 0;
    }

    public String filter() {
        return filter;
    }

    /** Shows only the lines that contain {@code text}, ignoring case. */
    public void filter(String text) {
        filter = text;
        if (report instanceof Action.Messages) {
            window.toEnd();
        }
    }

    private boolean follows() {
        return report instanceof Action.Messages && !ended;
    }

    private static PopupLine line(TextPage.Line line) {
        return switch (line.tone()) {
            case BAD -> PopupLine.bad(line.text());
            case WARNING -> PopupLine.warning(line.text());
            default -> PopupLine.of(line.text());
        };
    }

    @Override
    public boolean press(KeyStroke pressed) {
        if (pressed.getKeyType() == KeyType.Escape && !filter.isEmpty()) {
            filter("");
            return true;
        }
        if (output != null && FormControl.isText(pressed)) {
            if (pressed.getCharacter() == key) {
                run();
            } else if (pressed.getCharacter() == 'p' && follows()) {
                togglePause();
            }
        }
        return window.press(pressed);
    }

    private void togglePause() {
        paused = !paused;
        if (held != null) {
            take(held);
            held = null;
        }
    }

    @Override
    public List<String> keys() {
        List<String> keys =
                new ArrayList<>(List.of(filter.isEmpty() ? "Esc close" : "Esc clear", "/ filter"));
        if (output != null) {
            keys.add(!follows() ? key + " run again" : paused ? "p resume" : "p pause");
        }
        if (follows() && !window.isAtEnd()) {
            keys.add("G newest");
        }
        return window.keys(keys.toArray(String[]::new));
    }

    @Override
    public void draw(Canvas canvas) {
        List<PopupLine> lines = window.visible(
                PopupLine.wrap(canvas, lines(), window.columns(canvas)), canvas.rows() - 2);
        String heading = title
                + (paused ? ", paused" : follows() && window.isAtEnd() ? ", live" : "")
                + (filter.isEmpty() ? "" : "; filter: " + filter);
        PopupLine.draw(window.draw(canvas, heading, lines.size()), lines);
    }

    private List<PopupLine> lines() {
        if (output == null) {
            return List.of(PopupLine.of(
                    report instanceof Action.Doctor ? "Checking all nodes..." : "Asking..."));
        }
        List<PopupLine> lines = new ArrayList<>(output);
        TextFilter wanted = new TextFilter(filter);
        lines.removeIf(line -> !wanted.matches(line.text()));
        if (lines.isEmpty() && !output.isEmpty()) {
            lines.add(PopupLine.of(
                    "No match in the " + Phrases.count(output.size(), "line") + " of this window"));
        }
        lines.addAll(problem);
        return lines;
    }
}
