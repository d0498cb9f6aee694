import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Uses jetcd against HOST:PORT, a member of an empty cluster of three, and checks the answers. */
record JetcdClient(Client client) {
    private static final GetOption PREFIX = GetOption.builder().isPrefix(true).build();

    public static void main(String[] args) throws Exception {
        String url = "http://" + args[0];
        try (Client client = Client.builder().endpoints(url).build()) {
            JetcdClient checks = new JetcdClient(client);
            checks.keysAndWatches();
            checks.leases();
            checks.locks();
            checks.elections();
            expect(client.getClusterClient().listMember().get().getMembers().size(), 3);
            expect(client.getMaintenanceClient().statusMember(url).get().getVersion(), "3.6.0");
        }
        System.out.println("passed");
    }

    private void keysAndWatches() throws Exception {
        var kv = client.getKVClient();
        var key = bytes("key");
        var values = new LinkedBlockingQueue<ByteSequence>();
        var fromStart =
                WatchOption.builder().withRevision(2).withRequireLeader(true).build();
        client.getWatchClient()
                .watch(
                        key,
                        fromStart,
                        response -> response.getEvents()
                                .forEach(event -> values.add(event.getKeyValue().getValue())));
        expect(kv.put(key, bytes("1")).get().getHeader().getRevision(), 2L);
        var large = ByteSequence.from(new byte[1_500_000]);
        for (boolean first : List.of(true, false)) {
            var txn = kv.txn()
                    .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(1)))
                    .Then(Op.put(key, large, PutOption.DEFAULT));
            expect(txn.commit().get().isSucceeded(), first);
        }
        expect(kv.get(key).get().getKvs().get(0).getValue(), large);
        expect(kv.delete(key).get().getDeleted(), 1L);
        for (var value : List.of(bytes("1"), large, ByteSequence.EMPTY)) {
            expect(values.take(), value);
        }

        kv.compact(4).get();
        var failure = new CompletableFuture<Throwable>();
        client.getWatchClient().watch(key, fromStart, response -> {}, e -> failure.complete(e));
        expect(((CompactedException) failure.get()).getCompactedRevision(), 4L);
    }

    private void leases() throws Exception {
        var leases = client.getLeaseClient();
        long id = lease(6);
        var key = bytes("leased");
        client.getKVClient()
                .put(key, key, PutOption.builder().withLeaseId(id).build())
                .get();
        var ttls = new LinkedBlockingQueue<Long>();
        try (var keeper = leases.keepAlive(id, Observers.observer(r -> ttls.add(r.getTTL())))) {
            // jetcd renews after a third of the ttl, so five renewals outlast it.
            for (int i = 0; i < 5; i++) {
                expect(ttls.take(), 6L);
            }
            var withKeys = LeaseOption.builder().withAttachedKeys().build();
            expect(leases.timeToLive(id, withKeys).get().getKeys(), List.of(key));
        }
        leases.revoke(id).get();
        expect(client.getKVClient().get(key).get().getCount(), 0L);
    }

    private void locks() throws Exception {
        var locks = client.getLockClient();
        var name = bytes("job");
        var held = locks.lock(name, lease(600)).get();
        long lease = lease(600);
        var waiter = locks.lock(name, lease);
        expectWaiting(name, waiter);
        locks.unlock(held.getKey()).get();
        expect(waiter.get().getKey(), bytes("job/" + Long.toHexString(lease)));
    }

    private void elections() throws Exception {
        var elections = client.getElectionClient();
        var name = bytes("chair");
        var leader = elections.campaign(name, lease(600), bytes("first")).get().getLeader();
        var rival = elections.campaign(name, lease(600), bytes("second"));
        expectWaiting(name, rival);
        elections.proclaim(leader, bytes("news")).get();
        expect(elections.leader(name).get().getKv().getValue(), bytes("news"));
        elections.resign(leader).get();
        rival.get();
        expect(elections.leader(name).get().getKv().getValue(), bytes("second"));
    }

    private void expectWaiting(ByteSequence name, CompletableFuture<?> call) throws Exception {
        long queued;
        do {
            queued = client.getKVClient().get(name, PREFIX).get().getCount();
            expect(call.isDone(), false);
        } while (queued < 2);
    }

    private long lease(long seconds) throws Exception {
        return client.getLeaseClient().grant(seconds).get().getID();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static void expect(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError("got " + actual + ", expected " + expected);
        }
    }
}
