package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Spans;

/** One line of text with a cursor, edited with the usual keys of a shell. */
final class LineEditor {
    private final StringBuilder text = new StringBuilder();
    private int cursor;

    LineEditor(String start) {
        replaceStart(start);
    }

    String text() {
        return text.toString();
    }

    String beforeCursor() {
        return text.substring(0, cursor);
    }

    /** Replaces what is before the cursor. */
    void replaceStart(String start) {
        text.replace(0, cursor, start);
        cursor = start.length();
    }

    void press(KeyStroke key) {
        int left = cursor == 0 ? 0 : text.offsetByCodePoints(cursor, -1);
        int right = cursor == text.length() ? cursor : text.offsetByCodePoints(cursor, 1);
        switch (KeyMap.name(key)) {
            case "ArrowLeft", "^b" -> cursor = left;
            case "ArrowRight", "^f" -> cursor = right;
            case "Home", "^a" -> cursor = 0;
            case "End", "^e" -> cursor = text.length();
            case "Backspace" -> deleteFrom(left);
            case "Delete" -> text.delete(cursor, right);
            case "^u" -> deleteFrom(0);
            case "^k" -> text.setLength(cursor);
            case "^w" -> deleteFrom(beforeCursor().stripTrailing().lastIndexOf(' ') + 1);
            default -> {
                if (key.getKeyType() == KeyType.Character
                        && !key.isCtrlDown()
                        && !key.isAltDown()) {
                    text.insert(cursor++, key.getCharacter().charValue());
                }
            }
        }
    }

    private void deleteFrom(int start) {
        text.delete(start, cursor);
        cursor = start;
    }

    /** Returns the label and the text. Of a long text, it shows the part before the cursor. */
    Spans line(Canvas canvas, String label, int columns) {
        int space = Math.max(1, columns - canvas.width(label) - 1);
        int from = Math.max(0, cursor - space);
        while (canvas.width(text.substring(from, cursor)) > space) {
            from++;
        }
        Spans start = Spans.of(label + text.substring(from, cursor), CellStyle.STRONG);
        if (cursor == text.length()) {
            return start.add("_", CellStyle.STRONG);
        }
        int next = text.offsetByCodePoints(cursor, 1);
        start = start.add(text.substring(cursor, next), CellStyle.SELECTED);
        return start.add(
                canvas.fit(text.substring(next), Math.max(0, columns - canvas.width(start))),
                CellStyle.STRONG);
    }
}
