package io.raftctl.members.restart;

import io.raftctl.cli.output.Json;
import io.raftd.text.Phrases;

import org.jspecify.annotations.Nullable;

/**
 * One member's finished restart.
 *
 * @param role the role before the restart, or "down"
 * @param successor the node that took over as leader, or null if this one did not lead
 * @param tookMs the time from the start of the command until the node had caught up
 */
record RestartedNode(
        String id,
        String role,
        @Nullable String successor,
        long tookMs,
        @Nullable String versionBefore,
        String version) {
    /** Returns the result as it follows the node's id and role in a line. */
    String result() {
        return (successor == null ? "" : "handed over to " + successor + "; ")
                + "restarted, caught up after " + Phrases.duration(tookMs)
                + (versionBefore == null || versionBefore.equals(version)
                        ? ""
                        : "   " + versionBefore + " -> " + version);
    }

    void json(Json json) {
        json.put("id", id)
                .put("role", role)
                .put("handedOverTo", successor)
                .put("durationMs", tookMs)
                .put("versionBefore", versionBefore)
                .put("version", version);
    }
}
