package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.graphics.TextGraphics;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import io.raftctl.cli.output.Details.Field;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.KeyBrowser;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.dashboard.model.LogBrowser;
import io.raftctl.dashboard.model.LogPlace;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.Playback;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.popup.ActionDialog;
import io.raftctl.dashboard.popup.ActionForm;
import io.raftctl.dashboard.popup.AddForm;
import io.raftctl.dashboard.popup.DetailsPopup;
import io.raftctl.dashboard.popup.HelpPopup;
import io.raftctl.dashboard.popup.InstallForm;
import io.raftctl.dashboard.popup.Popup;
import io.raftctl.dashboard.popup.RemoveForm;
import io.raftctl.dashboard.popup.ReplaceForm;
import io.raftctl.dashboard.popup.ReportPopup;
import io.raftctl.dashboard.popup.SnapshotForm;
import io.raftctl.dashboard.popup.TransferForm;
import io.raftctl.dashboard.popup.UndoForm;
import io.raftctl.dashboard.view.KeyRow;
import io.raftctl.dashboard.view.LogPane;
import io.raftctl.dashboard.view.NodeItem;
import io.raftctl.dashboard.view.NodePage;
import io.raftctl.dashboard.view.Pane;
import io.raftctl.dashboard.view.ViewItem;
import io.raftctl.dashboard.view.Zoom;
import io.raftd.text.InvalidInputException;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's user interface. It handles keystrokes and the results of polling the cluster. It
 * also keeps track of the current view and popup, and draws the screen. This class is not
 * thread-safe.
 */
public final class Dashboard {
    private static final int PAGE = ScreenFrame.ROWS - 10;

    private static final String TOO_SMALL =
            "Changes need a " + ScreenFrame.COLUMNS + "x" + ScreenFrame.ROWS + " window";

    private final DashboardOptions options;
    private final ActionRunner actions;
    private final KeyBrowser browser;
    private final LogBrowser logBrowser;
    private final LogPane log;
    private final List<Pane<?>> panes;
    private final Mouse mouse = new Mouse();

    /** Null if no commands can be run, as in a replay. */
    private final @Nullable CommandLine commands;
    /** The cluster's state as of the latest poll. */
    private DashboardState latest = DashboardState.EMPTY;
    /**
     * The state on the screen. It differs from {@link #latest} only while the display is paused.
     */
    private DashboardState shown = DashboardState.EMPTY;

    private int current;
    private Zoom zoom = Zoom.MINUTE;
    private boolean paused;

    private boolean replayEnded;
    private boolean quit;
    private int columns = ScreenFrame.COLUMNS;
    private int rows = ScreenFrame.ROWS;
    private String message = "";
    private @Nullable Prompt prompt;
    private @Nullable Popup popup;
    /** The item in the details popup, or null if that popup is not open. */
    private @Nullable ViewItem detailsItem;
    /**
     * The page with the details of one node, or null if no such page is open. An open page is drawn
     * instead of the current view.
     */
    private @Nullable NodePage page;

    /**
     * The dialog of the latest action. The dialog receives the action's result even if the operator
     * has already closed the dialog.
     */
    private @Nullable ActionDialog dialog;
    /** Whether the message is the progress or the result of the latest action. */
    private boolean showsAction;

    /** Creates a dashboard without a command line. */
    public Dashboard(
            DashboardOptions options,
            ActionRunner actions,
            @Nullable KeyReader keys,
            @Nullable LogReader entries) {
        this(options, actions, keys, entries, null);
    }

    /**
     * Creates a dashboard. A reader or the shell is null if there is nothing to ask, as in a
     * replay.
     */
    public Dashboard(
            DashboardOptions options,
            ActionRunner actions,
            @Nullable KeyReader keys,
            @Nullable LogReader entries,
            @Nullable CommandShell shell) {
        commands = shell == null ? null : new CommandLine(shell);
        browser = new KeyBrowser(keys);
        logBrowser = new LogBrowser(entries);
        log = new LogPane(logBrowser);
        panes = Pane.all(log, browser);
        this.options = options;
        this.actions = actions;
    }

