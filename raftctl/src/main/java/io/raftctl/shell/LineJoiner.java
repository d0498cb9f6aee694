package io.raftctl.shell;

import io.raftctl.cli.Failure;
import io.raftd.files.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins the physical lines of shell input into commands. A command continues on the next line if a
 * quote is open or the line ends with a backslash.
 */
final class LineJoiner {

    /**
     * One command, split into words.
     *
     * @param number the line on which the command starts, counted from 1. If the command has a
     *     syntax error, this is the line of the error instead.
     * @param error the syntax error, or null if there is none
     */
    record Line(int number, List<String> words, @Nullable Failure error) {}

    /**
     * The second or a later line of a command that spans several lines.
     *
     * @param lineEnd the characters that ended the previous line
     * @param quoted whether those characters are inside quotes
     */
    private record Continuation(String lineEnd, boolean quoted, String text) {}

    private final TextFile source;

    /**
     * The line end (LF, CRLF or CR) after the latest command. The whole file is assumed to use this
     * kind of line end.
     */
    private String fileLineEnd = "\n";

    LineJoiner(TextFile source) {
        this.source = source;
    }

    /** Reads what the user has typed or pasted. */
    static LineJoiner of(String text) {
        return new LineJoiner(new TextFile(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "input"));
    }

    /** Returns the next command, or null at the end of the input. */
    @Nullable
    Line next() throws IOException {
        String first = source.readLine();
        if (first == null) {
            return null;
        }
        int start = source.lineNumber();
        StringBuilder text = new StringBuilder(first);
        List<Continuation> continuations = new ArrayList<>();
        WordSplitter.Split split = WordSplitter.split(first);
        while (split.error() != null && split.error().isIncomplete()) {
            String lineEnd = source.lineEnd();
            String more = source.readLine();
            if (more == null) {
                break;
            }
            continuations.add(new Continuation(lineEnd, split.open() != 0, more));
            split = WordSplitter.split(text.append('\n').append(more).toString());
        }
        if (!source.lineEnd().isEmpty()) {
            fileLineEnd = source.lineEnd();
        }
        WordSplitter.SyntaxProblem error = split.error();
        if (error != null) {
            return invalidLine(start, text.substring(0, error.at()), error);
        }
        return new Line(
                start, continuations.isEmpty() ? split.words() : words(first, continuations), null);
    }

    /**
     * Splits a command that spans several lines into words. Each line end that equals
     * {@link #fileLineEnd} becomes LF, so that a script means the same on every system. Any other
     * line end inside quotes is kept as part of the value.
     */
    private List<String> words(String first, List<Continuation> continuations) {
        StringBuilder text = new StringBuilder(first);
        for (Continuation line : continuations) {
            boolean isData = line.quoted && !line.lineEnd.equals(fileLineEnd);
            text.append(isData ? line.lineEnd : "\n").append(line.text);
        }
        return WordSplitter.split(text.toString()).words();
    }

    private static Line invalidLine(int start, String before, WordSplitter.SyntaxProblem error) {
        int newline = before.lastIndexOf('\n');
        int column = before.codePointCount(newline + 1, before.length()) + 1;
        int line = start + (int) before.chars().filter(c -> c == '\n').count();
        return new Line(
                line,
                List.of(),
                Failure.usage("column " + column + ": " + error.message()).withNext(error.next()));
    }
}
