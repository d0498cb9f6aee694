package io.raftd.text;

import java.util.stream.Stream;

/** Aligns lines that are no table, but begin with names of unequal length, such as node ids. */
public record NameColumn(int width) {
    /** Returns a column that is as wide as the longest of these names. */
    public static NameColumn of(Stream<String> names) {
        return new NameColumn(names.mapToInt(String::length).max().orElse(0));
    }

    /** Returns the name, followed by the spaces that fill the column. */
    public String pad(String name) {
        return name + " ".repeat(Math.max(0, width - name.length()));
    }
}
