package io.raftctl.cluster;

import io.raftctl.cli.Globals;
import org.jspecify.annotations.Nullable;

/**
 * Adds the user's {@code --endpoints} to suggested commands, so that they reach the same cluster.
 *
 * @param endpoints the value of that option, or null if it was not given
 */
public record SuggestedCommands(@Nullable String endpoints) {
    public static SuggestedCommands of(Globals globals) {
        return new SuggestedCommands(
                globals.hasEndpoints()
                        ? String.join(
                                ",",
                                globals.endpoints().stream()
                                        .map(Object::toString)
                                        .toList())
                        : null);
    }

    /**
     * Inserts {@code -e ENDPOINTS} into the raftctl command in a line of advice, unless the command
     * already has {@code -e}.
     */
    public String address(String line) {
        return endpoints == null || line.contains("raftctl -e")
                ? line
                : line.replace("raftctl ", "raftctl -e " + endpoints + " ");
    }
}
