package io.raftctl.output;

import java.util.List;

/** Builds the text output of a command from lines and tables. */
public final class TextPage {
    private final StringBuilder text = new StringBuilder();
    private final TextStyle style;

    public TextPage(TextStyle style) {
        this.style = style;
    }

    public TextPage line(String line) {
        text.append(line).append('\n');
        return this;
    }

    /** Adds a heading line, unless headers are disabled. */
    public TextPage heading(String line) {
        return style.headers() ? line(line) : this;
    }

    public <T> TextPage table(List<Column<T>> columns, List<T> rows) {
        text.append(new Table<>(columns, style).render(rows));
        return this;
    }

    /** Returns the word in colour, or unchanged if colours are disabled. */
    public String toned(Tone tone, String word) {
        return style.color() ? tone.of(word) : word;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
