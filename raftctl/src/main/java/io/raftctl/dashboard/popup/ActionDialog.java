package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftctl.dashboard.model.DashboardState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard dialog for an action that changes the cluster. It collects the inputs, shows the
 * result of a dry run (the plan), and runs the action when the operator confirms. The operator can
 * confirm only after the dry run has succeeded.
 */
public final class ActionDialog implements Popup {
    private static final int WIDTH = 72;

    /**
     * The number of screen rows above the first node in the table of nodes. These rows hold the
     * tabs, the panel's title and the table's header.
     */
    private static final int ROWS_ABOVE_NODES = 3;

    private enum Phase {
        ASKING,
        PLANNING,
        PLANNED,
        RUNNING,
        DONE
    }

    private final ActionForm form;
    private final ActionRunner actions;
    private final Supplier<DashboardState> state;
    private final PopupWindow window = new PopupWindow(WIDTH);

    /** The field in which the operator types a confirmation, or null if the button is enough. */
    private final FormControl.@Nullable Input confirmation;

    /** The text that the operator must type into that field. */
    private final @Nullable String expected;

    private Phase phase = Phase.ASKING;
    /** The action being planned or run, or null while the dialog waits for input. */
    private @Nullable Action action;
    /** The result of the latest request, or null until it arrives. */
    private @Nullable Answer answer;
    /** The index of the focused element. The controls come first, then the buttons. */
    private int focus;

    private String hint = "";

    /** Opens the dialog. {@code state} supplies the latest state, which must include a poll. */
    public ActionDialog(ActionForm form, ActionRunner actions, Supplier<DashboardState> state) {
        this.form = form;
        this.actions = actions;
        this.state = state;
        this.expected = expected(actions.production(), form.confirmation());
        this.confirmation = expected == null
                ? null
                : new FormControl.Input("Type " + expected + " to confirm:");
        if (form.action() != null) {
            plan();
            focusFirstButton();
        }
    }

    private static @Nullable String expected(@Nullable String context, @Nullable String subject) {
        return context == null ? subject : subject == null ? context : context + "/" + subject;
    }

