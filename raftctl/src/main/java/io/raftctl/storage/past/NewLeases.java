package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Machine;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.kv.command.MvccCommand;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Writes old keys so that they expire when they would have. Keys that shared a lease share a new
 * one, which is granted just before its first key is written. Any other key gets a time to live,
 * which costs no request.
 */
public final class NewLeases {
    private final Machine machine;
    private final ClusterClient client;

    /** Turns a group into the id of its lease, so that a write can be built before the grant. */
    private final long salt = new SecureRandom().nextLong();

    private final Set<Long> granted = new HashSet<>();

    public NewLeases(Machine machine, ClusterClient client) {
        this.machine = machine;
        this.client = client;
    }

    /** Returns the put of a key. It is valid only within {@link #write}. */
    public Txn.Put put(OldKey old) {
        Txn.Put.Builder put = Txn.Put.newBuilder().setKey(old.key()).setValue(old.value());
        if (needsLease(old)) {
            put.setLease(id(old.group()));
        } else if (old.expires()) {
            put.setTtlMs(ttlMs(old));
        }
        return put.build();
    }

    /**
     * Grants the leases of some keys, and returns the outcome of {@code send}, which builds their
     * puts and sends them. It is called again if one of the leases runs out meanwhile.
     */
    public Outcome write(List<OldKey> keys, Supplier<Outcome> send) {
        List<OldKey> sharing = keys.stream().filter(this::needsLease).toList();
        grant(sharing);
        Outcome outcome = send.get();
        boolean ranOut =
                outcome.response().getRejection().getCause() == Rejection.Cause.LEASE_NOT_FOUND
                        && !sharing.stream().allMatch(this::needsLease);
        return ranOut ? write(keys, send) : outcome;
    }

    private void grant(List<OldKey> keys) {
        Map<Long, Request> grants = new HashMap<>();
        for (OldKey old : keys) {
            if (!granted.contains(old.group()) && !grants.containsKey(old.group())) {
                Request.Builder grant = Request.newBuilder();
                grant.getLeaseBuilder()
                        .getGrantBuilder()
                        .setId(id(old.group()))
                        .setTtlMs(ttlMs(old));
                grants.put(old.group(), grant.build());
            }
        }
        client.callAll(List.copyOf(grants.values()), (_, outcome) -> Failure.check(outcome));
        granted.addAll(grants.keySet());
    }

    private boolean needsLease(OldKey old) {
        return old.group() != 0 && old.deadlineMs() > machine.currentTimeMillis();
    }

    private long id(long group) {
        return new SplittableRandom(salt ^ group).nextLong(1, Long.MAX_VALUE);
    }

    private long ttlMs(OldKey old) {
        return Math.clamp(
                old.deadlineMs() - machine.currentTimeMillis(), 1, MvccCommand.MAX_TTL_MS);
    }
}
