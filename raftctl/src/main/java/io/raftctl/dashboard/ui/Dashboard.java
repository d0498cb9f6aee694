package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.graphics.TextGraphics;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import io.raftctl.cli.output.Details.Field;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Membership;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.KeyBrowser;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.dashboard.model.NodeState;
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
import io.raftctl.dashboard.view.KeyRow;
import io.raftctl.dashboard.view.NodeItem;
import io.raftctl.dashboard.view.NodePage;
import io.raftctl.dashboard.view.Pane;
import io.raftctl.dashboard.view.ViewItem;
import io.raftctl.dashboard.view.Zoom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard's user interface. It handles keystrokes and the results of polling the cluster. It
 * also keeps track of the current view and popup, and draws the screen. This class is not
 * thread-safe.
 */
public final class Dashboard {
    private static final int PAGE = ScreenFrame.ROWS - 10;
    private static final int MAX_FILTER_LENGTH = 60;
    private static final int SHORT_DISK_ID_LENGTH = 8;

    private static final String TOO_SMALL =
            "Changes need a " + ScreenFrame.COLUMNS + "x" + ScreenFrame.ROWS + " window";

    private final DashboardOptions options;
    private final ActionRunner actions;
    private final KeyBrowser browser;
    private final List<Pane<?>> panes;
    private final Mouse mouse = new Mouse();
    /** The cluster's state as of the latest poll. */
    private DashboardState latest = DashboardState.EMPTY;
    /**
     * The state on the screen. It differs from {@link #latest} only while the display is paused.
     */
    private DashboardState shown = DashboardState.EMPTY;

    private int current;
    private Zoom zoom = Zoom.MINUTE;
    private boolean paused;
    private boolean typing;
    private boolean replayEnded;
    private boolean quit;
    private int columns = ScreenFrame.COLUMNS;
    private int rows = ScreenFrame.ROWS;
    private String message = "";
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
    /**
     * Whether the bottom line of the screen shows the progress or the result of the latest action.
     */
    private boolean showsAction;

