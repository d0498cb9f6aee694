package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.etcd.wire.Compare;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.LeaderKey;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.ResponseOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.TxnResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs Lock and Campaign calls against a model of one queue. Every request, answer and cancellation
 * is an event that may be delayed behind any other.
 */
class ContenderTest {
    private static final ByteString NAME = copyFromUtf8("job");

    private final Map<ByteString, KeyValuePair> keys = new HashMap<>();
    private final List<Runnable> events = new ArrayList<>();
    private final List<Attempt> watching = new ArrayList<>();
    private long revision;

    @Test
    void lateAndRepeatedCallsNeverTakeALockFromItsHolder() {
        int grants = 0;
        for (int seed = 0; seed < 400; seed++) {
            keys.clear();
            events.clear();
            watching.clear();
            grants += run(seed);
        }
        assertThat(grants).as("locks granted").isGreaterThan(1000);
    }

    private int run(int seed) {
        Random random = new Random(seed);
        List<Client> clients = List.of(new Client(1), new Client(2), new Client(3));
        for (int step = 0; step < 400; step++) {
            if (events.isEmpty() || random.nextInt(5) == 0) {
                clients.get(random.nextInt(clients.size())).act(random);
            } else {
                // Mostly the newest event, so that some old ones come very late.
                int last = events.size() - 1;
                events.remove(random.nextBoolean() ? last : random.nextInt(last + 1))
                        .run();
            }
            for (Client client : clients) {
                if (client.holds && !client.key().equals(first())) {
                    throw new AssertionError("seed " + seed + ", step " + step + ": lease "
                            + client.lease + " holds the lock, but the queue is " + keys.values());
                }
            }
        }
        return clients.stream().mapToInt(client -> client.grants).sum();
    }

    @Test
    void aCancelledCallLeavesNoKeyWheneverItIsCancelled() {
        for (int steps = 0; steps < 4; steps++) {
            Attempt only = new Client(1).call(null);
            for (int i = 0; i < steps; i++) {
                events.remove(0).run();
            }
            only.cancel();
            settle();
            assertThat(keys).as("cancelled after %d steps", steps).isEmpty();
        }
    }

    @Test
    void theLastOfSeveralWaitingCallsRemovesTheirKey() {
        Client holder = new Client(1);
        Client waiter = new Client(2);
        holder.call(null);
        settle();
        Attempt first = waiter.call(null);
        settle();
        Attempt second = waiter.call(null);
        settle();
        first.cancel();
        settle();
        assertThat(keys).containsOnlyKeys(holder.key(), waiter.key());
        second.cancel();
        settle();
        assertThat(keys).containsOnlyKeys(holder.key());
    }

    @Test
    void aRetryJoinsAgainIfTheEarlierCallRemovesTheKeyUnderIt() {
        Client client = new Client(1);
        Attempt first = client.call(null);
        events.remove(0).run();
        events.remove(0).run();
        client.call(null);
        events.remove(1).run();
        first.cancel();
        settle();
        assertThat(client.holds).isTrue();
        assertThat(keys).containsOnlyKeys(client.key());
    }

    private void settle() {
        while (!events.isEmpty()) {
            events.remove(0).run();
        }
    }

    private @Nullable ByteString first() {
        return keys.values().stream()
                .min(Comparator.comparingLong(KeyValuePair::getCreateRevision))
                .map(KeyValuePair::getKey)
                .orElse(null);
    }

    /** A program with one lease. It listens only to its newest call. */
    private final class Client {
        final long lease;

        @Nullable
        Attempt current;

        boolean holds;
        int grants;

        Client(long lease) {
            this.lease = lease;
        }

        ByteString key() {
            return QueueKeys.key(NAME, lease);
        }

        Attempt call(@Nullable ByteString value) {
            Attempt attempt = new Attempt(this, value);
            current = attempt;
            attempt.contender.join();
            return attempt;
        }

        void act(Random random) {
            if (current != null) {
                if (random.nextInt(3) == 0) {
                    events.add(current::cancel);
                    current = null;
                }
            } else if (holds && random.nextInt(3) == 0) {
                holds = false;
                apply(TxnRequest.newBuilder()
                        .addSuccess(QueueKeys.delete(key()))
                        .build());
            } else {
                call(random.nextBoolean() ? null : copyFromUtf8("v" + random.nextInt(2)));
            }
        }
    }

