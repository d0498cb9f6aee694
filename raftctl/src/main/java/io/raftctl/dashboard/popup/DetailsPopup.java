package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.view.Details;
import io.raftctl.dashboard.view.Details.Field;

import java.util.ArrayList;
import java.util.List;

/** A scrollable dashboard popup that lists names and values, such as the details of a node. */
public final class DetailsPopup implements Popup {
    private static final int MAX_WIDTH = 100;
    private static final int MAX_NAME_WIDTH = 20;
    private static final int PAGE = 10;

    private Details content;
    private int top;

    /** The largest valid scroll offset, as computed by the latest {@link #draw}. */
    private int maxTop = Integer.MAX_VALUE;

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
        switch (key.getKeyType()) {
            case Escape, Enter -> {
                return false;
            }
            case ArrowDown -> scroll(1);
            case ArrowUp -> scroll(-1);
            case PageDown -> scroll(PAGE);
            case PageUp -> scroll(-PAGE);
            case Home -> top = 0;
            case End -> top = maxTop;
            default -> letter(key);
        }
        return true;
    }

    private void letter(KeyStroke key) {
        char c = key.getKeyType() == KeyType.Character ? key.getCharacter() : ' ';
        switch (c) {
            case 'j' -> scroll(1);
            case 'k' -> scroll(-1);
            case 'g' -> top = 0;
            case 'G' -> top = maxTop;
            default -> {}
        }
    }

    private void scroll(int by) {
        top = Math.max(0, Math.min(maxTop, top + by));
    }

    @Override
    public void draw(Canvas canvas) {
        int width = Math.min(MAX_WIDTH, canvas.columns() - 4);
        int names = 0;
        for (Field field : content.fields()) {
            names = Math.max(names, canvas.width(field.name()));
        }
        names = Math.min(names, MAX_NAME_WIDTH);
        List<Row> rows = rows(canvas, width - 4 - names - 2);
        Canvas box = canvas.middle(width, Math.min(rows.size() + 2, canvas.rows() - 2));
        Canvas inside = box.box(content.title(), CellStyle.STRONG);
        maxTop = Math.max(0, rows.size() - inside.rows());
        top = Math.min(top, maxTop);
        for (int i = 0; i < inside.rows() && top + i < rows.size(); i++) {
            Row row = rows.get(top + i);
            inside.put(0, i, names, row.name, CellStyle.FAINT);
            inside.put(names + 2, i, row.value, CellStyle.PLAIN);
        }
        String foot = maxTop == 0 ? " Esc closes " : " j k scroll, Esc closes ";
        box.put(2, box.rows() - 1, box.columns() - 4, foot, CellStyle.FAINT);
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
