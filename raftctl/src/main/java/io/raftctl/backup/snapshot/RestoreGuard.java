package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The two safety checks of a restore into a running cluster. Each has an option of its own, so that
 * a script which always needs one does not also override the other.
 *
 * @param file the name of the backup
 * @param force whether another cluster's backup may replace keys
 * @param insecure whether keys that needed a login may become open
 */
record RestoreGuard(String file, Contents backup, boolean force, boolean insecure) {
    /** Returns whether the restore must not replace or delete any key. */
    boolean protectsKeys(ClusterClient client) {
        UUID cluster = Objects.requireNonNull(client.cluster());
        if (force || backup.clusterId().equals(cluster.toString())) {
            return false;
        }
        Request query =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        Lineage lineage = new Lineage(
                cluster,
                client.askAll(query, Globals.REQUEST_TIMEOUT).stream()
                        .map(reply -> reply.outcome().response().getStatus())
                        .toList());
        return !lineage.includes(backup);
    }

    /**
     * Fails with all reasons at once.
     *
     * @param protects whether the cluster has keys that {@link #protectsKeys} protects
     * @param lost how many keys the restore would replace or delete
     */
    void check(ClusterClient client, boolean protects, long lost, RestoredAccounts accounts) {
        List<String> reasons = new ArrayList<>();
        List<Step> next = new ArrayList<>();
        boolean locksOut = accounts.copied() && backup.authentication();
        if (protects && (lost > 0 || locksOut)) {
            String harm = lost > 0
                    ? "replace " + Phrases.count(lost, "key")
                    : "require a login for all clients";
            reasons.add(file + " is from another cluster, " + shortId(backup.clusterId())
                    + ", and would " + harm + " of cluster "
                    + shortId(String.valueOf(client.cluster())));
            next.add(Step.note("check that you have chosen the right cluster and backup"));
            next.add(Step.note("to restore anyway, add --force"));
        }
        if (accounts.unprotected() && !insecure) {
            reasons.add(file + " is from a cluster with authentication on,"
                    + " but its keys would be unprotected in this cluster");
            next.add(Step.of("turn authentication on first:").command("auth", "enable"));
            next.add(Step.note("to restore the keys unprotected, add --insecure"));
        }
        if (!reasons.isEmpty()) {
            throw new Failure(ErrorCode.REFUSED, reasons.getFirst())
                    .withDetails(reasons.subList(1, reasons.size()))
                    .withNext(next);
        }
    }

    private static String shortId(String cluster) {
        return cluster.substring(0, 8);
    }
}
