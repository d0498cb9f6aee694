package io.raftctl.snapshot;

import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cluster.Protection;
import io.raftctl.cluster.Store;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.output.Json;
import io.raftd.client.ClusterClient;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.List;

/**
 * The users and roles of a backup, which a restore into a running cluster leaves out.
 *
 * @param unprotected whether the backup has authentication on, and the cluster does not
 */
record SkippedAccounts(int users, int roles, boolean unprotected, SuggestedCommands commands) {
    static SkippedAccounts of(Contents backup, ClusterClient client, Globals globals) {
        boolean unprotected = backup.authentication() && !Protection.isOn(Store.plain(client));
        return new SkippedAccounts(
                backup.users(), backup.roles(), unprotected, SuggestedCommands.of(globals));
    }

    /** Returns what both the plan and the result say. */
    List<String> lines() {
        if (users + roles == 0) {
            return List.of();
        }
        String skipped = "Not restored: the file's " + Phrases.count(users, "user") + " and "
                + Phrases.count(roles, "role");
        if (!unprotected) {
            return List.of(skipped + "; the cluster keeps its own");
        }
        return List.of(
                skipped,
                "warning: the file has authentication on, but here its keys need no password",
                "  next: add users and roles to this cluster, then: "
                        + commands.address(Step.run("auth", "enable")),
                "        or create a new cluster that has the file's users:",
                "        raftctl snapshot restore FILE --data-dir DIR --id ID --listen HOST:PORT");
    }

    void json(Json json) {
        json.put("skippedUsers", users).put("skippedRoles", roles).put("unprotected", unprotected);
    }
}
