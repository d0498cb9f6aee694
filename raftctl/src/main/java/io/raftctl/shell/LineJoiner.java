package io.raftctl.shell;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins the physical lines of shell input into commands. A command continues on the next line if a
 * quote is open or the line ends with a backslash.
 */
final class LineJoiner {
    /** Supplies physical lines without their terminators, and null at the end of the input. */
    interface LineSource {
        @Nullable
        String next() throws IOException;
    }

    /**
     * One command, split into words.
     *
     * @param number the line on which the command starts, counted from 1. If the command has a
     *     syntax error, this is the line of the error instead.
     * @param error the syntax error, or null if there is none
     */
    record Line(int number, List<String> words, @Nullable String error) {}

    private final LineSource source;
    private int number;

    LineJoiner(LineSource source) {
        this.source = source;
    }

    /** Returns the next command, or null at the end of the input. */
    @Nullable
    Line next() throws IOException {
        String first = source.next();
        if (first == null) {
            return null;
        }
        int start = ++number;
        StringBuilder text = new StringBuilder(first);
        WordSplitter.Split split = WordSplitter.split(first);
        while (split.error() != null && split.error().isIncomplete()) {
            String more = source.next();
            if (more == null) {
                break;
            }
            number++;
            split = WordSplitter.split(text.append('\n').append(more).toString());
        }
        WordSplitter.SyntaxProblem error = split.error();
        return error == null
                ? new Line(start, split.words(), null)
                : invalidLine(start, text.substring(0, error.at()), error.message());
    }

    private static Line invalidLine(int start, String before, String message) {
        int newline = before.lastIndexOf('\n');
        int column = before.codePointCount(newline + 1, before.length()) + 1;
        int line = start + (int) before.chars().filter(c -> c == '\n').count();
        return new Line(line, List.of(), "column " + column + ": " + message);
    }
}
