package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.cli.output.Details.Field;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The popup that lists the dashboard's key bindings. It uses two columns, or one scrollable column
 * on a small screen.
 */
public final class HelpPopup implements Popup {
    private static final int WIDTH = 80;
    private static final int KEYS = 12;

    private final List<Field> bindings;
    private final PopupWindow window = new PopupWindow(WIDTH);

    /** Creates the popup from pairs of a key name and its description. */
    public HelpPopup(List<Field> bindings) {
        this.bindings = List.copyOf(bindings);
    }

    @Override
    public boolean press(KeyStroke key) {
        boolean again = key.getKeyType() == KeyType.Character && key.getCharacter() == '?';
        return !again && window.press(key);
    }

    @Override
    public List<String> keys() {
        return window.keys("Esc close");
    }

    @Override
    public void draw(Canvas canvas) {
        int sides = canvas.columns() < WIDTH ? 1 : 2;
        int lines = (bindings.size() + sides - 1) / sides;
        List<Integer> visible =
                window.visible(IntStream.range(0, lines).boxed().toList(), canvas.rows() - 2);
        Canvas inside = window.draw(canvas, "Keys", visible.size());
        int width = inside.columns() / sides;
        for (int row = 0; row < visible.size(); row++) {
            for (int i = visible.get(row); i < bindings.size(); i += lines) {
                Canvas side = inside.part(i / lines * width, row, width - 1, 1);
                side.put(0, 0, KEYS, bindings.get(i).name(), CellStyle.STRONG);
                side.put(KEYS, 0, bindings.get(i).value(), CellStyle.PLAIN);
            }
        }
    }
}
