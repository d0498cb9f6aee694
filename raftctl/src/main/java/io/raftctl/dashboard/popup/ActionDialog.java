package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard dialog for an action that changes the cluster. It collects the inputs, shows the
 * result of a dry run (the plan), and runs the action when the operator confirms. The operator can
 * confirm only after the dry run has succeeded.
 */
public final class ActionDialog implements Popup {
    private static final int WIDTH = 72;

    private enum Phase {
        ASKING,
        PLANNING,
        PLANNED,
        RUNNING,
        DONE
    }

    private final ActionForm form;
    private final ActionRunner actions;
    private Phase phase = Phase.ASKING;
    /** The action being planned or run, or null while the dialog waits for input. */
    private @Nullable Action action;
    /** The result of the latest request, or null until it arrives. */
    private @Nullable Answer answer;
    /** The index of the focused element. The controls come first, then the buttons. */
    private int focus;

    private int top;
    private int maxTop = Integer.MAX_VALUE;
    private String hint = "";

    public ActionDialog(ActionForm form, ActionRunner actions) {
        this.form = form;
        this.actions = actions;
        if (form.action() != null) {
            plan();
            focusFirstButton();
        }
    }

    /** Shows a result, unless it belongs to an outdated request. */
    public void take(Answer newAnswer) {
        boolean wanted = phase == Phase.PLANNING && newAnswer.planned()
                || phase == Phase.RUNNING && !newAnswer.planned();
        if (wanted && newAnswer.action().equals(action)) {
            answer = newAnswer;
            phase = newAnswer.planned() ? Phase.PLANNED : Phase.DONE;
            top = 0;
            if (focus >= controls().size()) {
                focusFirstButton();
            }
        }
    }

    @Override
    public boolean press(KeyStroke key) {
        hint = "";
        if (key.getKeyType() == KeyType.Escape) {
            return false;
        }
        if (pressControl(key)) {
            refresh();
            return true;
        }
        switch (key.getKeyType()) {
            case Tab, ArrowRight -> moveFocus(1);
            case ReverseTab, ArrowLeft -> moveFocus(-1);
            case ArrowDown -> top = Math.min(maxTop, top + 1);
            case ArrowUp -> top = Math.max(0, top - 1);
            case Enter -> {
                return enter();
            }
            default -> {}
        }
        return true;
    }

    /**
     * Offers a key to the focused control. If a button has the focus, typed text goes to the first
     * input field. Returns true if the key was consumed.
     */
    private boolean pressControl(KeyStroke key) {
        List<FormControl> controls = controls();
        if (focus < controls.size()) {
            return controls.get(focus).press(key);
        }
        for (int i = 0; i < controls.size(); i++) {
            if (controls.get(i) instanceof FormControl.Input input && FormControl.isText(key)) {
                focus = i;
                return input.press(key);
            }
        }
        return false;
    }

    /**
     * Discards the plan if the inputs now describe a different action. If the form has no text
     * fields, a new dry run starts at once.
     */
    private void refresh() {
        Action wanted = form.action();
        if (wanted == null || !wanted.equals(action)) {
            boolean typed = form.controls().get(0) instanceof FormControl.Input;
            if (typed || wanted == null) {
                phase = Phase.ASKING;
                action = null;
                answer = null;
            } else {
                plan();
            }
        }
    }

    private void plan() {
        action = form.action();
        answer = null;
        if (action == null) {
            hint = "Something has to be filled in first.";
            phase = Phase.ASKING;
        } else {
            phase = Phase.PLANNING;
            actions.plan(action);
        }
    }

    /** Handles Enter, and returns true if the dialog stays open. */
    private boolean enter() {
        if (focus < controls().size()) {
            moveFocus(1);
            return true;
        }
        int button = focus - controls().size();
        if (button == 0) {
            return false;
        }
        if (!isAllowed()) {
            plan();
            if (phase == Phase.PLANNING) {
                focusFirstButton();
            }
        } else if (form.isConfirmed()) {
            perform();
        } else {
            hint = form.controls().get(0).label() + " first.";
            focus = 0;
        }
        return true;
    }

