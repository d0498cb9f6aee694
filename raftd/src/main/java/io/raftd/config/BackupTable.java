package io.raftd.config;

import io.raftd.files.TomlValue;
import io.raftd.text.InvalidInputException;
import io.raftd.units.Quantities;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Holds and validates the table {@code [backup]} of the configuration file. The node itself uses
 * only the key {@code interval}. The other keys are read by {@code raftctl snapshot save --config},
 * which makes the backups. The node validates those keys too, so that the operator sees a mistake
 * before the first backup is due.
 *
 * @param interval how often backups are expected, or zero if no backups are expected
 */
record BackupTable(Map<String, Object> values, Duration interval) {
    static final BackupTable NONE = new BackupTable(Map.of(), Duration.ZERO);

    /** {@code file} names the configuration file, so that an error can name the line of its key. */
    static BackupTable of(TomlValue table, String file) {
        if (table.content() != null) {
            throw new InvalidInputException(
                            "backup must be a table",
                            "add a [backup] section with the line dir = \"DIR\"")
                    .at(file + ":" + table.line());
        }
        Map<String, Object> values = new TreeMap<>();
        table.children().forEach((key, value) -> {
            Object content = Objects.requireNonNullElse(value.content(), Map.of());
            try {
                check(key, content);
            } catch (InvalidInputException e) {
                throw e.at(file + ":" + value.line() + ": [backup] " + key);
            }
            values.put(key, content);
        });
        Object interval = values.getOrDefault("interval", values.containsKey("dir") ? "1d" : "0s");
        return new BackupTable(values, Quantities.duration(interval.toString()));
    }

    private static void check(String key, Object value) {
        String problem = "'" + value + "' is not ";
        switch (key) {
            case "dir" -> {
                if (!(value instanceof String path && !path.isEmpty())) {
                    throw new InvalidInputException(
                            problem + "a path", "dir = \"/var/backups/raftd\"");
                }
                FileNames.parse(path);
            }
            case "keep" -> {
                if (!(value instanceof Long count && count >= 1)) {
                    throw new InvalidInputException(problem + "a positive integer", "keep = 7");
                }
            }
            case "compress" -> {
                if (!(value instanceof Boolean)) {
                    throw new InvalidInputException(problem + "true or false", "compress = true");
                }
            }
            case "interval" -> {
                if (!(value instanceof String time) || Quantities.duration(time).isZero()) {
                    throw new InvalidInputException(
                            problem + "a duration above 0", "interval = \"1d\"");
                }
            }
            default ->
                throw new InvalidInputException(
                        "there is no such setting",
                        "use dir, keep, compress or interval, and put all other settings above"
                                + " [backup]");
        }
    }
}
