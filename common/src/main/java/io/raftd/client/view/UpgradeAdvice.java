package io.raftd.client.view;

import io.raftd.client.AsyncClient;
import io.raftd.client.ClusterClient;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Improves the error message of a request that failed because some nodes run a release without
 * transactions, leases and watches. An old node reports only that it does not know the request.
 * This class therefore asks all nodes what they support, and names the nodes that need an upgrade.
 */
public final class UpgradeAdvice {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Request STATUS =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private UpgradeAdvice() {}

    /**
     * Examines the outcome of a transaction, lease or history request. If the request failed
     * because of old nodes, returns a REFUSED outcome that names those nodes. Otherwise returns the
     * same outcome.
     */
    public static Outcome explain(ClusterClient client, Outcome outcome) {
        return mayNeedUpgrade(outcome)
                ? explain(outcome, client.askAll(STATUS, TIMEOUT), client.cluster())
                : outcome;
    }

    /** Works like {@link #explain(ClusterClient, Outcome)}. */
    public static CompletableFuture<Outcome> explain(AsyncClient client, Outcome outcome) {
        return mayNeedUpgrade(outcome)
                ? client.askAll(STATUS, TIMEOUT)
                        .thenApply(replies -> explain(outcome, replies, null))
                : CompletableFuture.completedFuture(outcome);
    }

    private static Outcome explain(
            Outcome outcome, List<NodeReply> replies, @Nullable UUID cluster) {
        Set<String> old = new TreeSet<>();
        for (NodeReply reply : replies) {
            Status status = reply.outcome().response().getStatus();
            if (!reply.outcome().ok()
                    || cluster != null && !status.getCluster().equals(Uuids.bytes(cluster))) {
                continue;
            }
            if (!status.hasCoordination()) {
                old.add(status.getNode());
            }
            for (Status.Laggard laggard : status.getHeldBackByList()) {
                if (laggard.getFeatureLevel() == 1) {
                    old.add(laggard.getNode());
                }
            }
        }
        if (old.isEmpty()) {
            return outcome;
        }
        String names = Phrases.and(old);
        Advice why = Advice.of(
                names + " must be upgraded first: transactions, expiring keys,"
                        + " locks and watches need a newer raftd on every node",
                "upgrade raftd on " + names);
        return new Outcome(
                ErrorCode.REFUSED,
                why.toString(),
                outcome.response(),
                outcome.body(),
                List.of(),
                why);
    }

    private static boolean mayNeedUpgrade(Outcome outcome) {
        return (outcome.code() == ErrorCode.INVALID || outcome.code() == ErrorCode.REFUSED)
                && !outcome.response().hasRejection();
    }
}
