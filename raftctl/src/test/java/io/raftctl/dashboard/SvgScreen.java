package io.raftctl.dashboard;

import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.TextColor.ANSI;
import com.googlecode.lanterna.graphics.BasicTextImage;
import com.googlecode.lanterna.graphics.TextImage;

import io.raftctl.dashboard.ui.Dashboard;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders a frame of the dashboard with its colours to SVG. Bars and borders become shapes, as in a
 * good terminal, so that the picture does not depend on the viewer's font.
 */
final class SvgScreen {
    private static final int WIDTH = 9;
    private static final int HEIGHT = 18;
    private static final int MARGIN = 14;
    private static final String BARS = "▁▂▃▄▅▆▇█";

    /** Each line character as a path through its cell. */
    private static final Map<Character, String> LINES = Map.of(
            '─', "m0 9h9",
            '━', "m0 8h9m-9 1h9m-9 1h9",
            '│', "m4.5 0v18",
            '╭', "m4.5 18v-4.5q0 -4.5 4.5 -4.5",
            '╮', "m4.5 18v-4.5q0 -4.5 -4.5 -4.5",
            '╰', "m4.5 0v4.5q0 4.5 4.5 4.5",
            '╯', "m4.5 0v4.5q0 4.5 -4.5 4.5",
            '└', "m4.5 0v9h4.5",
            '┤', "m4.5 0v18m0 -9h-4.5",
            '┈', "m1 9h2m2.5 0h2");

    private static final List<TextColor> COLORS = List.of(
            ANSI.DEFAULT,
            new TextColor.Indexed(243),
            ANSI.RED,
            ANSI.GREEN,
            ANSI.YELLOW,
            ANSI.CYAN,
            ANSI.BLUE,
            ANSI.MAGENTA);

    /** A terminal's background, and what it shows for each of the {@link #COLORS}. */
    enum Theme {
        DARK("#14171c", "#d8dde5 #76808f #f0666b #63c174 #e5bb55 #4fc3e0 #6496ed #bd85dc"),
        LIGHT("#ffffff", "#22262c #757d88 #c92a35 #2a8a43 #9c6f00 #0b83a5 #3468c9 #9048b5");

        private final String background;
        private final String colors;

        Theme(String background, String colors) {
            this.background = background;
            this.colors = colors;
        }

        String of(TextColor color) {
            return colors.split(" ", -1)[COLORS.indexOf(color)];
        }
    }

    private final Theme theme;
    private final Map<String, StringBuilder> areas = new TreeMap<>();
    private final Map<String, StringBuilder> lines = new TreeMap<>();
    private final StringBuilder texts = new StringBuilder();

    private SvgScreen(Theme theme) {
        this.theme = theme;
    }

    static String of(Dashboard dashboard, int columns, int rows, Theme theme) {
        TextImage image = new BasicTextImage(columns, rows);
        dashboard.draw(image.newTextGraphics());
        SvgScreen svg = new SvgScreen(theme);
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; ) {
                column += svg.add(image, column, row);
            }
        }
        return svg.document(columns * WIDTH + 2 * MARGIN, rows * HEIGHT + 2 * MARGIN);
    }

    /** Adds a shape or a word, and returns how many cells it takes. */
    private int add(TextImage image, int column, int row) {
        TextCharacter cell = image.getCharacterAt(column, row);
        String color = theme.of(cell.getForegroundColor());
        char c = cell.getCharacterString().charAt(0);
        int cells = 1;
        while (column + cells < image.getSize().getColumns()
                && continues(cell, image.getCharacterAt(column + cells, row))) {
            cells++;
        }
        int x = MARGIN + column * WIDTH;
        int y = MARGIN + row * HEIGHT;
        if (cell.isReversed()) {
            area(color, x, y + HEIGHT, cells, HEIGHT);
        }
        if (BARS.indexOf(c) >= 0) {
            area(color, x, y + HEIGHT, cells, (BARS.indexOf(c) + 1) * HEIGHT / 8);
        } else if (LINES.containsKey(c)) {
            lines.computeIfAbsent(color, key -> new StringBuilder())
                    .append("M" + x + " " + y
                            + (c == '─' ? "m0 9h" + cells * WIDTH : LINES.get(c)));
        } else if (c != ' ') {
            StringBuilder word = new StringBuilder();
            for (int i = 0; i < cells; i++) {
                word.append(image.getCharacterAt(column + i, row).getCharacterString());
            }
            text(
                    word.toString(),
                    x,
                    y,
                    cell.isReversed() ? theme.background : color,
                    cell.isBold());
        }
        return cells;
    }

    private static boolean continues(TextCharacter first, TextCharacter next) {
        char a = first.getCharacterString().charAt(0);
        char b = next.getCharacterString().charAt(0);
        boolean word = a > ' ' && a < 0x7f && b > ' ' && b < 0x7f;
        return next.withCharacter(a).equals(first)
                && (word || a == b && (a == '─' || BARS.indexOf(a) >= 0));
    }

    private void area(String color, int x, int bottom, int cells, int height) {
        areas.computeIfAbsent(color, key -> new StringBuilder())
                .append("M" + x + " " + bottom + "v-" + height + "h" + cells * WIDTH + "v" + height
                        + "z");
    }

    private void text(String word, int x, int y, String color, boolean bold) {
        texts.append("<text x=\"" + x + "\" y=\"" + (y + 14) + "\" textLength=\""
                        + word.length() * WIDTH + "\" fill=\"" + color + "\""
                        + (bold ? " font-weight=\"bold\">" : ">"))
                .append(word.replace("&", "&amp;").replace("<", "&lt;"))
                .append("</text>\n");
    }

    private String document(int width, int height) {
        StringBuilder svg = new StringBuilder("<svg xmlns=\"http://www.w3.org/2000/svg\"")
                .append(" width=\"" + width + "\" height=\"" + height + "\"")
                .append(" viewBox=\"0 0 " + width + " " + height + "\" font-size=\"15\"")
                .append(" font-family=\"DejaVu Sans Mono,Menlo,Consolas,monospace\">\n")
                .append("<title>raftctl dashboard</title>\n")
                .append("<rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"" + theme.background
                        + "\"/>\n");
        areas.forEach(
                (color, path) -> svg.append("<path fill=\"" + color + "\" d=\"" + path + "\"/>\n"));
        lines.forEach((color, path) ->
                svg.append("<path fill=\"none\" stroke=\"" + color + "\" d=\"" + path + "\"/>\n"));
        return svg.append(texts).append("</svg>\n").toString();
    }
}
