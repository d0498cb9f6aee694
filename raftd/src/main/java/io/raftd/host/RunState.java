package io.raftd.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.config.DaemonConfig;
import io.raftd.config.SettingsInEffect;
import io.raftd.protocol.Endpoint;
import io.raftd.text.HostPort;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a node notes in its directory's lock for the other verbs of {@code raftd}.
 *
 * @param node the node's id and addresses
 * @param directory stands for the path at which the node has opened its directory
 * @param objections how often a stop has found that the directory lacks data
 * @param loss what the last of those stops has found
 * @param reload the result of the last reload
 * @param settings null in a note that a release before 2.0.0 has written
 */
public record RunState(
        Phase phase,
        String node,
        String directory,
        int objections,
        String loss,
        Reload reload,
        @Nullable SettingsInEffect settings) {
    private static final Pattern NOTE =
            Pattern.compile("(STARTING|READY|STOPPING) +(.+)\n(\\S+) (\\d{1,9}) (.*)"
                    + "\n(\\d{1,9}) (reloaded|failed) (.*)(?:\nsettings (\\S* \\S* \\S*)\n)?");

    /** Stands for a line break within the one line that a result has in the lock. */
    private static final String BREAK = "\t";

    /** The {@code count}th reload of the configuration, and what to tell the operator about it. */
    public record Reload(int count, boolean failed, String text) {}

    /** How far the process has come. */
    public enum Phase {
        STARTING,
        READY,
        STOPPING
    }

    public static RunState starting(
            DaemonConfig config, Path realDirectory, SettingsInEffect settings) {
        return new RunState(
                Phase.STARTING,
                describe(config),
                nameOf(realDirectory),
                0,
                "",
                new Reload(0, false, ""),
                settings);
    }

    static String describe(DaemonConfig config) {
        DaemonConfig.Addresses addresses = config.addresses();
        boolean differs = addresses.advertised() && !addresses.advertise().equals(config.listen());
        return config.id() + " at " + config.listen()
                + (differs ? " (advertised as " + addresses.advertise() + ")" : "");
    }

    /** A path itself can be long, and have several lines. */
    static String nameOf(Path realDirectory) {
        return UUID.nameUUIDFromBytes(realDirectory.toString().getBytes(UTF_8)).toString();
    }

    static @Nullable RunState parse(String note) {
        Matcher parts = NOTE.matcher(note);
        if (!parts.lookingAt()) {
            return null;
        }
        Phase phase = Phase.valueOf(parts.group(1));
        return new RunState(
                phase,
                parts.group(2),
                parts.group(3),
                Integer.parseInt(parts.group(4)),
                parts.group(5),
                new Reload(
                        Integer.parseInt(parts.group(6)),
                        parts.group(7).equals("failed"),
                        parts.group(8).replace(BREAK, "\n")),
                parts.group(9) == null ? null : SettingsInEffect.parse(parts.group(9)));
    }

    /** Returns the state in a later phase. A phase that has passed changes nothing. */
    public RunState reach(Phase next) {
        return next.compareTo(phase) < 0
                ? this
                : new RunState(next, node, directory, objections, loss, reload, settings);
    }

    public RunState object(String lost) {
        return new RunState(phase, node, directory, objections + 1, lost, reload, settings);
    }

    public RunState reloaded(boolean failed, String text) {
        Reload next = new Reload(reload.count + 1, failed, text);
        return new RunState(phase, node, directory, objections, loss, next, settings);
    }

    public RunState with(SettingsInEffect now) {
        return new RunState(phase, node, directory, objections, loss, reload, now);
    }

    /** Returns whether the node has the id and the addresses of this configuration. */
    boolean isOf(DaemonConfig config) {
        DaemonConfig.Addresses addresses = config.addresses();
        Endpoint advertised = addresses.advertised() ? addresses.advertise() : config.listen();
        return id().equals(config.id())
                && listen().equals(config.listen())
                && HostPort.same(address(), advertised.toString());
    }

    String id() {
        return node.split(" ", 2)[0];
    }

    Endpoint listen() {
        return Endpoint.parse(node.split(" ", -1)[2]);
    }

    /** Returns the address that the node advertises. */
    String address() {
        return node.substring(node.lastIndexOf(' ') + 1).replace(")", "");
    }

    /** Returns five lines. The length of the first is the same in each phase. */
    public String note() {
        return "%-8s %s".formatted(phase, node) + "\n" + directory + " " + objections + " " + loss
                + "\n" + reload.count + (reload.failed ? " failed " : " reloaded ")
                + reload.text.replace("\n", BREAK)
                + "\nsettings " + requireNonNull(settings).line();
    }
}