    /** Handles one event. */
    public void on(UiEvent event) {
        switch (event) {
            case UiEvent.Pressed pressed -> {
                if (pressed.key() instanceof MouseAction action) {
                    point(action);
                } else {
                    press(pressed.key());
                }
            }
            case UiEvent.Polled polled -> {
                if (latest.isReplacedIn(polled.poll())) {
                    // A change that was planned for one cluster must not be confirmed for another.
                    closePopup();
                    if (commands != null) {
                        commands.closePrompt();
                    }
                    logBrowser.forget();
                    paused = false;
                    message = "The nodes now belong to another cluster, "
                            + polled.poll().cluster().clusterId();
                }
                boolean opening = latest.events().isEmpty();
                update(latest.with(polled.poll()));
                zoom = opening && zoom == Zoom.MINUTE ? Zoom.atOpening(latest) : zoom;
            }
            case UiEvent.KeysListed listed -> {
                browser.take(listed.answer());
                panes.forEach(pane -> pane.update(shown));
            }
            case UiEvent.KeyRead read -> browser.take(read.answer());
            case UiEvent.LogRead read -> logBrowser.take(read.request(), read.answer());
            case UiEvent.Ticked ticked -> update(latest.at(ticked.timeMs()));
            case UiEvent.Answered answered -> take(answered.answer());
            case UiEvent.CommandRan ran -> Objects.requireNonNull(commands).take(ran.progress());
            case UiEvent.Completed completed -> Objects.requireNonNull(commands).take(completed);
            case UiEvent.Resized resized -> {
                columns = resized.columns();
                rows = resized.rows();
            }
            case UiEvent.Ended _ -> replayEnded = true;
        }
        if (latest.polled() != null && (showsLog() || log.isSearching())) {
            log.readOn(shown, latest.polled());
        }
    }

    /** Returns true once the operator has quit. */
    public boolean hasQuit() {
        return quit || commands != null && commands.hasLeft();
    }

    /**
     * Returns whether Ctrl-C is meant for the command line now, instead of ending the dashboard.
     */
    public boolean takesCtrlC() {
        return commands != null && commands.takesCtrlC();
    }

    private boolean showsCommand() {
        return commands != null && commands.isOpen();
    }

    /** Returns the zero-based index of the current view. */
    public int view() {
        return current;
    }

    public boolean usesMouse() {
        return mouse.isOn();
    }

    public void toggleMouse() {
        mouse.toggle();
    }

    /** The mouse takes no part in a change of the cluster. */
    private void point(MouseAction action) {
        KeyStroke arrow = Mouse.arrow(action);
        Object clicked =
                popup == null && prompt == null && !showsCommand() ? mouse.clicked(action) : null;
        if (arrow != null && !(popup instanceof ActionDialog)) {
            press(arrow);
        } else if (clicked instanceof ScreenFrame.Tab tab) {
            show(tab.index());
        } else if (clicked instanceof ViewItem item) {
            pane().select(shown, item);
        }
    }

    private void update(DashboardState state) {
        latest = state;
        if (!paused) {
            shown = state;
            panes.forEach(pane -> pane.update(state));
            if (page != null && !page.update(state)) {
                page = null;
            }
            if (detailsItem != null && popup instanceof DetailsPopup detailsPopup) {
                detailsPopup.show(pane().updated(detailsItem, shown).details());
            }
        }
    }

    private void take(ActionRunner.Answer answer) {
        if (popup instanceof ReportPopup report) {
            report.take(answer);
        }
        if (dialog != null) {
            dialog.take(answer);
            showsAction |= !answer.planned() && !(popup instanceof ActionDialog);
        }
    }

