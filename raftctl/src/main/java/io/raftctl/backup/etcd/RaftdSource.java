package io.raftctl.backup.etcd;

import static java.util.Objects.requireNonNull;

import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.PinnedRange;
import io.raftctl.storage.keys.Protection;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.etcd.rpc.EtcdIds;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reads the keys and leases of raftd for an export, as they are when this object is created. */
final class RaftdSource implements KeySource {
    private final Store raftd;
    private final ClusterClient client;
    private final KeyRange range;
    private final Map<Long, Long> unlisted = new HashMap<>();
    private final TxnResult start;
    private final Map<Long, Long> ttls = new HashMap<>();

    RaftdSource(ClusterClient client, KeyRange range) {
        raftd = Store.besideEtcd(client);
        this.client = client;
        this.range = range;
        start = countKeys();
        LeaseOp.Read.Builder read = LeaseOp.Read.newBuilder();
        LeaseList page;
        do {
            page = raftd.leases(read);
            for (LeaseList.Entry lease : page.getLeasesList()) {
                ttls.put(lease.getId(), lease.getTtlMs());
                read.setAfterId(lease.getId());
            }
        } while (page.getMore());
    }

    /** Returns the ids of all leases, also of those without a key. */
    Set<Long> leases() {
        return Collections.unmodifiableSet(ttls.keySet());
    }

    @Override
    public long revision() {
        return start.getRevision();
    }

    @Override
    public KeySource latest() {
        return new RaftdSource(client, range);
    }

    @Override
    public long count() {
        return start.getResults(0).getCount();
    }

    @Override
    public KeyCursor<KeyValue> keys() {
        return new PinnedRange("export", revision(), page -> raftd.read(page).getResults(0))
                .keys(range);
    }

    @Override
    public long ttlMs(long lease) {
        Long listed = ttls.get(lease);
        return listed != null ? listed : unlisted.computeIfAbsent(lease, this::askTtlMs);
    }

    /** A user's list lacks the leases that also have keys which it may not read. */
    private long askTtlMs(long lease) {
        LeaseList found = raftd.leases(LeaseOp.Read.newBuilder().setId(lease));
        return found.getLeasesCount() == 0 ? 0 : found.getLeases(0).getTtlMs();
    }

    /** Returns the id that this cluster has in etcd's API. */
    long clusterId() {
        return EtcdIds.of(requireNonNull(client.cluster()));
    }

    @Override
    public boolean isProtected() {
        return Protection.isOn(raftd);
    }

    private TxnResult countKeys() {
        return raftd.read(Txn.Range.newBuilder()
                .setKeys(Txns.span(range))
                .setDetail(Txn.Range.Detail.NONE)
                .setCount(true));
    }
}
