package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.sim.RestoreModel.Lease;
import io.raftctl.sim.RestoreModel.State;
import io.raftctl.sim.RestoreModel.StoredKey;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.sim.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clients of a simulated cluster. They write keys of every kind, and read the whole state. */
final class KeyClients implements AutoCloseable {
    private static final List<Long> TTLS_MS = List.of(40_000L, 90_000L, 3_600_000L, 2_592_000_000L);

    /** No lease may end this close to a step or a command, so that the model can be exact. */
    private static final long QUIET_MS = 5000;

    private final Simulator world;
    private final Workstation machine;
    private final Random random;
    private final ClusterClient client;
    private final Store store;
    private final Set<Long> granted = new HashSet<>();
    private final Set<Long> deadlines = new HashSet<>();
    private final boolean large;
    private State state;

    KeyClients(Simulator world, Workstation machine, Random random) {
        this.world = world;
        this.machine = machine;
        this.random = random;
        ClientOptions options = ClientOptions.of(String.join(",", machine.endpoints()));
        client = machine.connect(
                options.withTimeout(Duration.ofSeconds(30)), null, new ClusterMemory());
        store = Store.of(client);
        large = random.nextInt(12) == 0;
        state = read();
    }

    /** Returns the state after the last step. */
    State state() {
        return state;
    }

    boolean writesLargeValues() {
        return large;
    }

    boolean isGranted(long lease) {
        return granted.contains(lease);
    }

    State read() {
        Map<Long, Lease> leases = new HashMap<>();
        LeaseList list = store.leases(LeaseOp.Read.newBuilder());
        for (LeaseList.Entry lease : list.getLeasesList()) {
            long deadlineMs = machine.currentTimeMillis() + lease.getRemainingMs();
            leases.put(lease.getId(), new Lease(lease.getTtlMs(), deadlineMs));
            deadlines.add(deadlineMs);
        }
        SortedMap<String, StoredKey> keys = new TreeMap<>();
        KeyCursor<KeyValue> cursor = KeyCursor.over(
                KeyRange.prefix(new byte[0]),
                span -> store.read(Txn.Range.newBuilder().setKeys(span)).getResults(0));
        while (cursor.peek() != null) {
            KeyValue item = cursor.advance();
            String name = item.getKey().toStringUtf8();
            long lease = item.getLease();
            long deadlineMs = lease == 0 ? 0 : requireNonNull(leases.get(lease)).deadlineMs();
            keys.put(
                    name,
                    new StoredKey(name, item.getValue(), item.getModRevision(), lease, deadlineMs));
        }
        state = new State(list.getRevision(), keys, leases);
        return state;
    }

    /** Lets some time pass, which ends far from every deadline that a lease has ever had. */
    void pause() {
        world.run(random.nextInt(4) == 0 ? random.nextLong(50 * SECOND) : 0);
        while (deadlines.stream()
                .anyMatch(ms -> Math.abs(ms - machine.currentTimeMillis()) < QUIET_MS)) {
            world.run(SECOND);
        }
        read();
    }

    /** Makes one random change, in at most one revision. */
    void step() {
        List<Long> live = state.leases().keySet().stream()
                .filter(granted::contains)
                .sorted()
                .toList();
        int kind = random.nextInt(24);
        if (kind < 2 && !live.isEmpty()) {
            LeaseOp.Renew.Builder renew = LeaseOp.Renew.newBuilder().addIds(pick(live));
            store.call(Request.newBuilder().setLease(LeaseOp.newBuilder().setRenew(renew)));
        } else if (kind < 4 && !live.isEmpty()) {
            LeaseOp.Revoke.Builder revoke = LeaseOp.Revoke.newBuilder().setId(pick(live));
            store.call(Request.newBuilder().setLease(LeaseOp.newBuilder().setRevoke(revoke)));
        } else if (kind < 6) {
            long lease = grant();
            String key = random.nextBoolean()
                    ? LockKeys.key("job", lease)
                    : "a/lock/" + Long.toHexString(lease);
            write(Stream.of(op(put(key).setLease(lease))));
        } else if (kind < 9) {
            String prefix = pick(List.of("a/", "b/", "/"));
            write(Stream.of(delete(span(prefix).setEnd(ByteString.copyFromUtf8(prefix + "~")))));
        } else if (kind == 9 && !large) {
            long lease = live.isEmpty() || random.nextBoolean() ? grant() : pick(live);
            String group = "a/many" + random.nextInt(3) + "/";
            write(IntStream.range(0, 100).mapToObj(i -> change(group + i, lease)));
        } else {
            long lease = live.isEmpty() || random.nextInt(3) == 0 ? grant() : pick(live);
            List<String> names =
                    Stream.generate(this::name).limit(large ? 1 : 4).distinct().toList();
            write(names.stream().map(name -> change(name, lease)));
        }
        read();
    }

