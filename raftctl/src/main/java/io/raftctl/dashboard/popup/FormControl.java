package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import java.util.ArrayList;
import java.util.List;

/** An input control in a dashboard dialog: a text field or a group of radio buttons. */
sealed interface FormControl {
    String label();

    /** Returns the current value as it appears on the screen. */
    String shown();

    /** Handles a key while the control has the focus. Returns true if the key was consumed. */
    boolean press(KeyStroke key);

    /** A single-line text field. */
    final class Input implements FormControl {
        private static final int MAX_LENGTH = 200;

        private final String label;
        private String text = "";

        Input(String label) {
            this.label = label;
        }

        String text() {
            return text;
        }

        @Override
        public String label() {
            return label;
        }

        @Override
        public String shown() {
            return "[" + text + "_]";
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
        public String shown() {
            List<String> shown = new ArrayList<>();
            for (int i = 0; i < options.size(); i++) {
                shown.add((i == chosen ? "(x) " : "( ) ") + options.get(i));
            }
            return String.join("  ", shown);
        }

        /** Selects the next option on Space or Enter. */
        @Override
        public boolean press(KeyStroke key) {
            boolean next = key.getKeyType() == KeyType.Enter
                    || key.getKeyType() == KeyType.Character && key.getCharacter() == ' ';
            if (next) {
                chosen = (chosen + 1) % options.size();
            }
            return next;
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
