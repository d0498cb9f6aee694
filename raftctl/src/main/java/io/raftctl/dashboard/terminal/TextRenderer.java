package io.raftctl.dashboard.terminal;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.graphics.BasicTextImage;
import com.googlecode.lanterna.graphics.TextImage;

import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.ui.Dashboard;

import java.nio.charset.StandardCharsets;

/** Renders one dashboard screen to a string, for {@code raftctl dashboard --once}. */
public final class TextRenderer {
    private static final String PLAIN = "";

    private final TextImage image;
    private final boolean color;

    private TextRenderer(TextImage image, boolean color) {
        this.image = image;
        this.color = color;
    }

    /** Renders the screen. The result contains escape sequences only if {@code color} is set. */
    public static String of(Dashboard dashboard, int columns, int rows, boolean color) {
        dashboard.on(new UiEvent.Resized(columns, rows));
        TextImage image = new BasicTextImage(new TerminalSize(columns, rows));
        dashboard.draw(image.newTextGraphics());
        return new TextRenderer(image, color).text();
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int row = 0; row < image.getSize().getRows(); row++) {
            line(text, row);
            text.append('\n');
        }
        return text.toString();
    }

    private void line(StringBuilder text, int row) {
        String current = PLAIN;
        for (int column = 0; column < end(row); column++) {
            TextCharacter character = image.getCharacterAt(column, row);
            String style = color ? style(character) : PLAIN;
            if (!style.equals(current)) {
                text.append("\033[0").append(style).append('m');
                current = style;
            }
            text.append(character.getCharacterString());
            column += character.isDoubleWidth() ? 1 : 0;
        }
        if (!current.equals(PLAIN)) {
            text.append("\033[0m");
        }
    }

    /** Returns the column after the last visible character of a row. */
    private int end(int row) {
        int end = image.getSize().getColumns();
        while (end > 0 && isBlank(image.getCharacterAt(end - 1, row))) {
            end--;
        }
        return end;
    }

    private boolean isBlank(TextCharacter character) {
        return character.is(' ') && (!color || style(character).equals(PLAIN));
    }

    /**
     * Returns the ANSI SGR parameters for a character, each preceded by a semicolon. The dashboard
     * uses only bold, reverse video and foreground colours.
     */
    private static String style(TextCharacter character) {
        String style = (character.isBold() ? ";1" : "") + (character.isReversed() ? ";7" : "");
        TextColor foreground = character.getForegroundColor();
        if (foreground.equals(TextColor.ANSI.DEFAULT)) {
            return style;
        }
        byte[] sequence = foreground.getForegroundSGRSequence();
        return style + ";" + new String(sequence, StandardCharsets.US_ASCII);
    }
}
