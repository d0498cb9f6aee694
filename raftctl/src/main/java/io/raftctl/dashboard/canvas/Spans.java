package io.raftctl.dashboard.canvas;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A line of text whose parts have different styles. */
public record Spans(List<Span> parts) {
    public static final Spans EMPTY = new Spans(List.of());

    /** A part of the line. */
    public record Span(String text, CellStyle style) {}

    public Spans {
        parts = List.copyOf(parts);
    }

    public static Spans of(String text, CellStyle style) {
        return EMPTY.add(text, style);
    }

    public static Spans plain(String text) {
        return of(text, CellStyle.PLAIN);
    }

    public static Spans faint(String text) {
        return of(text, CellStyle.FAINT);
    }

    /** Returns this line with more text at its end. */
    public Spans add(String text, CellStyle style) {
        return add(new Spans(List.of(new Span(text, style))));
    }

    public Spans add(Spans more) {
        return new Spans(Stream.concat(parts.stream(), more.parts.stream()).toList());
    }

    /** Returns the line without its styles. */
    public String text() {
        return parts.stream().map(Span::text).collect(Collectors.joining());
    }
}
