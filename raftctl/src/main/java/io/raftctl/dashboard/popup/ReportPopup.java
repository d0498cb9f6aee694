package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import io.raftctl.cli.output.TextPage;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import java.util.ArrayList;
import java.util.List;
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

    private boolean ended;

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
        ended = false;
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
        List<PopupLine> lines = new ArrayList<>();
        if (report instanceof Action.Messages) {
            answer.lines().forEach(line -> lines.add(PopupLine.of(line)));
            if (output == null || window.isAtEnd()) {
                window.toEnd();
            }
        } else {
            answer.page().forEach(line -> lines.add(line(line)));
        }
        ActionRunner.Problem problem = answer.problem();
        if (problem != null) {
            lines.add(PopupLine.bad(problem.reason()));
            problem.explanation().forEach(line -> lines.add(PopupLine.of(line)));
        }
        output = lines;
        ended = answer.exit() != 0;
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
        if (output != null && FormControl.isText(pressed) && pressed.getCharacter() == key) {
            run();
        }
        return window.press(pressed);
    }

    @Override
    public void draw(Canvas canvas) {
        String waiting = report instanceof Action.Doctor ? "Checking all nodes..." : "Asking...";
        List<PopupLine> all = output == null ? List.of(PopupLine.of(waiting)) : output;
        List<PopupLine> lines = window.visible(
                PopupLine.wrap(canvas, all, window.columns(canvas)), canvas.rows() - 2);
        String state = !(report instanceof Action.Messages) || ended
                ? key + " run again"
                : window.isAtEnd() ? "live" : "G newest";
        PopupLine.draw(window.draw(canvas, title, lines.size(), state + "   Esc close"), lines);
    }
}