    private boolean isActionRunning() {
        return dialog != null && dialog.isRunning();
    }

    private Pane<?> pane() {
        return panes.get(current);
    }

    private boolean showsLog() {
        return pane() instanceof LogPane;
    }

    private boolean fits() {
        return columns >= ScreenFrame.COLUMNS && rows >= ScreenFrame.ROWS;
    }

    /**
     * Handles a key. If the window is too small to show a planned change to the cluster, the
     * operator cannot start or confirm that change.
     */
    private void press(KeyStroke key) {
        KeyMap.Binding binding = KeyMap.of(key);
        if (KeyMap.isQuit(key) && !(takesCtrlC() && key.isCtrlDown())) {
            quit = true;
        } else if (commands != null && commands.isOpen()) {
            message = "";
            commands.press(key, columns);
        } else if (popup instanceof ActionDialog && !fits() && key.getKeyType() != KeyType.Escape) {
            message = TOO_SMALL;
        } else if (prompt != null) {
            prompt = prompt.press(key) ? prompt : null;
        } else if (popup != null) {
            pressPopup(popup, key);
        } else if (binding != null) {
            message = "";
            showsAction = false;
            if (binding.changes() && !options.mayChange()) {
                message = options.replayed()
                        ? "A replay cannot change the cluster"
                        : "Changes are disabled by --readonly";
            } else if (binding.changes() && !fits()) {
                message = TOO_SMALL;
            } else {
                binding.action().accept(this);
            }
        }
    }

    private void pressPopup(Popup open, KeyStroke key) {
        boolean quits = !(open instanceof ActionDialog) && KeyMap.name(key).equals("q");
        if (quits) {
            quit = true;
        } else if (!(open instanceof ActionDialog) && KeyMap.name(key).equals(":")) {
            closePopup();
            command("");
        } else if (open instanceof ReportPopup report && KeyMap.name(key).equals("/")) {
            prompt = Prompt.filter(report.filter(), report::filter);
        } else if (!open.press(key)) {
            closePopup();
            message = "";
            showsAction |= isActionRunning();
        }
    }

    private void closePopup() {
        popup = null;
        prompt = null;
        detailsItem = null;
        actions.stopFollowing();
    }

    /** Switches to the view with the given zero-based index. */
    public void show(int view) {
        current = view;
        page = null;
        if (pane().listsKeys()) {
            browser.visit();
        }
    }

    /** Moves forward or back by a number of views, wrapping around at the ends. */
    void cycleView(int by) {
        show(Math.floorMod(current + by, panes.size()));
    }

    void move(long by) {
        if (page != null) {
            page.scroll(by);
        } else {
            pane().move(shown, by);
        }
    }

    void moveToStart() {
        if (page != null) {
            page.scroll(-Integer.MAX_VALUE);
        } else {
            pane().moveToStart(shown);
        }
    }

    void moveToEnd() {
        if (page != null) {
            page.scroll(Integer.MAX_VALUE);
        } else {
            pane().moveToEnd(shown);
        }
    }

    void movePages(int pages) {
        move((long) pages * Math.max(PAGE, PAGE + rows - ScreenFrame.ROWS));
    }

    void help() {
        popup = new HelpPopup(KeyMap.ALL.stream()
                .map(binding -> new Field(binding.keys(), binding.description()))
                .toList());
    }

    /** Starts editing the filter. */
    void editFilter() {
        page = null;
        prompt = Prompt.filter(pane().filter(), pane()::filter);
    }

    void escape() {
        if (page != null) {
            page = null;
        } else if (showsLog() && log.isSearching()) {
            logBrowser.stop();
        } else if (pane().listsKeys() && pane().filter().isEmpty()) {
            browser.leave();
            pane().update(shown);
        } else {
            pane().filter("");
        }
    }

    void sort() {
        if (pane().isSortable()) {
            pane().sort();
        } else {
            message = "This view cannot be sorted";
        }
    }

