package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.offline.SnapshotFile.Contents;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Refuses a restore into a running cluster that needs {@code --force}.
 *
 * @param file the name of the backup
 */
record RestoreGuard(String file, Contents backup, boolean force) {
    /**
     * Fails with all reasons at once, because one {@code --force} overrides them all.
     *
     * @param lost how many of the cluster's keys the restore replaces or deletes
     */
    void check(ClusterClient client, long lost, RestoredAccounts accounts) {
        if (force) {
            return;
        }
        List<String> reasons = new ArrayList<>();
        List<Step> next = new ArrayList<>();
        UUID cluster = Objects.requireNonNull(client.cluster());
        UUID origin = UUID.fromString(backup.clusterId());
        if (lost > 0 && !origin.equals(cluster) && !isParent(origin, client)) {
            reasons.add(
                    file + " is from another cluster, " + shortId(origin) + ", and would replace "
                            + Phrases.count(lost, "key") + " of cluster " + shortId(cluster));
            next.add(Step.note("check that this is the cluster and the backup that you mean"));
        }
        if (accounts.unprotected()) {
            reasons.add("the keys of " + file + " need a login, but would be open in this cluster");
            next.add(Step.of("turn authentication on first:").command("auth", "enable"));
        }
        if (!reasons.isEmpty()) {
            next.add(Step.note("to restore anyway, add --force"));
            throw new Failure(ErrorCode.REFUSED, reasons.getFirst())
                    .withDetails(reasons.subList(1, reasons.size()))
                    .withNext(next);
        }
    }

    /** Returns whether a node says that its cluster was restored or recovered from this one. */
    private static boolean isParent(UUID origin, ClusterClient client) {
        Request query =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        return client.askAll(query, Globals.REQUEST_TIMEOUT).stream()
                .map(reply -> reply.outcome().response().getStatus())
                .filter(status -> status.getCluster()
                        .equals(Uuids.bytes(Objects.requireNonNull(client.cluster()))))
                .anyMatch(status -> status.getParentCluster().equals(Uuids.bytes(origin)));
    }

    private static String shortId(UUID cluster) {
        return cluster.toString().substring(0, 8);
    }
}