    /** One call at some node. It ends as {@link QueueWaiter} does. */
    private final class Attempt implements Contender.Call {
        final Client client;
        final Contender contender;
        ByteString watched = ByteString.EMPTY;
        boolean open = true;

        Attempt(Client client, @Nullable ByteString value) {
            this.client = client;
            contender = new Contender(this, NAME, client.lease, value);
        }

        void cancel() {
            if (open) {
                lost();
            }
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void execute(TxnRequest txn, Consumer<TxnResponse> then) {
            events.add(() -> {
                TxnResponse response = apply(txn);
                events.add(() -> then.accept(response));
            });
        }

        @Override
        public void awaitChange(ByteString key, long since) {
            watched = key;
            if (keys.containsKey(key) && keys.get(key).getModRevision() <= since) {
                watching.add(this);
            } else {
                events.add(contender::check);
            }
        }

        @Override
        public void acquired(LeaderKey key, ResponseHeader header) {
            open = false;
            if (client.current == this) {
                client.current = null;
                client.holds = true;
                client.grants++;
            }
        }

        @Override
        public void lost() {
            open = false;
            watching.remove(this);
            client.current = client.current == this ? null : client.current;
            TxnRequest removal = contender.leave();
            if (removal != null) {
                execute(removal, removed -> {});
            }
        }
    }

    private TxnResponse apply(TxnRequest txn) {
        boolean holds = txn.getCompareList().stream().allMatch(this::holds);
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(holds);
        for (RequestOp op : holds ? txn.getSuccessList() : txn.getFailureList()) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> response.addResponses(read(op.getRequestRange()));
                case REQUEST_PUT -> put(op.getRequestPut().getKey());
                case REQUEST_DELETE_RANGE -> {
                    keys.remove(op.getRequestDeleteRange().getKey());
                    changed(op.getRequestDeleteRange().getKey());
                }
                default -> apply(op.getRequestTxn());
            }
        }
        return response.setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .build();
    }

    private boolean holds(Compare compare) {
        List<KeyValuePair> found = select(compare.getKey(), compare.getRangeEnd());
        boolean byCreation = compare.getTarget() == Compare.CompareTarget.CREATE;
        long operand = byCreation ? compare.getCreateRevision() : compare.getModRevision();
        return (found.isEmpty() ? List.of(KeyValuePair.getDefaultInstance()) : found)
                .stream()
                        .mapToLong(kv -> byCreation ? kv.getCreateRevision() : kv.getModRevision())
                        .allMatch(actual -> compare.getResult() == Compare.CompareResult.GREATER
                                ? actual > operand
                                : actual == operand);
    }

    /** Any range is the whole queue, because the model has no other keys. */
    private List<KeyValuePair> select(ByteString key, ByteString end) {
        return keys.values().stream()
                .filter(kv -> !end.isEmpty() || kv.getKey().equals(key))
                .toList();
    }

    private ResponseOp read(RangeRequest range) {
        long newest = range.getMaxCreateRevision();
        RangeResponse.Builder found = RangeResponse.newBuilder();
        select(range.getKey(), range.getRangeEnd()).stream()
                .filter(kv -> range.getRangeEnd().isEmpty() || kv.getCreateRevision() <= newest)
                .max(Comparator.comparingLong(KeyValuePair::getCreateRevision))
                .ifPresent(found::addKvs);
        return ResponseOp.newBuilder().setResponseRange(found).build();
    }

    private void put(ByteString key) {
        changed(key);
        KeyValuePair created = KeyValuePair.newBuilder()
                .setKey(key)
                .setCreateRevision(revision)
                .build();
        keys.put(
                key,
                keys.getOrDefault(key, created).toBuilder()
                        .setModRevision(revision)
                        .build());
    }

    private void changed(ByteString key) {
        revision++;
        for (Attempt attempt : List.copyOf(watching)) {
            if (attempt.watched.equals(key)) {
                watching.remove(attempt);
                events.add(() -> {
                    if (attempt.open) {
                        attempt.contender.check();
                    }
                });
            }
        }
    }
}
