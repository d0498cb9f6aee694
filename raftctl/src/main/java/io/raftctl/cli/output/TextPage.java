package io.raftctl.cli.output;

import io.raftd.text.Step;
import io.raftd.text.TerminalText;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the text output of a command from lines and tables. */
public final class TextPage {
    private final StringBuilder text = new StringBuilder();
    private final TextStyle style;

    /** The tones of the lines that have one, by the line's offset in the text. */
    private final Map<Integer, Tone> tones = new HashMap<>();

    /** A line, and the tone of its first word. */
    public record Line(Tone tone, String text) {}

    public TextPage(TextStyle style) {
        this.style = style;
    }

    /** Adds one line. Control characters are escaped, including line ends. */
    public TextPage line(String line) {
        text.append(TerminalText.escape(line)).append('\n');
        return this;
    }

    /** Adds a line that starts with a coloured word. */
    public TextPage line(Tone tone, String word, String rest) {
        tones.put(text.length(), tone);
        String safe = TerminalText.escape(word);
        text.append(style.color() ? tone.of(safe) : safe);
        return line(rest);
    }

    /** Adds the steps that the user should take next. */
    public TextPage next(String... steps) {
        advice(List.of(steps)).forEach(this::line);
        return this;
    }

    public TextPage next(Step step) {
        return next(step.toString());
    }

    /** Returns one indented line per step. The first line starts with {@code next:}. */
    public static List<String> advice(List<String> steps) {
        List<String> lines = new ArrayList<>();
        for (String step : steps) {
            lines.add((lines.isEmpty() ? "  next: " : "        ") + step);
        }
        return lines;
    }

    /** Adds a heading line, unless headers are disabled. */
    public TextPage heading(String line) {
        return style.headers() ? line(line) : this;
    }

    public <T> TextPage table(List<Column<T>> columns, List<T> rows) {
        new Table<>(columns, style).render(rows, text::append);
        return this;
    }

    public List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        int offset = 0;
        for (String line : toString().lines().toList()) {
            lines.add(new Line(tones.getOrDefault(offset, Tone.PLAIN), line));
            offset += line.length() + 1;
        }
        return lines;
    }

    public TextStyle style() {
        return style;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