    /** Shows a result, unless it belongs to an outdated request. */
    public void take(Answer newAnswer) {
        boolean wanted = phase == Phase.PLANNING && newAnswer.planned()
                || phase == Phase.RUNNING && !newAnswer.planned();
        if (wanted && newAnswer.action().equals(action)) {
            answer = newAnswer;
            phase = newAnswer.planned() ? Phase.PLANNED : Phase.DONE;
            window.rewind();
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
        if (phase == Phase.DONE
                && answer != null
                && FailureLines.isHalfDone(answer)
                && FormControl.isText(key)
                && key.getCharacter() == form.key) {
            plan();
            focusFirstButton();
            return true;
        }
        if (pressControl(key)) {
            refresh();
            return true;
        }
        switch (key.getKeyType()) {
            case Tab, ArrowRight -> moveFocus(1);
            case ReverseTab, ArrowLeft -> moveFocus(-1);

            case Enter -> {
                return enter();
            }
            default -> window.press(key);
        }
        return true;
    }

    /**
     * Offers a key to the focused control, and returns true if the key was consumed.
     *
     * <p>If a push button has the focus, some keys still reach a control. Text that continues the
     * confirmation goes to its field. Up and Down go to the radio buttons, unless the dialog needs
     * these keys for scrolling. Other text, such as a "y" out of habit, goes nowhere.
     */
    private boolean pressControl(KeyStroke key) {
        List<FormControl> controls = controls();
        if (focus >= controls.size() && FormControl.isText(key) && !hasStarted()) {
            if (confirmation == null
                    || expected == null
                    || !expected.startsWith(confirmation.text() + key.getCharacter())) {
                hint = expected == null
                        ? "Choose a button with Tab, then press Enter."
                        : "Type " + expected + " to confirm.";
                return false;
            }
            focus = controls.indexOf(confirmation);
        }
        if (focus < controls.size()) {
            return controls.get(focus).press(key);
        }
        for (int i = 0; i < controls.size(); i++) {
            boolean vertical =
                    key.getKeyType() == KeyType.ArrowUp || key.getKeyType() == KeyType.ArrowDown;
            if (controls.get(i) instanceof FormControl.Choice choice
                    && vertical
                    && !window.scrolls()) {
                focusFirstButton();
                return choice.press(key);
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
            boolean typed = form.controls().getFirst() instanceof FormControl.Input;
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
            hint = "Fill in all fields first.";
            focus = 0;
            phase = Phase.ASKING;
        } else {
            phase = Phase.PLANNING;
            actions.plan(action);
        }
    }

    /** Handles Enter, and returns true if the dialog stays open. */
    private boolean enter() {
        if (focus < controls().size()) {
            // Enter goes on, so it passes over Cancel. Without a plan, there is nowhere to go yet.
            moveFocus(focus + 1 < controls().size() ? 1 : buttons().size() > 1 ? 2 : 0);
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
        } else if (confirmation == null || confirmation.text().equals(expected)) {
            perform();
        } else {
            hint = "Type " + expected + " first.";
            focus = controls().indexOf(confirmation);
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

    /** Returns true if the dry run has succeeded, and has found something to do. */
    private boolean isAllowed() {
        return phase == Phase.PLANNED
                && answer != null
                && answer.exit() == 0
                && form.hasWork(answer);
    }

    /** Returns the editable controls. None is editable once the action has started. */
    private List<FormControl> controls() {
        return hasStarted()
                ? List.of()
                : Stream.concat(form.controls().stream(), Stream.ofNullable(confirmation))
                        .toList();
    }

    private boolean hasStarted() {
        return phase == Phase.RUNNING || phase == Phase.DONE;
    }

    /** Returns true if the operator has confirmed the action and its result has not arrived yet. */
    public boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Returns the progress or the result in one line, for use after the dialog has closed. */
    public String summary(Canvas canvas) {
        return body().getFirst().shown(canvas);
    }

    private ClusterView cluster() {
        return Objects.requireNonNull(state.get().polled());
    }

    private List<String> buttons() {
        return switch (phase) {
            case ASKING -> List.of("Cancel", "Check");
            case PLANNING -> List.of("Cancel");
            case PLANNED -> List.of("Cancel", isAllowed() ? form.button : "Check again");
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
        int columns = window.columns(canvas);
        List<PopupLine> head = new ArrayList<>();
        List<PopupLine> body = PopupLine.wrap(canvas, body(), columns);
        List<PopupLine> foot = new ArrayList<>();
        if (!hasStarted()) {
            head.addAll(form.introduction(cluster()));
        }
        List<FormControl> controls = controls();
        for (int i = 0; i < controls.size(); i++) {
            (i < form.controls().size() ? head : foot)
                    .addAll(controls.get(i).lines(canvas, columns, i == focus));
        }
        if (!head.isEmpty()) {
            head.add(PopupLine.BLANK);
        }
        foot.add(new PopupLine(null, hint, CellStyle.WARNING));

        // The border and the buttons take three rows. If the dialog would cover the table of nodes,
        // drop the dialog's blank lines.
        int rows = canvas.rows() - 3;
        if (head.size() + body.size() + foot.size()
                > rows - ROWS_ABOVE_NODES - state.get().nodes().size()) {
            List.of(head, body, foot)
                    .forEach(part -> part.removeIf(line -> line.text().isEmpty()));
        }
        List<PopupLine> lines = new ArrayList<>(head);
        lines.addAll(window.visible(body, rows - head.size() - foot.size()));
        lines.addAll(foot);
        Canvas inside = window.draw(canvas, form.title, lines.size() + 1);
        PopupLine.draw(inside, lines);
        drawButtons(inside.below(lines.size()));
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

    @Override
    public List<String> keys() {
        return switch (phase) {
            case RUNNING -> window.keys("Esc close (the change continues)");
            case DONE -> window.keys("Enter close");
            default -> window.keys("Tab next", "Enter choose", "Esc cancel");
        };
    }

    private List<PopupLine> body() {
        ClusterView cluster = cluster();
        if (answer == null) {
            return List.of(PopupLine.of(
                    switch (phase) {
                        case ASKING ->
                            "Start raftd --join on the new node first. Then enter its id"
                                    + " and its address (HOST:PORT). You will see the plan before"
                                    + " anything changes.";
                        case RUNNING -> form.progress(cluster) + "...";
                        default -> "Checking...";
                    }));
        }
        if (answer.exit() != 0) {
            return FailureLines.of(answer, form.key);
        }
        if (answer.planned()) {
            return paragraphs(
                    form.plan(answer, cluster),
                    List.of(PopupLine.of("Equivalent command: raftctl " + form.command())));
        }
        return paragraphs(
                form.result(answer, cluster, state.get().changes()),
                form.isVisibleIn(cluster) ? form.problems(cluster) : List.of());
    }

    private static List<PopupLine> paragraphs(List<PopupLine> first, List<PopupLine> second) {
        return second.isEmpty()
                ? first
                : Stream.of(first, List.of(PopupLine.BLANK), second)
                        .flatMap(List::stream)
                        .toList();
    }
}
