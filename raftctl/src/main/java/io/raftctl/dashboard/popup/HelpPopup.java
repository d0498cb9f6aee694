package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.view.Details;
import io.raftctl.dashboard.view.Details.Field;

import java.util.List;

/**
 * The popup that lists the dashboard's key bindings. It uses two columns, or one scrollable column
 * on a small screen.
 */
public final class HelpPopup implements Popup {
    private static final int WIDTH = 78;
    private static final int KEYS = 12;

    private final List<Field> keys;
    private final DetailsPopup list;

    /** Creates the popup from pairs of a key name and its description. */
    public HelpPopup(List<Field> keys) {
        this.keys = List.copyOf(keys);
        list = new DetailsPopup(new Details("Keys", this.keys));
    }

    @Override
    public boolean press(KeyStroke key) {
        boolean again = key.getKeyType() == KeyType.Character && key.getCharacter() == '?';
        return !again && list.press(key);
    }

    @Override
    public void draw(Canvas canvas) {
        int lines = (keys.size() + 1) / 2;
        if (canvas.columns() < WIDTH || canvas.rows() < lines + 2) {
            list.draw(canvas);
            return;
        }
        Canvas box = canvas.middle(WIDTH, lines + 2);
        Canvas inside = box.box("Keys", CellStyle.STRONG);
        int half = inside.columns() / 2;
        for (int i = 0; i < keys.size(); i++) {
            Canvas side = inside.part(i / lines * half, i % lines, half - 1, 1);
            side.put(0, 0, KEYS, keys.get(i).name(), CellStyle.STRONG);
            side.put(KEYS, 0, keys.get(i).value(), CellStyle.PLAIN);
        }
        box.put(2, box.rows() - 1, " Esc closes ", CellStyle.FAINT);
    }
}