    /** Creates a dashboard. {@code keys} is null if it cannot read keys, as in a replay. */
    public Dashboard(DashboardOptions options, ActionRunner actions, @Nullable KeyReader keys) {
        browser = new KeyBrowser(keys);
        panes = Pane.all(browser);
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
            case UiEvent.Ticked ticked -> update(latest.at(ticked.timeMs()));
            case UiEvent.Answered answered -> take(answered.answer());
            case UiEvent.Resized resized -> {
                columns = resized.columns();
                rows = resized.rows();
            }
            case UiEvent.Ended _ -> replayEnded = true;
        }
    }

    /** Returns true once the operator has quit. */
    public boolean hasQuit() {
        return quit;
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
        Object clicked = popup == null && !typing ? mouse.clicked(action) : null;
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

    private boolean fits() {
        return columns >= ScreenFrame.COLUMNS && rows >= ScreenFrame.ROWS;
    }

    /**
     * Handles a key. If the window is too small to show a planned change to the cluster, the
     * operator cannot start or confirm that change.
     */
    private void press(KeyStroke key) {
        KeyMap.Binding binding = KeyMap.of(key);
        if (KeyMap.isQuit(key)) {
            quit = true;
        } else if (popup instanceof ActionDialog && !fits() && key.getKeyType() != KeyType.Escape) {
            message = TOO_SMALL;
        } else if (popup != null) {
            pressPopup(popup, key);
        } else if (typing) {
            pressFilter(key);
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
        } else if (!open.press(key)) {
            closePopup();
            message = "";
            showsAction |= isActionRunning();
        }
    }

    private void closePopup() {
        popup = null;
        detailsItem = null;
        actions.stopFollowing();
    }

    private void pressFilter(KeyStroke key) {
        String text = pane().filter();
        switch (key.getKeyType()) {
            case Enter -> typing = false;
            case Escape -> escape();
            case Backspace -> pane().filter(text.substring(0, Math.max(0, text.length() - 1)));
            case Character -> {
                boolean typed = !key.isCtrlDown() && !key.isAltDown();
                if (typed && text.length() < MAX_FILTER_LENGTH) {
                    pane().filter(text + key.getCharacter());
                }
            }
            default -> {}
        }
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
        typing = true;
    }

    void escape() {
        if (pane().listsKeys() && !typing && pane().filter().isEmpty()) {
            browser.leave();
            pane().update(shown);
        }
        typing = false;
        if (page == null) {
            pane().filter("");
        }
        page = null;
    }

    void sort() {
        if (pane().isSortable()) {
            pane().sort();
        } else {
            message = "This view has only one order";
        }
    }

    void showFork() {
        for (int view = 0; view < panes.size(); view++) {
            if (panes.get(view).selectFork(shown)) {
                show(view);
                return;
            }
        }
        message = "The entries that were read show no fork";
    }

    void reload() {
        if (pane().listsKeys()) {
            browser.reload();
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

    void messages() {
        askNode(Action.Messages::new, "Messages", 'l');
    }

    void settings() {
        askNode(Action.Settings::new, "Settings", 'c');
    }

    /** Opens a report on the selected node. It goes by address, because an id can be shared. */
    private void askNode(Function<String, Action.Report> report, String title, char key) {
        ViewItem selection = page != null ? page.node() : pane().selected(shown);
        if (options.replayed()) {
            message = "A replay cannot ask a node";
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

    /**
     * Returns the name by which a command can refer to the selected cluster member, or null if no
     * member is selected. The name is the node id. If two members share that id, the first
     * characters of the disk id are appended.
     */
    private @Nullable String selectedNode() {
        ViewItem selection = page != null ? page.node() : pane().selected(shown);
        if (selection == null || selection.node() == null) {
            return null;
        }
        List<NodeState> named = new ArrayList<>();
        for (NodeState node : latest.nodes()) {
            boolean member = node.view().membership() != Membership.NONE;
            if (member && selection.node().equals(node.view().id())) {
                named.add(node);
            }
        }
        for (NodeState node : named) {
            String disk = node.view().diskId();
            boolean selected = named.size() > 1 && node.key().equals(selection.key());
            if (selected && disk != null && disk.length() >= SHORT_DISK_ID_LENGTH) {
                return node.name() + "/" + disk.substring(0, SHORT_DISK_ID_LENGTH);
            }
        }
        return named.isEmpty() ? null : selection.node();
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
        ScreenFrame frame = new ScreenFrame(canvas, shown);
        Spans tag = Spans.of(tag(), CellStyle.WARNING);
        frame.drawViews(
                panes,
                current,
                narrow && !context.parts().isEmpty()
                        ? tag.add(" ", CellStyle.PLAIN).add(context)
                        : tag);
        Canvas body = popup == null ? frame.body() : frame.body().dimmed();
        if (page != null) {
            page.draw(body, zoom, options);
        } else if (shown.polled() != null) {
            pane().draw(body, shown, zoom, options);
        }
        drawBottom(frame);
        if (popup != null) {
            popup.draw(canvas.part(0, 1, columns, rows - 2));
        }
    }

    private void drawBottom(ScreenFrame frame) {
        if (typing) {
            frame.drawBottom(Spans.of("/" + pane().filter() + "_", CellStyle.STRONG)
                    .add("   Enter keep  Esc clear", CellStyle.FAINT));
        } else if (!message.isEmpty()) {
            frame.drawBottom(Spans.of(message, CellStyle.WARNING));
        } else {
            frame.drawKeys(keys().line());
        }
    }

    private KeyLine keys() {
        boolean changes =
                options.mayChange() && shown.polled() != null && shown.polled().leader() != null;
        boolean live = !options.replayed();
        KeyLine keys = new KeyLine(columns)
                .add("? help")
                .addIf(
                        columns >= Canvas.NARROW,
                        page != null
                                ? "Esc back"
                                : pane().listsElections()
                                        ? "Enter steps"
                                        : pane().listsKeys() ? "Enter open" : "Enter details")
                .addIf(live && pane().listsKeys(), "Esc up", "r reload")
                .addIf(live && columns >= Canvas.NARROW, "d doctor")
                .add("q quit")
                .addIf(!live, "p pause", ". step", "> faster");
        if (page != null) {
            return keys.addIf(live, "l messages", "c settings")
                    .addIf(changes, "T transfer", "S snapshot", "R remove")
                    .addIf(changes && columns > Canvas.NORMAL, "X replace", "I install");
        }
        return keys.addIf(
                        changes && pane().listsNodes(),
                        "T transfer",
                        "S snapshot",
                        "A add",
                        "R remove")
                .addIf(
                        changes && pane().listsNodes() && columns > Canvas.NORMAL,
                        "X replace",
                        "I install")
                .addIf(pane().listsElections() || current == 0, "+/- zoom")
                .add("/ filter")
                .addIf(pane().isSortable(), "s sort")
                .addIf(pane().isHistory(), "G newest")
                .addIf(live, "p pause");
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
