package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.Playback;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dashboard's key bindings, which apply while no popup is open. */
final class KeyMap {
    /**
     * A key binding.
     *
     * @param strokes the keys that trigger it, in the notation of {@link #name}
     * @param keys the key names for the help popup
     * @param description the text for the help popup
     * @param changes whether the binding can change the cluster
     */
    record Binding(
            List<String> strokes,
            String keys,
            String description,

            boolean changes,
            Consumer<Dashboard> action) {}

    /** The bindings, in the order in which the help popup lists them. */
    static final List<Binding> ALL = List.of(
            view(1, "nodes and problems"),
            view(2, "leaders and elections"),
            view(3, "round trips between nodes"),
            view(4, "logs side by side"),
            view(5, "all events"),
            view(6, "latency and load"),
            view(7, "locks and their waiters"),
            view(8, "space used by keys"),
            view(9, "the busiest clients"),
            view(10, "snapshots and backups"),
            bind("Tab, S-Tab", "next, previous view", d -> d.cycleView(1), "Tab"),
            bind("Up, Down", "a row up, down; k, j", d -> d.move(-1), "k", "ArrowUp"),
            bind("PgUp, PgDn", "a page up, down; ^B, ^F", d -> d.movePages(-1), "PageUp", "^b"),
            bind("g, Home", "first row", Dashboard::moveToStart, "g", "Home"),
            bind("G, End", "follow the newest row", Dashboard::moveToEnd, "G", "End"),
            bind("@", "log: go to index or time", Dashboard::askForPlace, "@"),
            bind("e", "show row in Log view", Dashboard::showMoment, "e"),
            bind("f", "go to where logs fork", Dashboard::showFork, "f"),
            bind("Enter", "open the selected row", Dashboard::details, "Enter"),
            bind(
                    "Esc",
                    "back, stop, clear filter",
                    Dashboard::escape,
                    "Escape",
                    "Backspace",
                    "ArrowLeft"),
            bind("s", "sort by the next column", Dashboard::sort, "s"),
            bind("r", "reload; resume a search", Dashboard::reload, "r"),
            bind("/", "filter, or search the log", Dashboard::editFilter, "/"),
            bind("+, -", "zoom in, out", d -> d.zoom(true), "+", "="),
            bind("p, Space", "pause or resume", Dashboard::pause, "p", " "),
            bind("., >, <", "replay: step, fast, slow", d -> d.play(Playback::step), "."),
            bind("d", "run raftctl doctor", Dashboard::doctor, "d"),
            bind("l, c", "node's messages, settings", Dashboard::messages, "l"),
            bind(":", "run any raftctl command", d -> d.command(""), ":"),
            bind("m", "turn the mouse on or off", Dashboard::toggleMouse, "m"),
            bind("?", "this help", Dashboard::help, "?"),
            bind("q, ^C", "quit", Dashboard::quit, "q", "^c", "EOF"),
            change("T", "transfer leadership", Dashboard::transfer),
            change("S", "take a snapshot", Dashboard::snapshot),
            change("I", "install a snapshot", Dashboard::install),
            change("B", "save a backup", Dashboard::backup),
            change("A", "add a member", Dashboard::add),
            change("R", "remove the selected node", Dashboard::remove),
            change("X", "replace the selected node", Dashboard::replace),
            change("U", "undo the selected write", Dashboard::undo));

    /** The bindings that share a line of the help popup with another. */
    static final List<Binding> SHARING = List.of(
            bind("S-Tab", "previous view", d -> d.cycleView(-1), "ReverseTab"),
            bind("Down", "a row down", d -> d.move(1), "j", "ArrowDown"),
            bind("PgDn", "a page down", d -> d.movePages(1), "PageDown", "^f"),
            bind("-", "zoom out", d -> d.zoom(false), "-"),
            bind("c", "the node's settings", Dashboard::settings, "c"),
            bind(">", "replay: faster", d -> d.changeSpeed(true), ">"),
            bind("<", "replay: slower", d -> d.changeSpeed(false), "<"));

    private KeyMap() {}

    private static Binding view(int number, String description) {
        String key = String.valueOf(number % 10);
        return bind(key, description, d -> d.show(number - 1), key);
    }

    private static Binding change(String key, String description, Consumer<Dashboard> action) {
        return new Binding(List.of(key), key, description, true, action);
    }

    private static Binding bind(
            String keys, String description, Consumer<Dashboard> action, String... strokes) {

        return new Binding(List.of(strokes), keys, description, false, action);
    }

    /** Returns the binding for a key, or null if the key is unbound. */
    static @Nullable Binding of(KeyStroke key) {
        String name = name(key);
        return Stream.concat(ALL.stream(), SHARING.stream())
                .filter(binding -> binding.strokes.contains(name))
                .findFirst()
                .orElse(null);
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

    /** Returns true if the key quits even while a dialog is open or a filter is being typed. */
    static boolean isQuit(KeyStroke key) {
        return List.of("^c", "EOF").contains(name(key));
    }
}
