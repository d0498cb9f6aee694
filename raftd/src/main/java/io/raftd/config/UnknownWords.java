package io.raftd.config;

import io.raftd.storage.Identity;
import io.raftd.text.ShellWord;
import io.raftd.text.Spelling;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the words that raftd does not know, but that people type out of habit. A word with one
 * harmless meaning is translated. For any other, the error names the right command.
 */
final class UnknownWords {
    private static final Map<String, String> SPELLINGS = Map.of(
            "validate", "check",
            "configtest", "check",
            "is-active", "status",
            "version", "--version",
            "help", "--help",
            "--data-dir", "--data");

    private static final List<String> WORDS = List.of(
            "start",
            "stop",
            "restart",
            "status",
            "reload",
            "check",
            Flags.CONFIG,
            Flags.DETACH,
            "--help",
            "--version");

    private UnknownWords() {}

    /** Returns the arguments with the first unknown word translated, or null. */
    static @Nullable List<String> translate(List<String> args, List<String> unknown) {
        int at = unknown.isEmpty() ? -1 : args.indexOf(unknown.getFirst());
        String name = at < 0 ? "" : nameOf(args.get(at));
        String ours = SPELLINGS.get(name);
        // The launcher has chosen the JVM's flags by the verb, so only the first word may be one.
        if (ours == null || at > 0 && !name.startsWith("-")) {
            return null;
        }
        List<String> translated = new ArrayList<>(args);
        translated.set(at, ours + args.get(at).substring(name.length()));
        return translated;
    }

    static ExitException explain(List<String> args, List<String> unknown) {
        String word = unknown.isEmpty() ? "" : nameOf(unknown.getFirst());
        boolean isOption = word.startsWith("-");
        String problem = (isOption ? "no option '" : "unexpected argument '") + word + "'";
        if (!isOption && new File(word, Identity.FILE).exists()) {
            return ExitException.usage(problem, "--data " + word);
        }
        if (word.endsWith(".toml")) {
            return ExitException.usage(problem, Flags.CONFIG + " " + word);
        }
        List<String> advice = advice(word, directory(args));
        if (!advice.isEmpty()) {
            return ExitException.usage(problem, advice.toArray(String[]::new));
        }
        Setting setting = Setting.similarTo(word);
        String similar = setting != null ? setting.flag() : Spelling.closest(word, WORDS);
        if (similar != null && !similar.equals(word)) {
            return ExitException.usage(problem, similar);
        }
        return ExitException.usage(
                problem,
                isOption ? "raftd --help" : "raftd --help, or raftctl --help to manage a cluster");
    }

    private static List<String> advice(String word, String data) {
        return switch (word) {
            case "-d", "--daemon", "--daemonize", "--background" ->
                List.of("to run in the background, use raftd start with the same options");
            case "agent", "server", "run" ->
                List.of(
                        "raftd start --id ID --listen HOST:PORT --data DIR, with --bootstrap or"
                                + " --join",
                        "to try out a cluster: raftctl playground");
            case "logs", "log" ->
                List.of(
                        "tail " + data + "/raftd.log",
                        "for a service: journalctl -u raftd",
                        "for the Raft log: raftctl log show");
            case "config", "--verify", "--dry-run", "-t" ->
                List.of("to check the configuration, run raftd check with the node's options");
            case "--force-new-cluster" -> List.of("raftctl help recover");
            case "--dev", "-dev" -> List.of("raftctl playground");
            default -> List.of();
        };
    }

    private static String directory(List<String> args) {
        List<String> words =
                args.stream().flatMap(arg -> Stream.of(arg.split("=", 2))).toList();
        int at = words.indexOf(Setting.DATA.flag());
        return at < 0 || at + 1 == words.size() ? "DIR" : ShellWord.of(words.get(at + 1));
    }

    private static String nameOf(String argument) {
        return argument.startsWith("-") ? argument.split("=", 2)[0] : argument;
    }
}