    void showFork() {
        showLog(() -> LogPane.fork(shown), "No fork found in the entries read so far");
    }

    void showMoment() {
        ViewItem item = selection();
        showLog(
                () -> item == null ? null : item.place(shown),
                "Select an election, an event or a log entry first");
    }

    void askForPlace() {
        prompt = Prompt.place(typed -> showLog(() -> LogPlace.parse(typed, latest.logNowMs()), ""));
    }

    /** Shows the log at a place, or says why it cannot. */
    private void showLog(Supplier<@Nullable LogPlace> wanted, String ifNone) {
        try {
            LogPlace place = wanted.get();
            if (place == null) {
                message = ifNone;
            } else {
                log.go(shown, place);
                show(panes.indexOf(log));
            }
        } catch (InvalidInputException e) {
            message = e.getMessage() + "; " + e.next();
        }
    }

    private @Nullable ViewItem selection() {
        return page != null ? page.node() : pane().selected(shown);
    }

    void reload() {
        if (pane().listsKeys()) {
            browser.reload();
        } else if (showsLog()) {
            logBrowser.resume();
        }
    }

    void details() {
        ViewItem item = pane().selected(shown);
        if (item instanceof NodeItem node) {
            page = page == null ? new NodePage(node) : null;
        } else if (item instanceof KeyRow row && row.open()) {
            pane().update(shown);
        } else if (item != null) {
            detailsItem = item;
            popup = new DetailsPopup(detailsItem.details());
        }
    }

    void zoom(boolean in) {
        zoom = in ? zoom.in() : zoom.out();
    }

    void changeSpeed(boolean faster) {
        play(replay -> replay.changeSpeed(faster));
    }

    /** Uses a control of the replay. */
    void play(Consumer<Playback> control) {
        if (options.playback() == null) {
            message = "This key works only in a replay";
        } else {
            control.accept(options.playback());
        }
    }

    /** Pauses a replay, or freezes the screen while a live cluster is still polled. */
    void pause() {
        if (options.replayed()) {
            play(Playback::togglePause);
            return;
        }
        paused = !paused;
        if (!paused) {
            update(latest);
        }
    }

    void quit() {
        quit = true;
    }

    void doctor() {
        if (options.replayed()) {
            message = "A replay cannot run doctor";
        } else {
            popup = new ReportPopup(actions, new Action.Doctor(), "Doctor", 'd');
        }
    }

    /** Opens the command line with the start of a command. */
    void command(String start) {
        if (commands == null) {
            message = "A replay cannot run commands";
        } else if (!fits()) {
            message = "Commands need a " + ScreenFrame.COLUMNS + "x" + ScreenFrame.ROWS + " window";
        } else {
            commands.open(start);
        }
    }

    void backup() {
        message = "Enter FILE or DIR/; only DIR/ sets the last-backup time";
        command("snapshot save ");
    }

    void messages() {
        askNode(Action.Messages::new, "Messages", 'l');
    }

    void settings() {
        askNode(Action.Settings::new, "Settings", 'c');
    }

    /** Opens a report on the selected node. It goes by address, because an id can be shared. */
    private void askNode(Function<String, Action.Report> report, String title, char key) {
        ViewItem selection = selection();
        if (options.replayed()) {
            message = "A replay cannot query a node";
        } else if (selection instanceof NodeItem item) {
            NodeView node = item.nodeState().view();
            popup = new ReportPopup(
                    actions, report.apply(node.actualAddress()), title + " of " + node.name(), key);
        } else {
            message = "No node is selected";
        }
    }

    void transfer() {
        ClusterView cluster = latest.polled();
        if (cluster == null || cluster.leader() == null) {
            message = "There is no leader; press d to find out why";
        } else if (TransferForm.successors(cluster).isEmpty()) {
            message = "No other voter can take over";
        } else {
            open(new TransferForm(cluster, selectedNode()));
        }
    }

