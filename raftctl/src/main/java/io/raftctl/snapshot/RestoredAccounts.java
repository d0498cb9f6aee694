package io.raftctl.snapshot;

import io.raftctl.cluster.Protection;
import io.raftctl.cluster.Store;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.output.Json;
import io.raftd.client.ClusterClient;
import io.raftd.client.view.ClusterView;
import io.raftd.kv.command.AccountChange;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a restore into a running cluster does with the users and roles of the backup.
 *
 * @param copied whether the cluster gets them
 * @param unprotected whether the backup has authentication on, and the cluster will not
 * @param remedy how to protect the keys in that case
 */
record RestoredAccounts(Contents backup, boolean copied, boolean unprotected, String remedy) {
    private static final String ENABLE = "turn authentication on first: raftctl auth enable";

    /** Plans a whole restore, which copies the users into a cluster that has none. */
    static RestoredAccounts ofWhole(Contents backup, ClusterClient client, ClusterView view) {
        if (backup.users() + backup.roles() == 0 || AccountCopy.hasUsers(client)) {
            return leftOut(backup, client, ENABLE);
        }
        boolean possible = view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .anyMatch(status -> usableLevel(status) >= AccountChange.ACCOUNTS_LEVEL);
        return possible
                ? new RestoredAccounts(backup, true, false, "")
                : leftOut(backup, client, "to restore its users too: raftctl feature-level raise");
    }

    static RestoredAccounts ofPrefix(Contents backup, ClusterClient client) {
        return leftOut(backup, client, ENABLE);
    }

    private static RestoredAccounts leftOut(Contents backup, ClusterClient client, String remedy) {
        boolean unprotected = backup.authentication() && !Protection.isOn(Store.plain(client));
        return new RestoredAccounts(backup, false, unprotected, remedy);
    }

    private static int usableLevel(Status status) {
        return Math.max(
                status.getFeatureLevel(),
                Math.min(status.getAutomaticFeatureLevel(), status.getMaxFeatureLevel()));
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
                        ? "; here its keys need no password"
                        : "; the cluster keeps its own"));
    }

    void json(Json json) {
        json.put("skippedUsers", copied ? 0 : backup.users())
                .put("skippedRoles", copied ? 0 : backup.roles())
                .put("unprotected", unprotected);
    }
}
