package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Json;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.keys.Protection;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.text.Phrases;

import java.util.List;

/**
 * What a restore into a running cluster does with the users and roles of the backup.
 *
 * @param copied whether the cluster gets them
 * @param unprotected whether the backup has authentication on, and the cluster will not
 */
record RestoredAccounts(Contents backup, boolean copied, boolean unprotected) {
    /** Plans a whole restore, which copies the users into a cluster that has none. */
    static RestoredAccounts ofWhole(Contents backup, ClusterClient client) {
        return backup.users() + backup.roles() == 0 || AccountCopy.hasUsers(client)
                ? leftOut(backup, client)
                : new RestoredAccounts(backup, true, false);
    }

    /** Plans a restore that copies no users, such as that of a prefix. */
    static RestoredAccounts leftOut(Contents backup, ClusterClient client) {
        boolean unprotected = backup.authentication() && !Protection.isOn(Store.of(client));
        return new RestoredAccounts(backup, false, unprotected);
    }

    /** Returns what both the plan and the result say. */
    List<String> lines() {
        if (backup.users() + backup.roles() == 0) {
            return List.of();
        }
        String accounts = "the file's " + Phrases.count(backup.users(), "user") + " and "
                + Phrases.count(backup.roles(), "role");
        if (copied) {
            return List.of("The cluster gets " + accounts
                    + (backup.authentication() ? ", with authentication on" : ""));
        }
        return List.of("Not restored: " + accounts
                + (unprotected
                        ? "; the restored keys will not require a password"
                        : "; the cluster keeps its own users and roles"));
    }

    void json(Json json) {
        json.put("skippedUsers", copied ? 0 : backup.users())
                .put("skippedRoles", copied ? 0 : backup.roles())
                .put("unprotected", unprotected);
    }
}