    void snapshot() {
        open(new SnapshotForm(selectedNode()));
    }

    void install() {
        ClusterView cluster = latest.polled();
        if (cluster == null || InstallForm.followers(cluster).isEmpty()) {
            message = "No follower answers";
        } else {
            open(new InstallForm(cluster, selectedNode()));
        }
    }

    void add() {
        ClusterView cluster = latest.polled();
        open(new AddForm(cluster == null ? List.of() : JoinerView.newcomers(cluster)));
    }

    void remove() {
        openOnMember(RemoveForm::new);
    }

    void replace() {
        openOnMember(ReplaceForm::new);
    }

    void undo() {
        Long index = showsLog() ? log.selectedWrite(shown) : null;
        if (index == null) {
            message = "Select a committed write in the Log view first";
        } else {
            open(new UndoForm(index));
        }
    }

    private void openOnMember(BiFunction<ClusterView, String, ActionForm> form) {
        String node = selectedNode();
        ClusterView cluster = latest.polled();
        if (node == null || cluster == null) {
            message = "No member is selected";
        } else {
            open(form.apply(cluster, node));
        }
    }

    private void open(ActionForm form) {
        if (isActionRunning()) {
            message = "Another change is still in progress";
        } else if (latest.polled() != null) {
            dialog = new ActionDialog(form, actions, () -> latest);
            popup = dialog;
        }
    }

    /** Returns the name of the selected member for a command, or null if none is selected. */
    private @Nullable String selectedNode() {
        ViewItem selection = selection();
        return selection == null || selection.node() == null
                ? null
                : latest.memberName(selection.node(), selection.key());
    }

    /** Draws the whole screen. */
    public void draw(TextGraphics screen) {
        Canvas canvas = Canvas.of(screen, options.ascii(), options.color());
        mouse.drawn(canvas);
        columns = canvas.columns();
        rows = canvas.rows();
        if (showsAction && dialog != null) {
            message = dialog.summary(canvas);
        }
        canvas.clear();
        // In a narrow window, the context moves to the second line.
        Spans context = HealthLine.context(canvas, options.context());
        boolean narrow = columns < Canvas.NORMAL;
        new HealthLine(canvas, shown, narrow ? Spans.EMPTY : context)
                .draw(paused ? latest.nowMs() - shown.nowMs() : null);
        ScreenFrame frame = new ScreenFrame(canvas, shown, message);
        Spans tag = Spans.of(tag(), CellStyle.WARNING);
        frame.drawViews(
                panes,
                current,
                narrow && !context.parts().isEmpty()
                        ? tag.add(" ", CellStyle.PLAIN).add(context)
                        : tag);
        Canvas body =
                popup == null && !showsCommand() ? frame.body() : frame.body().dimmed();
        if (page != null) {
            page.draw(body, zoom, options);
        } else if (shown.polled() != null) {
            pane().draw(body, shown, zoom, options);
        }
        if (popup != null) {
            popup.draw(frame.cover());
        }
        KeyLine keys = new KeyLine(columns, shown, options);
        frame.drawKeys(
                popup != null
                        ? keys.ofPopup(popup)
                        : page != null ? keys.ofNodePage() : keys.ofPane(pane()));
        if (prompt != null) {
            frame.drawBottom(prompt.line(canvas));
        } else if (commands != null && commands.isOpen()) {
            commands.draw(frame, new KeyLine(columns, shown, options));
        }
    }

    private String tag() {
        Playback playback = options.playback();
        if (playback == null) {
            long late = shown.nodes().stream().filter(shown::isLate).count();
            return late > 0 ? late + " silent" : options.readonly() ? "readonly" : "";
        }
        if (replayEnded || playback.isPaused()) {
            return replayEnded ? "replay ended" : "replay paused";
        }
        return playback.speed() == 1 ? "replay" : "replay " + playback.speed() + "x";
    }
}
