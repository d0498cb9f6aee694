package io.raftd;

import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The daemon's settings. Each has a flag, and a key of the same name in the configuration file. */
enum Setting {
    ID("NAME", null, "The node's name in the cluster."),
    LISTEN("HOST:PORT", null, "The address that peers, clients and operators come to."),
    ADVERTISE("HOST:PORT", null, "Where the others reach it, if not at --listen."),
    DATA("DIR", null, "The node's own data directory; created when it is missing."),
    BOOTSTRAP(
            "ID=HOST:PORT,...",
            null,
            "All nodes of a new cluster, this one among them. Ignored once there is data."),
    JOIN(
            "HOST:PORT,...",
            null,
            "Nodes of a living cluster; waits until `raftctl member add` admits this one."
                    + " Ignored once there is data."),
    INSECURE(null, null, "Listen beyond the loopback interface although nothing is encrypted."),
    ELECTION_TIMEOUT(
            "DURATION",
            "1s",
            "20ms",
            "10m",
            "Without a leader for 1 to 2 times as long, a node campaigns."),
    HEARTBEAT(
            "DURATION",
            "100ms",
            "How often a leader shows itself; at most a third of the election timeout."),
    SEGMENT_SIZE("SIZE", "64MiB", "64KiB", "1GiB", "The log goes on in a new file at this size."),
    SNAPSHOT_LOG_SIZE(
            "SIZE",
            "256MiB",
            "64KiB",
            "1024GiB",
            "A snapshot is taken after so many bytes of entries."),
    SNAPSHOT_ENTRIES("NUMBER", "1000000", "A snapshot is taken after so many entries."),
    MAX_REQUEST("SIZE", "1MiB", "1KiB", "7MiB", "Of a key and its value together."),
    MAX_STATE(
            "SIZE",
            null,
            "1MiB",
            "1024GiB",
            "How much of the heap keys, values and sessions may take; the smallest limit of all"
                    + " members counts. Default: as much as the heap holds twice, 3/8 of it"
                    + " less 9MiB."),
    LOG_LEVEL("LEVEL", "info", "error, warn, info, debug or trace; reloaded on SIGHUP."),
    LOG_FORMAT("FORMAT", "text", "text or json, on stderr."),
    PID_FILE("FILE", null, "Holds the process id while the node runs."),
    READY_FILE("FILE", null, "Holds the ready line while the node runs."),
    ENABLE_FAULT_INJECTION(
            null,
            null,
            "Let faults be put into this node, for playgrounds and drills; on the loopback"
                    + " interface only.");

    private final @Nullable String parameter;
    private final @Nullable String fallback;
    private final @Nullable String min;
    private final @Nullable String max;
    private final String description;

    /** Defines a setting without bounds. A null {@code parameter} makes it an on/off switch. */
    Setting(@Nullable String parameter, @Nullable String fallback, String description) {
        this(parameter, fallback, null, null, description);
    }

    /** Defines a duration or size that must be between {@code min} and {@code max}, inclusive. */
    Setting(
            @Nullable String parameter,
            @Nullable String fallback,
            @Nullable String min,
            @Nullable String max,
            String description) {
        this.parameter = parameter;
        this.fallback = fallback;
        this.min = min;
        this.max = max;
        this.description = description;
    }

    /** Returns the key in the configuration file. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String flag() {
        return "--" + key();
    }

    @Nullable
    String parameter() {
        return parameter;
    }

    /** Returns the default value, or null if there is none. */
    @Nullable
    String fallback() {
        return fallback;
    }

    /**
     * Returns the allowed range, such as {@code 64KiB to 1GiB}, or null if there is no fixed range.
     */
    @Nullable
    String bounds() {
        return min == null ? null : min + " to " + max;
    }

    /** Parses a value. Throws IllegalArgumentException if it is out of range. */
    <T extends Comparable<T>> T within(String text, Function<String, T> parser) {
        T value = parser.apply(text);
        if (min != null && value.compareTo(parser.apply(min)) < 0
                || max != null && value.compareTo(parser.apply(max)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is not within " + bounds());
        }
        return value;
    }

    String description() {
        return description;
    }
}
