package io.raftd.protocol;

import io.raftd.text.Advice;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The oldest release with whose nodes this one works, which is the release before it. Nodes and
 * clients refuse an older node in the handshake. Stored data has no such limit.
 */
public final class OldestRelease {
    private static final int MAJOR = 2;
    private static final int MINOR = 0;
    public static final String VERSION = MAJOR + "." + MINOR + ".0";

    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.");

    private OldestRelease() {}

    /**
     * Returns why a node of this version is refused, or null if it is not. A version without
     * numbers comes from a build that is no release, and passes.
     */
    public static @Nullable Advice refusal(String node, String version) {
        Matcher numbers = NUMBERS.matcher(version);
        if (!numbers.lookingAt()) {
            return null;
        }
        int major = Integer.parseInt(numbers.group(1));
        int minor = Integer.parseInt(numbers.group(2));
        return major > MAJOR || major == MAJOR && minor >= MINOR
                ? null
                : tooOld(node, "raftd " + major + "." + minor);
    }

    /** Returns the refusal of a node that is too old, and whose version is unknown. */
    public static Advice refusal(String node) {
        return tooOld(node, "an old raftd");
    }

    private static Advice tooOld(String node, String release) {
        return Advice.of(
                node + " runs " + release + ", but this release requires " + VERSION + " or newer",
                "upgrade all nodes to " + VERSION
                        + " first, or stop all nodes and start this release on their data"
                        + " directories");
    }
}
