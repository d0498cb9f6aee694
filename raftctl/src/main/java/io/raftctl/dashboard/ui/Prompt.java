package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;
import java.util.function.Consumer;

/** A text that the operator types in the last line of the screen. */
final class Prompt {
    private static final int MAX_LENGTH = 1000;

    private final String label;
    private final String keys;
    private final Consumer<String> edited;
    private final Consumer<String> entered;
    private String text;

    private Prompt(
            String label,
            String text,
            String keys,
            Consumer<String> edited,
            Consumer<String> entered) {
        this.label = label;
        this.text = text;
        this.keys = keys;
        this.edited = edited;
        this.entered = entered;
    }

    /** Edits a filter, which applies while it is typed. */
    static Prompt filter(String text, Consumer<String> filter) {
        return new Prompt("/", text, "Enter keep  Esc clear", filter, _ -> {});
    }

    /** Asks for a place in the log. */
    static Prompt place(Consumer<String> go) {
        return new Prompt("Index or time (10:41, 15m): ", "", "Enter go  Esc cancel", _ -> {}, go);
    }

    /** Handles a key, and returns true if the typing goes on. */
    boolean press(KeyStroke key) {
        switch (key.getKeyType()) {
            case Enter -> {
                if (!text.isBlank()) {
                    entered.accept(text);
                }
                return false;
            }
            case Escape -> {
                edit("");
                return false;
            }
            case Backspace -> edit(text.substring(0, Math.max(0, text.length() - 1)));
            case Character -> {
                if (!key.isCtrlDown() && !key.isAltDown() && text.length() < MAX_LENGTH) {
                    edit(text + key.getCharacter());
                }
            }
            default -> {}
        }
        return true;
    }

    private void edit(String changed) {
        text = changed;
        edited.accept(text);
    }

    /** Returns the last line of the screen. Of a long text, it shows the end. */
    Spans line(int columns) {
        String end = "   " + keys;
        int space = Math.max(1, columns - label.length() - end.length() - 1);
        String visible = text.substring(Math.max(0, text.length() - space));
        return Spans.of(label + visible + "_", CellStyle.STRONG).add(end, CellStyle.FAINT);
    }
}
