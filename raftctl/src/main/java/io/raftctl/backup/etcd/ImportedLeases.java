package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/** Creates the leases of a merging import in raftd, and keeps them alive until it is closed. */
final class ImportedLeases implements AutoCloseable {

    /** This many ids fit into a request whatever --max-request is. */
    private static final int RENEWAL_IDS = 4096;

    private static final long TICK_MS = 400;

    /** A lease is renewed after a tenth of its time. So it outlasts a long pause of the cluster. */
    private static final int RENEWALS_PER_TTL = 10;

    private final ClusterClient raftd;
    private final Map<Long, Lease> leases = new ConcurrentHashMap<>();

    private final ScheduledExecutorService renewer = Executors.newSingleThreadScheduledExecutor();

    private record Lease(long id, long ttlMs, long renewedNanos) {
        boolean isDue() {
            long ageMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewedNanos);
            return ageMs + TICK_MS >= ttlMs / RENEWALS_PER_TTL;
        }
    }

    ImportedLeases(ClusterClient raftd) {
        this.raftd = raftd;
        renewer.scheduleWithFixedDelay(this::renewDue, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** Creates the leases. Those that an earlier import has created are renewed instead. */
    void keep(Collection<Long> ids, LongUnaryOperator ttlMs) {
        List<Request> grants = new ArrayList<>();
        for (long id : ids) {
            Request.Builder grant = Request.newBuilder();
            grant.getLeaseBuilder().getGrantBuilder().setId(id).setTtlMs(ttlMs.applyAsLong(id));
            grants.add(grant.build());
        }
        raftd.callAll(
                grants, (request, outcome) -> granted(request.getLease().getGrant(), outcome));
    }

    private void granted(LeaseOp.Grant grant, Outcome answer) {
        Lease lease = new Lease(grant.getId(), grant.getTtlMs(), System.nanoTime());
        Outcome outcome = answer;
        if (outcome.response().getRejection().getCause() == Rejection.Cause.LEASE_EXISTS) {
            outcome = send(List.of(lease));
        }
        if (Failure.check(outcome).response().getLeases().getLeasesList().stream()
                .anyMatch(existing -> existing.getTtlMs() != lease.ttlMs)) {
            String name = Long.toHexString(lease.id);
            throw new Failure(
                            ErrorCode.REFUSED,
                            "lease " + name + " already exists in raftd with a different TTL")
                    .withNext(
                            "revoke the lease in either cluster, for example: etcdctl lease revoke "
                                    + name);
        }
        leases.put(lease.id, lease);
    }

    /** Gives each lease its full time to live again, which the clients need for their move. */
    void renewAll() {
        renew(lease -> true);
    }

    void renewDue() {
        renew(Lease::isDue);
    }

    /**
     * A lease whose renewal fails stays due. If it expires first, raftd deletes its keys. The
     * import detects that loss when it compares raftd with etcd at the end.
     */
    private void renew(Predicate<Lease> wanted) {
        List<Lease> due = leases.values().stream().filter(wanted).toList();
        for (int i = 0; i < due.size(); i += RENEWAL_IDS) {
            List<Lease> some = due.subList(i, Math.min(due.size(), i + RENEWAL_IDS));
            long now = System.nanoTime();
            if (send(some).ok()) {
                some.forEach(lease -> leases.put(lease.id, new Lease(lease.id, lease.ttlMs, now)));
            }
        }
    }

    private Outcome send(List<Lease> renewed) {
        List<Long> ids = renewed.stream().map(Lease::id).toList();
        return Store.of(raftd)
                .attempt(
                        LeaseOp.newBuilder().setRenew(LeaseOp.Renew.newBuilder().addAllIds(ids)));
    }

    @Override
    public void close() {

        renewer.shutdown();
    }
}
