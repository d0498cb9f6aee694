package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.KeyBrowser;
import io.raftctl.dashboard.model.TextFilter;
import io.raftd.text.Phrases;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One tab of the dashboard. A pane has a {@link View}, which draws the tab's items, such as nodes
 * or events. The pane remembers which item the operator has selected and which filter the operator
 * has typed.
 */
public sealed class Pane<T extends ViewItem> permits LogPane {
    private final String name;

    /** Formats a number of items, such as "3 nodes". */
    private final IntFunction<String> count;

    private final View<T> view;

    /** Whether the newest item stays selected until the operator selects another item. */
    private final boolean followsEnd;

    private String filter = "";

    /**
     * The key of the selected item. Null means the last item if {@link #followsEnd} is true, and
     * the first item otherwise.
     */
    private @Nullable String selectedKey;

    /**
     * The position that the item had when it was selected. If the item disappears, the selection
     * falls back to this position.
     */
    private int selectedIndex;

    private int order;
    private String place = "";

    /** The selection at each place above the current one. */
    private final Map<String, @Nullable String> selections = new HashMap<>();

    private List<T> unsorted = List.of();
    private List<T> sorted = List.of();
    private List<T> cachedItems = List.of();
    private @Nullable DashboardState cachedState;

    Pane(String name, IntFunction<String> count, View<T> view, boolean followsEnd) {
        this.name = name;
        this.count = count;
        this.view = view;
        this.followsEnd = followsEnd;
    }

    /** Creates a pane for each view, ordered by the keyboard shortcuts 1 to 9 and 0. */
    public static List<Pane<?>> all(LogPane log, KeyBrowser keys) {
        IntFunction<String> nodes = n -> Phrases.count(n, "node");
        return List.of(
                new Pane<>("Overview", nodes, new Overview(), false),
                new Pane<>(
                        "Elections",
                        n -> Phrases.count(n, "change") + " of leader",
                        new ElectionsView(),
                        true),
                new Pane<>("Network", nodes, new NetworkView(), false),
                log,
                new Pane<>("Events", n -> Phrases.count(n, "event"), new EventsView(), true),
                new Pane<>("Speed", nodes, new SpeedView(), false),
                new Pane<>("Locks", n -> Phrases.count(n, "lock"), new LocksView(), false),
                new Pane<>("Keys", n -> Phrases.count(n, "row"), new KeysView(keys), false),
                new Pane<>("Clients", n -> Phrases.count(n, "client"), new ClientsView(), false),
                new Pane<>("Snapshots", nodes, new SnapshotsView(), false));
    }

    public String name() {
        return name;
    }

    public String filter() {
        return filter;
    }

    /**
     * Shows only the items that contain {@code text}, ignoring case. If the text is empty, all
     * items are shown.
     */
    public void filter(String text) {
        filter = text;
    }

    /** Moves the selection down, or up if {@code by} is negative. It stops at either end. */
    public void move(DashboardState state, long by) {
        List<T> items = filtered(state);
        int last = items.size() - 1;
        if (last >= 0) {
            int position = Math.clamp(index(items) + by, 0, last);
            boolean follows = showsEnd() && position == last && by > 0;
            choose(position, follows ? null : items.get(position));
        }
    }

    /** Selects the first item. */
    public void moveToStart(DashboardState state) {
        move(state, -Integer.MAX_VALUE);
    }

    /** Selects the last item, and in a history also those that come later. */
    public void moveToEnd(DashboardState state) {
        move(state, Integer.MAX_VALUE);
    }

    /** Returns whether the last item is the newest of a history. */
    boolean showsEnd() {
        return followsEnd;
    }

    /** Remembers the selected item and its position. Null follows the newest item. */
    void choose(int position, @Nullable T item) {
        selectedIndex = position;
        selectedKey = item == null ? null : item.key();
    }