    private void perform() {
        if (action != null) {
            phase = Phase.RUNNING;
            answer = null;
            focus = 0;
            actions.perform(action);
        }
    }

    /** Returns true if the dry run has succeeded. */
    private boolean isAllowed() {
        return phase == Phase.PLANNED && answer != null && answer.exit() == 0;
    }

    /** Returns the editable controls. None is editable once the action has started. */
    private List<FormControl> controls() {
        return phase == Phase.RUNNING || phase == Phase.DONE ? List.of() : form.controls();
    }

    private List<String> buttons() {
        return switch (phase) {
            case ASKING -> List.of("Cancel", "Plan");
            case PLANNING -> List.of("Cancel");
            case PLANNED -> List.of("Cancel", isAllowed() ? form.buttonLabel() : "Plan again");
            case RUNNING, DONE -> List.of("Close");
        };
    }

    private void moveFocus(int by) {
        int count = controls().size() + buttons().size();
        focus = Math.floorMod(focus + by, count);
    }

    private void focusFirstButton() {
        focus = controls().size();
    }

    @Override
    public void draw(Canvas canvas) {
        int width = Math.min(WIDTH, canvas.columns() - 4);
        List<String> lines = new ArrayList<>();
        for (String line : lines()) {
            lines.addAll(canvas.wrap(line, width - 6));
        }
        int fixed = form.controls().size() + 7;
        int shown = Math.max(1, Math.min(lines.size(), canvas.rows() - 2 - fixed));
        Canvas box = canvas.middle(width, shown + fixed);
        Canvas inside = box.box(form.title(), CellStyle.STRONG);
        int row = drawControls(inside);
        inside.put(0, row++, heading(), CellStyle.STRONG);
        maxTop = Math.max(0, lines.size() - shown);
        top = Math.min(top, maxTop);
        for (int i = 0; i < shown && top + i < lines.size(); i++) {
            inside.put(2, row++, lines.get(top + i), CellStyle.PLAIN);
        }
        if (maxTop > 0) {
            inside.putRight(0, row, "up and down scroll", CellStyle.FAINT);
        }
        inside.put(0, row++, hint, CellStyle.WARNING);
        drawButtons(inside.below(row + 1));
    }

    /** Draws the controls and returns the number of rows used. */
    private int drawControls(Canvas inside) {
        int row = 0;
        for (FormControl control : form.controls()) {
            boolean focused = focus == row && !controls().isEmpty();
            String mark = focused ? inside.glyph(Glyph.SELECTED) : " ";
            inside.put(
                    0,
                    row,
                    mark + " " + control.label() + ": " + control.shown(),
                    focused ? CellStyle.SELECTED : CellStyle.PLAIN);
            row++;
        }
        return row + 1;
    }

    private void drawButtons(Canvas line) {
        List<String> buttons = buttons();
        int column = 0;
        for (int i = 0; i < buttons.size(); i++) {
            boolean focused = focus == controls().size() + i;
            String mark = focused ? line.glyph(Glyph.SELECTED) : " ";
            String text = mark + "[ " + buttons.get(i) + " ]";
            line.put(column, 0, text, focused ? CellStyle.SELECTED : CellStyle.PLAIN);
            column += line.width(text) + 3;
        }
    }

    private String heading() {
        String outcome = answer == null ? "" : ExitCodeText.of(answer.exit());
        return switch (phase) {
            case ASKING -> "Nothing is changed before you have seen the plan.";
            case PLANNING -> "Finding out what it would change...";
            case PLANNED -> isAllowed() ? "What it would change:" : "It cannot be done: " + outcome;
            case RUNNING -> "Being done...";
            case DONE -> "Outcome: " + outcome;
        };
    }

    private List<String> lines() {
        if (answer == null) {
            return List.of();
        }
        return answer.lines().isEmpty() ? List.of("(nothing was said)") : answer.lines();
    }
}
