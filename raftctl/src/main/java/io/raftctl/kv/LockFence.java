package io.raftctl.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a job from writing after it has lost its lock. {@code raftctl lock} runs a job and
 * identifies the lock in environment variables. When the job calls raftctl to write a key, this
 * class adds the lock's key and token to the request. This addition is called a fence. The cluster
 * refuses a fenced write once the lock is lost.
 */
public final class LockFence {
    private static final String VARIABLE = "RAFTCTL_LOCK_FENCE";
    private boolean off;

    public void describe(Syntax syntax) {
        syntax.option("--no-fence")
                .about("when run by raftctl lock, write even if the lock has been lost")
                .flag(on -> off = on);
    }

    /**
     * Sends a write. Throws if the lock is lost. Otherwise returns the outcome, even if the write
     * failed.
     */
    public Outcome write(
            Globals globals, ClusterClient client, Request.Builder request, ByteString body) {
        Holder holder = off ? null : holder(globals.console().environment());
        if (holder == null || holder.isForeignTo(client)) {
            return client.call(request.build(), body);
        }
        Outcome outcome = client.call(request.setFence(holder.fence).build(), body);
        if (outcome.response().getRejection().getCause() == Rejection.Cause.LOCK_LOST) {
            throw Failure.of(outcome)
                    .withMessage("nothing written: lock '" + holder.lock
                            + "' is no longer held with token " + holder.fence.getToken())
                    .withNext("stop this job, or add --no-fence to write without the lock");
        }
        return outcome;
    }

    private static @Nullable Holder holder(Map<String, String> environment) {
        String lock = environment.getOrDefault("RAFTCTL_LOCK", "");
        String token = environment.getOrDefault("RAFTCTL_LOCK_TOKEN", "");
        String place = environment.getOrDefault(VARIABLE, "");
        if (lock.isEmpty() || token.isEmpty() || place.isEmpty()) {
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
            throw Failure.usage("the variables of lock '" + lock + "' are invalid")
                    .withDetails(List.of("RAFTCTL_LOCK_TOKEN=" + token, VARIABLE + "=" + place))
                    .withNext("leave them as raftctl lock has set them, or add --no-fence");
        }
    }

    private record Holder(String lock, UUID cluster, Fence fence) {
        /**
         * Returns true if the client is connected to a different cluster from the one that holds
         * the lock. A different cluster cannot check the lock.
         */
        boolean isForeignTo(ClusterClient client) {
            if (client.cluster() == null) {
                Failure.check(client.barrier());
            }
            UUID found = client.cluster();
            return found != null && !found.equals(cluster);
        }
    }
}