    /** Selects an item, if it is one of this pane. Returns whether it is. */
    public boolean select(DashboardState state, ViewItem item) {
        List<T> items = filtered(state);
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i).key().equals(item.key())) {
                choose(i, items.get(i));
                return true;
            }
        }
        return false;
    }

    public boolean isSortable() {
        return !view.orders().isEmpty();
    }

    /** Changes to the next order, and selects the first row. */
    public void sort() {
        order = (order + 1) % view.orders().size();
        selectedKey = null;
        cachedState = null;
        unsorted = List.of();
        sorted = List.of();
    }

    /** Returns the selected item, or null if no item is shown. */
    public @Nullable ViewItem selected(DashboardState state) {
        List<T> items = filtered(state);
        return items.isEmpty() ? null : items.get(index(items));
    }

    /** Returns the current version of an item, or {@code old} if the item has disappeared. */
    public ViewItem updated(ViewItem old, DashboardState state) {
        for (T item : items(state)) {
            if (item.key().equals(old.key())) {
                return item;
            }
        }
        return old;
    }

    /** Returns true if the view lists a history, newest last. */
    public boolean isHistory() {
        return followsEnd;
    }

    public boolean listsNodes() {
        return view instanceof Overview
                || view instanceof NetworkView
                || view instanceof SpeedView
                || listsSnapshots();
    }

    public boolean listsSnapshots() {
        return view instanceof SnapshotsView;
    }

    public boolean zooms() {
        return view instanceof Overview || listsElections();
    }

    public boolean listsKeys() {
        return view instanceof KeysView;
    }

    public boolean listsElections() {
        return view instanceof ElectionsView;
    }

    /**
     * Remembers which node is selected, so that the cursor stays on that node when other nodes are
     * added or removed. Also lets go of the previous state, which a hidden pane would keep alive.
     */
    public void update(DashboardState state) {
        cachedState = null;
        cachedItems = List.of();
        if (!place.equals(view.place())) {
            selections.put(place, selectedKey);
            place = view.place();
            selectedKey = selections.remove(place);
            selections.keySet().removeIf(other -> !place.startsWith(other));
            selectedIndex = 0;
            filter = "";
        }
        if (listsNodes() || view instanceof LocksView) {
            move(state, 0);
        }
    }

    public void draw(Canvas canvas, DashboardState state, Zoom zoom, DashboardOptions options) {
        List<T> items = filtered(state);
        String words = describe(items.size());
        if (!filter.isEmpty()) {
            words += (words.isEmpty() ? "" : "; ") + "filter: " + filter;
        }
        Layout layout = new Layout(canvas);
        view.arrange(
                layout,
                new ViewInput<>(
                        state, items, index(items), filter, words, order != 0, zoom, options));
        layout.draw();
    }

    /** Says how many items there are, and whether they are followed or sorted. */
    String describe(int items) {
        return count.apply(items)
                + (isFollowing() && items > 0 ? ", following" : "")
                + (order == 0 ? "" : ", by " + view.orders().get(order).name());
    }

    boolean isFollowing() {
        return followsEnd && selectedKey == null;
    }

    /**
     * Returns all items. The result is cached until the state changes. States are compared by
     * identity, because equals() is expensive.
     */
    @SuppressWarnings("ReferenceEquality")
    final List<T> items(DashboardState state) {
        if (cachedState != state) {
            cachedState = state;

            cachedItems = view.items(state);
        }
        if (order != 0 && unsorted != cachedItems) {
            unsorted = cachedItems;
            sorted = unsorted.stream()
                    .sorted(view.orders().get(order).comparator())
                    .toList();
        }
        return order == 0 ? cachedItems : sorted;
    }

    List<T> filtered(DashboardState state) {
        TextFilter wanted = new TextFilter(filter);
        List<T> all = items(state);
        return filter.isEmpty()
                ? all
                : all.stream().filter(item -> wanted.matches(item.text())).toList();
    }

    /** Returns the position of the selected item, or -1 if the list is empty. */
    int index(List<T> items) {
        if (selectedKey == null) {
            return followsEnd ? items.size() - 1 : Math.min(0, items.size() - 1);
        }
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i).key().equals(selectedKey)) {
                return i;
            }
        }
        return Math.min(selectedIndex, items.size() - 1);
    }
}
