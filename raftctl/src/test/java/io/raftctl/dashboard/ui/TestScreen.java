package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.TerminalPosition;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.graphics.BasicTextImage;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import com.googlecode.lanterna.input.MouseActionType;

import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs a dashboard on an in-memory screen, so that tests can press keys and read what it draws. */
final class TestScreen {
    private final Dashboard dashboard;
    private final int columns;
    private final int rows;

    TestScreen(DashboardOptions options, ActionRunner actions, int columns, int rows) {
        this(new Dashboard(options, actions, null, null), columns, rows);
    }

    TestScreen(Dashboard dashboard, int columns, int rows) {
        this.dashboard = dashboard;
        this.columns = columns;
        this.rows = rows;
        dashboard.on(new UiEvent.Resized(columns, rows));
    }

    static DashboardOptions plain() {
        return new DashboardOptions(false, false, false, null, 500, null);
    }

    TestScreen on(UiEvent event) {
        dashboard.on(event);
        return this;
    }

    /** Presses one key for each character. */
    TestScreen type(String text) {
        text.chars().forEach(c -> press(new KeyStroke((char) c, false, false)));
        return this;
    }

    TestScreen press(KeyType... keys) {
        for (KeyType key : keys) {
            press(new KeyStroke(key));
        }
        return this;
    }

    TestScreen press(KeyStroke key) {
        dashboard.on(new UiEvent.Pressed(key));
        return this;
    }

    /** Clicks the first cell of a text on the screen. */
    TestScreen click(String text) {
        List<String> lines = lines();
        int row = IntStream.range(0, rows)
                .filter(i -> lines.get(i).contains(text))
                .findFirst()
                .orElseThrow();
        return press(new MouseAction(
                MouseActionType.CLICK_DOWN,
                1,
                new TerminalPosition(lines.get(row).indexOf(text), row)));
    }

    boolean hasQuit() {
        return dashboard.hasQuit();
    }

    private BasicTextImage image() {
        BasicTextImage image = new BasicTextImage(columns, rows);
        dashboard.draw(image.newTextGraphics());
        return image;
    }

    /** Draws the screen and returns its rows without trailing spaces. */
    List<String> lines() {
        BasicTextImage image = image();
        List<String> lines = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < columns; column++) {
                TextCharacter character = image.getCharacterAt(column, row);
                line.append(character.getCharacterString());
                column += character.isDoubleWidth() ? 1 : 0;
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    String text() {
        return String.join("\n", lines()) + "\n";
    }

    /** Draws the screen and returns every cell, including its style. */
    List<TextCharacter> characters() {
        BasicTextImage image = image();
        List<TextCharacter> all = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                all.add(image.getCharacterAt(column, row));
            }
        }
        return all;
    }
}
