package io.raftd.host;

import io.raftd.config.DaemonConfig;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a node notes in its directory's lock for {@code raftd start} and {@code raftd stop}.
 * Releases before 1.2.0 note nothing.
 *
 * @param node the node's id and addresses
 */
public record RunState(Phase phase, String node) {
    private static final Pattern NOTE = Pattern.compile("(STARTING|READY|STOPPING) +(.+)");

    /** How far the process has come. */
    public enum Phase {
        STARTING,
        READY,
        STOPPING
    }

    public static RunState of(Phase phase, DaemonConfig config) {
        DaemonConfig.Addresses addresses = config.addresses();
        boolean differs = addresses.advertised() && !addresses.advertise().equals(config.listen());
        return new RunState(
                phase,
                config.id() + " at " + config.listen()
                        + (differs ? " (advertised as " + addresses.advertise() + ")" : ""));
    }

    static @Nullable RunState parse(String note) {
        Matcher parts = NOTE.matcher(note);
        return parts.matches() ? new RunState(Phase.valueOf(parts.group(1)), parts.group(2)) : null;
    }

    /** Returns one line, whose length is the same in each phase. */
    public String note() {
        return "%-8s %s".formatted(phase, node);
    }
}