    /** Writes a permanent key that no restore of a prefix touches. */
    void mark() {
        write(Stream.of(op(put("mark"))));
        read();
    }

    String name() {
        return pick(List.of("a/", "b/")) + random.nextInt(5);
    }

    private Txn.Op change(String name, long lease) {
        return switch (random.nextInt(7)) {
            case 0 -> delete(span(name));
            case 1, 2 -> op(put(name));
            case 3, 4 -> op(put(name).setTtlMs(pick(TTLS_MS)));
            default -> op(put(name).setLease(lease));
        };
    }

    private Txn.Put.Builder put(String name) {
        ByteString value = large && random.nextInt(3) == 0
                ? ByteString.copyFrom(new byte[client.maxRequest() - name.length()])
                : ByteString.copyFromUtf8("v".repeat(random.nextInt(4)));
        return Txn.Put.newBuilder().setKey(ByteString.copyFromUtf8(name)).setValue(value);
    }

    private long grant() {
        LeaseOp.Grant.Builder grant = LeaseOp.Grant.newBuilder().setTtlMs(pick(TTLS_MS));
        long id = store.call(Request.newBuilder().setLease(LeaseOp.newBuilder().setGrant(grant)))
                .getWritten()
                .getValue();
        granted.add(id);
        return id;
    }

    private void write(Stream<Txn.Op> ops) {
        store.call(Request.newBuilder().setTxn(Txn.newBuilder().addAllThen(ops.toList())));
    }

    /** Drops the history up to now, so that only a replay of the log has the past. */
    void compact() {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder().getCompactBuilder().setRevision(state.revision());
        store.call(request);
    }

    /**
     * Has a client take a key after a delay in ns, if the key is absent then. That is how
     * python-etcd3 takes a lock. Returns a list that gets the key if the client has won it.
     */
    List<StoredKey> contend(String name, long delay) {
        long lease;
        do {
            lease = grant();
        } while (requireNonNull(read().leases().get(lease)).ttlMs() < 3_600_000);
        Txn.Put.Builder put = put(name).setValue(ByteString.copyFromUtf8("holder"));
        long deadlineMs = requireNonNull(state.leases().get(lease)).deadlineMs();
        StoredKey held = new StoredKey(name, put.getValue(), 0, lease, deadlineMs);
        Request.Builder request = Request.newBuilder().setTimeoutMs(10_000);
        request.getTxnBuilder()
                .addCompares(Txn.Compare.newBuilder().setKeys(span(name)))
                .addThen(op(put.setLease(lease)));
        List<StoredKey> won = new ArrayList<>();
        world.events()
                .after(
                        delay,
                        () -> requireNonNull(requireNonNull(world.leader()).server())
                                .execute(1, request.build(), new byte[0], answer -> {
                                    if (answer.response().hasTxn()
                                            && !answer.response().getTxn().hasFailedCompare()) {
                                        won.add(held);
                                    }
                                }));
        return won;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static KeySpan.Builder span(String key) {
        return KeySpan.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    private static Txn.Op op(Txn.Put.Builder put) {
        return Txn.Op.newBuilder().setPut(put).build();
    }

    private static Txn.Op delete(KeySpan.Builder keys) {
        return Txn.Op.newBuilder()
                .setDelete(Txn.Delete.newBuilder().setKeys(keys))
                .build();
    }

    @Override
    public void close() {
        client.close();
    }
}
