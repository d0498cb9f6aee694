package io.raftctl.shell;

import io.raftctl.cli.Failure;
import io.raftd.text.InvalidInputException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Suggests values of options and parameters for tab completion: files, enum constants, member ids,
 * keys and wait conditions.
 */
final class ValueSuggestions {
    /** The conditions of {@code raftctl wait}. */
    private static final List<Suggestion> CONDITIONS = List.of(
            new Suggestion("leader", "", true),
            new Suggestion("healthy", "", true),
            new Suggestion("voter=", "", false),
            new Suggestion("member-count=", "", false),
            new Suggestion("applied=", "", false),
            new Suggestion("caught-up=", "", false));

    private static final int MAX_FILES = 500;

    private final LiveSuggestions live;
    private final List<String> connection;

    /** {@code connection} has the words of the line's own connection options. */
    ValueSuggestions(LiveSuggestions live, List<String> connection) {
        this.live = live;
        this.connection = connection;
    }

    /** Asks the cluster that the line names. Its errors are reported when the line is run. */
    private Stream<String> ask(Function<LiveSuggestions, List<String>> question) {
        try {
            return question.apply(live.at(connection)).stream();
        } catch (Failure | InvalidInputException unusableOptions) {
            return Stream.empty();
        }
    }

    /** Returns the values of {@code arg} that start with {@code word}. */
    List<Suggestion> of(ArgSpec arg, CommandSpec verb, String word) {
        Class<?> type = arg.isMultiValue() ? arg.auxiliaryTypes()[0] : arg.type();
        if (type == Path.class) {
            return files(word, arg.paramLabel().equals("DIR"));
        }
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(value -> value.toString().toLowerCase(Locale.ROOT))
                    .filter(value -> value.startsWith(word))
                    .map(value -> new Suggestion(value, "", true))
                    .toList();
        }
        return switch (arg.paramLabel()) {
            case "ID", "OLD", "NEW" -> isKvVerb(verb) ? List.of() : members("", word);
            case "KEY", "KEY VALUE", "PREFIX" ->
                ask(cluster -> cluster.keys(word))
                        .map(key -> new Suggestion(key, "", true))
                        .toList();
            case "CONTEXT" ->
                live.contexts().stream()
                        .filter(name -> name.startsWith(word))
                        .map(name -> new Suggestion(name, "", true))
                        .toList();
            case "LOCK" ->
                ask(LiveSuggestions::locks)
                        .filter(name -> name.startsWith(word))
                        .map(name -> new Suggestion(name, "", true))
                        .toList();
            case "CMD" -> files(word, false);
            case "DIR" -> files(word, true);
            case "COND" -> conditions(word);
            default -> List.of();
        };
    }

    private static boolean isKvVerb(CommandSpec verb) {
        return verb.parent() != null && verb.parent().name().equals("kv");
    }

    private List<Suggestion> members(String before, String word) {
        return ask(LiveSuggestions::members)
                .map(id -> before + id)
                .filter(text -> text.startsWith(word))
                .map(text -> new Suggestion(text, "", true))
                .toList();
    }

    private List<Suggestion> conditions(String word) {
        for (String prefix : List.of("voter=", "caught-up=")) {
            if (word.startsWith(prefix)) {
                return members(prefix, word);
            }
        }
        return CONDITIONS.stream().filter(each -> each.text().startsWith(word)).toList();
    }

    /**
     * Suggests paths. Hidden files appear only if the typed name starts with a dot. A directory is
     * marked as unfinished, so that the user can continue the path.
     */
    private static List<Suggestion> files(String word, boolean directoriesOnly) {
        int slash = word.lastIndexOf('/');
        String parent = word.substring(0, slash + 1);
        String name = word.substring(slash + 1);
        List<Suggestion> suggestions = new ArrayList<>();
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(Path.of(parent.isEmpty() ? "." : parent))) {
            for (Path entry : entries) {
                String found = entry.getFileName().toString();
                boolean directory = Files.isDirectory(entry);
                if (found.startsWith(name)
                        && found.startsWith(".") == name.startsWith(".")
                        && (directory || !directoriesOnly)
                        && suggestions.size() < MAX_FILES) {
                    suggestions.add(new Suggestion(
                            parent + found + (directory ? "/" : ""), "", !directory));
                }
            }
        } catch (IOException | DirectoryIteratorException | InvalidPathException unreadable) {
            return List.of();
        }
        return suggestions;
    }
}
