package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;

import java.util.ArrayList;
import java.util.List;

/** An input control in a dashboard dialog: a text field or a group of radio buttons. */
sealed interface FormControl {
    int LABEL_WIDTH = 11;

    String label();

    /** Returns the lines that show the current value, laid out for a width of {@code columns}. */
    List<String> shown(int columns);

    /** Returns the lines that show the whole control: its label and its value. */
    default List<PopupLine> lines(Canvas canvas, int columns, boolean focused) {
        String label = padded(canvas.fit(label(), columns * 3 / 4), LABEL_WIDTH);
        String head = label + (focused ? canvas.glyph(Glyph.SELECTED) : " ");
        List<PopupLine> lines = new ArrayList<>();
        for (String value : shown(columns - head.length())) {
            lines.add(new PopupLine(
                    null, head + value, focused ? CellStyle.STRONG : CellStyle.PLAIN));
            head = " ".repeat(head.length());
        }
        return lines;
    }

    static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /** Handles a key while the control has the focus. Returns true if the key was consumed. */
    boolean press(KeyStroke key);

    /** A single-line text field. */
    final class Input implements FormControl {
        private static final int MAX_LENGTH = 200;
        private static final int MIN_WIDTH = 8;

        private final String label;
        private String text = "";

        Input(String label) {
            this.label = label;
        }

        void fill(String given) {
            text = given;
        }

        String text() {
            return text;
        }

        @Override
        public String label() {
            return label;
        }

        @Override
        public List<String> shown(int columns) {
            int hidden = Math.max(0, text.length() - Math.max(0, columns - "[_]".length()));
            return List.of("[" + padded(text.substring(hidden) + "_", MIN_WIDTH) + "]");
        }

        @Override
        public boolean press(KeyStroke key) {
            if (isText(key)) {
                if (text.length() < MAX_LENGTH) {
                    text += key.getCharacter();
                }
                return true;
            }
            if (key.getKeyType() == KeyType.Backspace && !text.isEmpty()) {
                text = text.substring(0, text.length() - 1);
                return true;
            }
            return key.getKeyType() == KeyType.Backspace;
        }
    }

    /** A group of radio buttons. Exactly one option is selected at all times. */
    final class Choice implements FormControl {
        private static final int MAX_VISIBLE = 4;

        private final String label;
        private final List<String> options;
        private int chosen;

        Choice(String label, List<String> options, int chosen) {
            this.label = label;
            this.options = List.copyOf(options);
            this.chosen = chosen;
        }

        int chosen() {
            return chosen;
        }

        @Override
        public String label() {
            return label;
        }

        @Override
        public List<String> shown(int columns) {
            List<String> shown = new ArrayList<>();
            int first = Math.max(0, chosen + 1 - MAX_VISIBLE);
            for (int i = first; i < Math.min(options.size(), first + MAX_VISIBLE); i++) {
                shown.add((i == chosen ? "(x) " : "( ) ") + options.get(i));
            }
            if (shown.size() < options.size()) {
                shown.add("and " + (options.size() - shown.size()) + " more");
            }
            return shown;
        }

        /** Down and Space select the next option, and Up selects the previous one. */
        @Override
        public boolean press(KeyStroke key) {
            int by = switch (key.getKeyType()) {
                case ArrowUp -> -1;
                case ArrowDown -> 1;
                case Character -> key.getCharacter() == ' ' ? 1 : 0;
                default -> 0;
            };
            chosen = Math.floorMod(chosen + by, options.size());
            return by != 0;
        }
    }

    /** Returns true if the key is a printable character other than a space. */
    static boolean isText(KeyStroke key) {
        return key.getKeyType() == KeyType.Character
                && !key.isCtrlDown()
                && !key.isAltDown()
                && key.getCharacter() > ' '
                && !Character.isISOControl(key.getCharacter());
    }
}
