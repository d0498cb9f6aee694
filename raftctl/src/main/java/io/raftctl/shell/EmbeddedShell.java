package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.text.InvalidInputException;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The shell's syntax, completion and history, for a verb that has a line editor of its own and runs
 * the commands itself. Unlike the shell, such a verb can change to another context.
 */
public final class EmbeddedShell implements Closeable {
    private static final String CONTEXT = "context";

    private final ShellSession session;
    private final ShellHistory history;

    /** What a line asks for. */
    public sealed interface Request {
        /** Runs a verb. There are no words if the line has only a comment. */
        record Run(List<String> words) implements Request {}

        /** The line is {@code context NAME} or {@code context use NAME}. */
        record UseContext(String name) implements Request {}

        record Exit() implements Request {}

        record Invalid(Failure error) implements Request {}
    }

    /**
     * The result of Tab.
     *
     * @param text the line, extended as far as all choices agree
     * @param choices the possible words with their descriptions, if there are several
     */
    public record Completion(String text, Map<String, String> choices) {}

    /** Prints nothing. If the history cannot be saved, {@code say} gets the reason. */
    public EmbeddedShell(Globals globals, Consumer<String> say) {
        OutputStream nowhere = OutputStream.nullOutputStream();
        Console silent = new Console(
                InputStream.nullInputStream(),
                nowhere,
                new PrintStream(nowhere, false, StandardCharsets.UTF_8),
                globals.console().environment());
        session = new ShellSession(globals.pinned().withConsole(silent));
        history = new ShellHistory(silent, say);
    }

    /** Returns the earlier commands that have a single line, oldest first. */
    public List<String> history() {
        return history.lines().stream().filter(line -> !line.contains("\n")).toList();
    }

    /** Adds a line to the history, and returns what it asks for. */
    public Request enter(String text) {
        history.add(text);
        ShellLine line;
        try {
            LineJoiner.Line first = LineJoiner.of(text).next();
            line = first == null ? new ShellLine(List.of(), null) : ShellLine.of(first);
        } catch (InvalidInputException e) {
            return new Request.Invalid(Failure.usage(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
        List<String> words = line.words();
        if (line.error() != null) {
            return new Request.Invalid(line.error());
        }
        if (line.isExit() || words.equals(List.of("q"))) {
            return new Request.Exit();
        }
        return namesContext(words)
                ? new Request.UseContext(words.getLast())
                : new Request.Run(words);
    }

    private boolean namesContext(List<String> words) {
        if (words.size() < 2
                || !words.getFirst().equals(CONTEXT)
                || words.getLast().startsWith("-")) {
            return false;
        }
        return words.size() == 2
                ? !session.isVerb(words)
                : words.size() == 3 && words.get(1).equals("use");
    }

    /** Completes the last word of a text. This may ask the cluster, and any thread may call it. */
    public Completion complete(String text) {
        LineParser.PartialLine line =
                new LineParser.PartialLine(text, text.length(), WordSplitter.split(text));
        List<Suggestion> found = new ArrayList<>(new LineCompleter(session).suggestions(line));
        if (line.finishedWords().equals(List.of(CONTEXT))) {
            session.contexts()
                    .forEach(name -> found.add(new Suggestion(name, "Switch to it", true)));
        }
        found.removeIf(each -> !each.text().startsWith(line.word()));
        if (found.isEmpty()) {
            return new Completion(text, Map.of());
        }

        Map<String, String> choices = new TreeMap<>();
        found.forEach(each -> choices.put(each.text(), each.description()));
        boolean whole = choices.size() == 1 && found.getFirst().whole();
        String common =
                choices.keySet().stream().reduce(EmbeddedShell::commonStart).orElseThrow();
        return new Completion(
                text.substring(0, text.length() - line.rawWordLength())
                        + line.escape(common, whole)
                        + (whole ? " " : ""),
                choices.size() == 1 ? Map.of() : choices);
    }

    private static String commonStart(String a, String b) {
        int end = 0;
        while (end < Math.min(a.length(), b.length()) && a.codePointAt(end) == b.codePointAt(end)) {
            end = a.offsetByCodePoints(end, 1);
        }
        return a.substring(0, end);
    }

    @Override
    public void close() {
        session.close();
    }
}
