package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.Details.Field;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;

import java.util.ArrayList;
import java.util.List;

/** A scrollable dashboard popup that lists names and values, such as the details of an event. */
public final class DetailsPopup implements Popup {
    private static final int MAX_WIDTH = 100;
    private static final int MAX_NAME_WIDTH = 20;

    private final PopupWindow window = new PopupWindow(MAX_WIDTH);
    private Details content;

    /** One screen line. The name is empty on the continuation lines of a wrapped value. */
    private record Row(String name, String value) {}

    public DetailsPopup(Details content) {
        this.content = content;
    }

    /** Replaces the content and keeps the scroll position. */
    public void show(Details newContent) {
        content = newContent;
    }

    @Override
    public boolean press(KeyStroke key) {
        return window.press(key);
    }

    @Override
    public List<String> keys() {
        return window.keys("Esc close");
    }

    @Override
    public void draw(Canvas canvas) {

        int names = 0;
        for (Field field : content.fields()) {
            names = Math.max(names, canvas.width(field.name()));
        }
        names = Math.min(names, MAX_NAME_WIDTH);
        List<Row> rows =
                window.visible(rows(canvas, window.columns(canvas) - names - 2), canvas.rows() - 2);
        Canvas inside = window.draw(canvas, content.title(), rows.size());
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            inside.put(0, i, inside.fitName(row.name, names), CellStyle.FAINT);
            inside.put(names + 2, i, row.value, CellStyle.PLAIN);
        }
    }

    private List<Row> rows(Canvas canvas, int columns) {
        List<Row> rows = new ArrayList<>();
        for (Field field : content.fields()) {
            String name = field.name();
            for (String part : canvas.wrap(field.value(), columns)) {
                rows.add(new Row(name, part));
                name = "";
            }
        }
        return rows;
    }
}
