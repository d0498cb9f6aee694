package io.raftd.config;

import io.raftd.logging.LogFormat;
import io.raftd.units.Quantities;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives the documentation generator access to raftd's flags, settings and exit codes, which are
 * package-private.
 */
public final class DaemonFacts {
    /**
     * One setting of raftd.
     *
     * @param parameter the placeholder for the value, such as SIZE, or null for an on/off switch
     */
    public record Key(
            String name,
            @Nullable String parameter,
            @Nullable String fallback,
            @Nullable String bounds,
            String description) {}

    /** An exit code and its meaning. */
    public record Exit(int number, String meaning) {}

    private DaemonFacts() {}

    public static CommandSpec command() {
        return new Flags("0").spec();
    }

    public static List<Key> keys() {
        return Arrays.stream(Setting.values())
                .map(s ->
                        new Key(s.key(), s.parameter(), s.fallback(), s.bounds(), s.description()))
                .toList();
    }

    public static List<Exit> exits() {
        return Arrays.stream(ExitCode.values())
                .map(code -> new Exit(code.number(), meaning(code)))
                .toList();
    }

    private static String meaning(ExitCode code) {
        return switch (code) {
            case STOPPED -> "the node stopped on request";
            case FAILED -> "internal error in raftd";
            case USAGE -> "invalid option, value or configuration file";
            case OUT_OF_MEMORY -> "out of memory";
            case IN_USE -> "another process uses the data directory";
            case CORRUPT -> "stored data is damaged; the message names the file and the repair";
            case FOREIGN -> "the data directory belongs to another node or cluster";
            case ADDRESS_IN_USE -> "another process listens on the address";
            case REMOVED -> "the cluster has removed this node";
            case DISK_FAILED -> "a write or fsync of the log, the term or the vote failed";
            case INTERRUPTED -> "a second SIGINT stopped the node at once";
            case TERMINATED -> "a second SIGTERM stopped the node at once";
        };
    }

    public static List<String> logLevels() {
        return Arrays.stream(Level.values())
                .map(level -> level.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    public static List<String> logFormats() {
        return Arrays.stream(LogFormat.values())
                .map(format -> format.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the units that a duration can have, shortest first. */
    public static List<String> timeUnits() {
        return ascending(Quantities.TIMES);
    }

    /**
     * Returns the units that a size can have, smallest first. A number without a unit means bytes.
     */
    public static List<String> sizeUnits() {
        return ascending(Quantities.SIZES);
    }

    private static List<String> ascending(Map<String, Long> units) {
        return units.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .filter(unit -> !unit.isEmpty())
                .toList();
    }

    /** Returns the names of the environment variables from which raftd reads settings. */
    public static Stream<String> variables() {
        return Stream.of(SettingValues.LOG_LEVEL_VARIABLE);
    }

    /** Throws an exception if the file is not a valid raftd configuration. */
    public static void checkConfiguration(Path file) {
        DaemonConfig.of(SettingValues.of(Map.of(), Map.of(), file));
    }
}
