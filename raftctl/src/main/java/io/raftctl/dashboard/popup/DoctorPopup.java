package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.output.TextPage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The dashboard popup that runs {@code raftctl doctor} and lists its findings. */
public final class DoctorPopup implements Popup {
    private static final int MAX_WIDTH = 100;

    private final PopupWindow window = new PopupWindow(MAX_WIDTH);
    private final ActionRunner actions;

    /** The output of the command, or null while it runs. */
    private @Nullable List<PopupLine> findings;

    public DoctorPopup(ActionRunner actions) {
        this.actions = actions;
        run();
    }

    private void run() {
        findings = null;
        actions.plan(new Action.Doctor());
    }

    /** Shows the output of a finished command if that command was {@code doctor}. */
    public void take(ActionRunner.Answer answer) {
        if (answer.action() instanceof Action.Doctor) {
            List<PopupLine> lines = new ArrayList<>();
            answer.page().forEach(line -> lines.add(line(line)));
            ActionRunner.Problem problem = answer.problem();
            if (problem != null) {
                lines.add(PopupLine.bad(problem.reason()));
                problem.explanation().forEach(line -> lines.add(PopupLine.of(line)));
            }
            findings = lines;
        }
    }

    private static PopupLine line(TextPage.Line line) {
        return switch (line.tone()) {
            case BAD -> PopupLine.bad(line.text());
            case WARNING -> PopupLine.warning(line.text());
            default -> PopupLine.of(line.text());
        };
    }

    @Override
    public boolean press(KeyStroke key) {
        if (findings != null && FormControl.isText(key) && key.getCharacter() == 'd') {
            run();
        }
        return window.press(key);
    }

    @Override
    public void draw(Canvas canvas) {
        List<PopupLine> all =
                findings == null ? List.of(PopupLine.of("Checking all nodes...")) : findings;
        List<PopupLine> lines = window.visible(
                PopupLine.wrap(canvas, all, window.columns(canvas)), canvas.rows() - 2);
        PopupLine.draw(
                window.draw(canvas, "Doctor", lines.size(), "d run again   Esc close"), lines);
    }
}
