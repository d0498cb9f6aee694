package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.model.DashboardState;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One tab of the dashboard: a view, plus the operator's selection and filter in that view. */
public final class Pane<T extends ViewItem> {
    private final String name;

    /** The plural noun for the items, as in "2 of 3 nodes". */
    private final String itemNoun;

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

    private List<T> cachedItems = List.of();
    private @Nullable DashboardState cachedState;
    private int cachedColumns;

    private Pane(String name, String itemNoun, View<T> view, boolean followsEnd) {
        this.name = name;
        this.itemNoun = itemNoun;
        this.view = view;
        this.followsEnd = followsEnd;
    }

    /** Creates a pane for each view, ordered by the keyboard shortcuts 1 to 6. */
    public static List<Pane<?>> all() {
        return List.of(
                new Pane<>("Overview", "nodes", new Overview(), false),
                new Pane<>("Elections", "lines", new ElectionsView(), true),
                new Pane<>("Matrix", "nodes", new ConnectivityMatrix(), false),
                new Pane<>("Log", "entries", new LogsView(), true),
                new Pane<>("Events", "events", new EventsView(), true),
                new Pane<>("Performance", "nodes", new PerformanceView(), false));
    }

    public String name() {
        return name;
    }

    public String filter() {
        return filter;
    }

    /** Shows only the items that contain {@code text}, ignoring case. Empty text shows all. */
    public void filter(String text) {
        filter = text;
    }

    /** Moves the selection down, or up if {@code by} is negative. It stops at either end. */
    public void move(DashboardState state, int columns, long by) {
        List<T> items = filtered(state, columns);
        int last = items.size() - 1;
        if (last >= 0) {
            selectedIndex = (int) Math.max(0, Math.min(last, index(items) + by));
            boolean follows = followsEnd && selectedIndex == last && by > 0;
            selectedKey = follows ? null : items.get(selectedIndex).key();
        }
    }

    /** Returns the selected item, or null if no item is shown. */
    public @Nullable ViewItem selected(DashboardState state, int columns) {
        List<T> items = filtered(state, columns);
        return items.isEmpty() ? null : items.get(index(items));
    }

    /** Returns the current version of an item, or {@code old} if the item has disappeared. */
    public ViewItem updated(ViewItem old, DashboardState state, int columns) {
        for (T item : items(state, columns)) {
            if (item.key().equals(old.key())) {
                return item;
            }
        }
        return old;
    }

    /** Returns a heading that shows the selected item's position and the filter text. */
    public String heading(DashboardState state, int columns) {
        List<T> items = filtered(state, columns);
        String position = items.isEmpty() ? "no" : (index(items) + 1) + " of " + items.size();
        boolean follows = followsEnd && selectedKey == null && !items.isEmpty();
        return position + " " + itemNoun + (follows ? ", follows the end" : "")
                + (filter.isEmpty() ? "" : ", with \"" + filter + "\"");
    }

    public void draw(Canvas canvas, DashboardState state, long refreshMs) {
        List<T> items = filtered(state, canvas.columns());
        view.draw(canvas, new ViewInput<>(state, items, index(items), refreshMs));
    }

    /** Returns all items. The cache compares states by identity because equals() is expensive. */
    @SuppressWarnings("ReferenceEquality")
    private List<T> items(DashboardState state, int columns) {
        if (cachedState != state || cachedColumns != columns) {
            cachedState = state;
            cachedColumns = columns;
            cachedItems = view.items(state, columns);
        }
        return cachedItems;
    }

    private List<T> filtered(DashboardState state, int columns) {
        String wanted = filter.toLowerCase(Locale.ROOT);
        List<T> all = items(state, columns);
        return wanted.isEmpty()
                ? all
                : all.stream()
                        .filter(item -> item.text().toLowerCase(Locale.ROOT).contains(wanted))
                        .toList();
    }

    /** Returns the position of the selected item, or -1 if the list is empty. */
    private int index(List<T> items) {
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
