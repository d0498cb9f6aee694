package io.raftctl.cli;

import com.google.protobuf.ByteString;
import io.raftctl.cli.config.ClusterContext;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.RaftdClient;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a job from writing after it has lost its lock. {@code raftctl lock} runs a job and
 * identifies the lock in environment variables. When the job calls raftctl to write a key, this
 * class adds the lock's key and token to the request. This addition is called a fence. The cluster
 * refuses a fenced write once the lock is lost.
 *
 * <p>A job may also write to an unrelated cluster, which cannot check the lock. But another cluster
 * in one of the {@link #places} of the lock's cluster has replaced that one, as after a recovery.
 * It may have given the lock to another job, so it gets the fence too.
 *
 * <p>{@link Clients} guards each {@link ClusterClient}. A verb that writes in another way asks for
 * the fence itself.
 */
public final class LockFence {
    private static final String VARIABLE = "RAFTCTL_LOCK_FENCE";

    /** The variable in which a job gets the {@link #places} of its lock's cluster. */
    public static final String PLACES = "RAFTCTL_LOCK_PLACES";

    private final Map<String, String> environment;
    private final ConnectionOptions connection;
    private @Nullable Flag off;

    /** Whether a restore is committed. Its last step must not report that nothing was written. */
    private volatile boolean restored;

    /** The cluster that was found in the place of the lock's, or null. */
    private volatile @Nullable UUID successor;

    LockFence(Map<String, String> environment, ConnectionOptions connection) {
        this.environment = environment;
        this.connection = connection;
    }

    /**
     * Returns the names that lead to this command line's cluster, separated by commas: its
     * endpoints, the context that has supplied them, and the addresses of these members.
     */
    public String places(List<Endpoint> members) {
        Set<String> places = ownPlaces();
        // Behind a tunnel, the members' addresses may mean another cluster on this machine.
        if (!Collections.disjoint(connection.endpoints(), members)) {
            members.forEach(member -> places.add(member.toString()));
        }
        return String.join(",", places);
    }

    private Set<String> ownPlaces() {
        Set<String> places = new LinkedHashSet<>();
        connection.endpoints().forEach(endpoint -> places.add(endpoint.toString()));
        ClusterContext context = connection.endpointsSource();
        if (context != null) {
            places.add(context.source());
        }
        return places;
    }

    /** Declares {@code --no-fence}, which every verb that writes keys has. */
    void declareOption(Syntax syntax) {
        off = syntax.flag(
                "--no-fence", "when run by 'raftctl lock', write even if the lock has been lost");
    }

    /** Fences the client's writes of keys, which then throw if the lock is lost. */
    void guard(ClusterClient client) {
        if (environment.containsKey(VARIABLE)) {
            client.intercept((request, send) -> {
                boolean exempt = restored && request.hasRestore();
                Fence fence = writesKeys(request) && !exempt ? at(client) : null;
                if (fence == null) {
                    return send.apply(request);
                }
                Outcome outcome = send.apply(request.toBuilder().setFence(fence).build());
                if (isLost(outcome)) {
                    throw lost();
                }
                if (outcome.ok() && request.getRestore().hasCommit()) {
                    restored = true;
                }
                return outcome;
            });
        }
    }

    /** The steps of a restore before its commit change no key, and neither does a new lease. */
    private static boolean writesKeys(Request request) {
        return switch (request.getOpCase()) {
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT -> true;
            case TXN -> Txns.writes(request.getTxn());
            case LEASE -> request.getLease().hasRevoke();
            case HISTORY -> request.getHistory().hasCompact();
            case RESTORE ->
                request.getRestore().hasCommit() || request.getRestore().hasAdvance();
            default -> false;
        };
    }

    /** Returns the fence for writes to the client's cluster, or null if they need none. */
    public @Nullable Fence at(ClusterClient client) {
        Holder holder = holder();
        if (holder == null) {
            return null;
        }
        if (client.cluster() == null) {
            Failure.check(client.barrier());
        }
        return isUnrelated(client.cluster(), holder) ? null : holder.fence;
    }

    /** Returns whether a cluster is neither that of the lock, nor has taken its place. */
    private boolean isUnrelated(@Nullable UUID found, Holder holder) {
        if (found == null || found.equals(holder.cluster)) {
            return false;
        }
        String known = "," + environment.getOrDefault(PLACES, "") + ",";
        if (ownPlaces().stream().noneMatch(place -> known.contains("," + place + ","))) {
            return true;
        }
        successor = found;
        return false;
    }

    /** Returns the client with a fence, if it needs one. It must have reached its cluster. */
    public RaftdClient around(RaftdClient client) {
        Holder holder = holder();
        return holder == null || isUnrelated(client.cluster().orElseThrow(), holder)
                ? client
                : client.fenced(
                        Bytes.of(holder.fence.getKey().toStringUtf8()), holder.fence.getToken());
    }

    /**
     * Throws if the lock is lost. This is for a write that cannot carry a fence, and the lock may
     * still be lost before that write arrives.
     */
    public void check(ClusterClient client) {
        Fence fence = at(client);
        if (fence != null) {
            Txn.Builder held = Txn.newBuilder();
            held.addComparesBuilder()
                    .setKeys(KeySpan.newBuilder().setKey(fence.getKey()))
                    .setTarget(Txn.Compare.Target.CREATE_REVISION)
                    .setRelation(Txn.Compare.Relation.EQUAL)
                    .setNumber(fence.getToken());
            Outcome outcome =
                    client.call(Request.newBuilder().setTxn(held).build(), ByteString.EMPTY);
            if (Failure.check(outcome).response().getTxn().hasFailedCompare()) {
                throw lost();
            }
        }
    }

    /** Returns whether the cluster has refused a fenced write. */
    public static boolean isLost(Outcome outcome) {
        return outcome.response().getRejection().getCause() == Rejection.Cause.LOCK_LOST;
    }

    /** Returns the error of a write that the fence has stopped. */
    public Failure lost() {
        return lost("nothing written");
    }

    /** Works like {@link #lost()}, with another description of the effect. */
    public Failure lost(String effect) {
        Holder holder = Objects.requireNonNull(holder());
        return new Failure(
                        ErrorCode.COMPARE_FAILED,
                        effect + ": lock '" + holder.lock + "' is no longer held with token "
                                + holder.fence.getToken())
                .withDetails(
                        successor == null
                                ? List.of()
                                : List.of(
                                        "the lock was taken in cluster " + holder.cluster,
                                        "cluster " + successor
                                                + " has since replaced that cluster"))
                .withNext("stop this job, or add --no-fence to write without the lock");
    }

    private @Nullable Holder holder() {
        String lock = environment.getOrDefault("RAFTCTL_LOCK", "");
        String token = environment.getOrDefault("RAFTCTL_LOCK_TOKEN", "");
        String place = environment.getOrDefault(VARIABLE, "");
        if (off != null && off.isSet() || lock.isEmpty() || token.isEmpty() || place.isEmpty()) {
            return null;
        }
        int colon = place.indexOf(':');
        try {
            long lease = Long.parseUnsignedLong(place.substring(colon + 1), 16);
            Fence fence = Fence.newBuilder()
                    .setKey(ByteString.copyFromUtf8(LockKeys.key(lock, lease)))
                    .setToken(Long.parseLong(token))
                    .build();
            return new Holder(lock, UUID.fromString(place.substring(0, Math.max(0, colon))), fence);
        } catch (IllegalArgumentException e) {
            throw Failure.usage("the environment variables of lock '" + lock + "' are invalid")
                    .withDetails(List.of("RAFTCTL_LOCK_TOKEN=" + token, VARIABLE + "=" + place))
                    .withNext("do not change these variables, or add --no-fence");
        }
    }

    private record Holder(String lock, UUID cluster, Fence fence) {}
}
