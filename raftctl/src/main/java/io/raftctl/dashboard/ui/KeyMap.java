package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The dashboard's key bindings, which apply while no popup is open. */
final class KeyMap {
    /**
     * A key binding.
     *
     * @param strokes the keys that trigger it, in the notation of {@link #name}
     * @param keys the key names for the help popup
     * @param description the text for the help popup
     * @param hint the text for the bottom line, or empty to omit the binding there
     * @param changes whether the binding can change the cluster
     */
    record Binding(
            List<String> strokes,
            String keys,
            String description,
            String hint,
            boolean changes,
            Consumer<Dashboard> action) {}

    /** The hint for the quit key. */
    static final String QUIT = "q quit";

    /**
     * The bindings, in the order in which the help popup lists them. If the bottom line is too
     * narrow for all hints, the earlier bindings take priority.
     */
    static final List<Binding> ALL = List.of(
            view(1, "overview: nodes, health"),
            view(2, "elections as they happen"),
            view(3, "matrix: who hears whom"),
            view(4, "logs side by side"),
            view(5, "all events"),
            view(6, "performance until now"),
            bind("Tab, S-Tab", "next view, view before", "", d -> d.cycleView(1), "Tab"),
            bind("k, Up", "up", "", d -> d.move(-1), "k", "ArrowUp"),
            bind("j, Down", "down", "", d -> d.move(1), "j", "ArrowDown"),
            bind("PgUp, ^B", "a page up", "", d -> d.movePages(-1), "PageUp", "^b"),
            bind("PgDn, ^F", "a page down", "", d -> d.movePages(1), "PageDown", "^f"),
            bind("g, Home", "first", "", d -> d.move(-Integer.MAX_VALUE), "g", "Home"),
            bind(
                    "G, End",
                    "last, and follow the end",
                    "",
                    d -> d.move(Integer.MAX_VALUE),
                    "G",
                    "End"),
            bind("?", "these keys", "? help", Dashboard::help, "?"),
            bind("/", "only what has a text", "/ filter", Dashboard::editFilter, "/"),
            bind("Enter", "all about the selected", "Enter more", Dashboard::details, "Enter"),
            change("T", "hand leadership over", "T transfer", Dashboard::transfer),
            change("S", "take a snapshot", "S snapshot", Dashboard::snapshot),
            change("A", "add a member", "A add", Dashboard::add),
            change("R", "remove the selected", "R remove", Dashboard::remove),
            bind("Esc", "close; show all again", "", Dashboard::escape, "Escape"),
            bind("q, ^C", "quit", QUIT, Dashboard::quit, "q", "^c", "EOF"),
            bind("p", "hold the picture; go on", "p pause", Dashboard::pause, "p"));

    private static final Binding BACK =
            bind("S-Tab", "the view before", "", d -> d.cycleView(-1), "ReverseTab");

    private KeyMap() {}

    private static Binding view(int number, String description) {
        String key = String.valueOf(number);
        return bind(key, description, "", d -> d.show(number - 1), key);
    }

    private static Binding change(
            String key, String description, String hint, Consumer<Dashboard> action) {
        return new Binding(List.of(key), key, description, hint, true, action);
    }

    private static Binding bind(
            String keys,
            String description,
            String hint,
            Consumer<Dashboard> action,
            String... strokes) {
        return new Binding(List.of(strokes), keys, description, hint, false, action);
    }

    /** Returns the binding for a key, or null if the key is unbound. */
    static @Nullable Binding of(KeyStroke key) {
        String name = name(key);
        for (Binding binding : ALL) {
            if (binding.strokes.contains(name)) {
                return binding;
            }
        }
        return BACK.strokes.contains(name) ? BACK : null;
    }

    /** Returns a key's name, such as {@code j}, {@code ^f} for Ctrl-F, or {@code PageUp}. */
    static String name(KeyStroke key) {
        if (key.getKeyType() != KeyType.Character) {
            return key.getKeyType().name();
        }
        String character = String.valueOf(key.getCharacter());
        if (key.isAltDown()) {
            return "Alt " + character;
        }
        return key.isCtrlDown() ? "^" + character.toLowerCase(Locale.ROOT) : character;
    }

    /**
     * Returns true if the key always quits, even while a dialog is open or a filter is being typed.
     */
    static boolean isQuit(KeyStroke key) {
        return List.of("^c", "EOF").contains(name(key));
    }
}
