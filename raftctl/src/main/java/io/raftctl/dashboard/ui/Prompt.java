package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;

import java.util.function.Consumer;

/** A text that the operator types in the last line of the screen. */
final class Prompt {

    private final String label;
    private final String keys;
    private final Consumer<String> edited;
    private final Consumer<String> entered;
    private final LineEditor editor;

    private Prompt(
            String label,
            String text,
            String keys,
            Consumer<String> edited,
            Consumer<String> entered) {
        this.label = label;
        editor = new LineEditor(text);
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
                if (!editor.text().isBlank()) {
                    entered.accept(editor.text());
                }
                return false;
            }
            case Escape -> {
                edited.accept("");
                return false;
            }
            default -> {
                editor.press(key);
                edited.accept(editor.text());
            }
        }
        return true;
    }

    /** Returns the last line of the screen. */
    Spans line(Canvas canvas) {
        String end = "   " + keys;
        return editor.line(canvas, label, canvas.columns() - end.length())
                .add(end, CellStyle.FAINT);
    }
}
