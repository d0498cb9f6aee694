package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Scan;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds and deletes a benchmark's keys in a cluster. Each value that a benchmark writes starts with
 * the id of its run, so the benchmark does not need a list of the keys that it has written.
 */
final class StoredKeys {
    private static final int PAGE_KEYS = 500;
    private static final int DELETES_IN_FLIGHT = 64;

    private final ClusterClient client;
    private final int count;
    private long deleted;

    /** Works on the benchmark keys that are numbered from 0 to {@code count - 1}. */
    StoredKeys(ClusterClient client, int count) {
        this.client = client;
        this.count = count;
    }

    /**
     * Fails if one of the keys has a value that no benchmark wrote. An empty value contains no run
     * id, so its writer is unknown. It counts as a benchmark's value if {@code emptyValues} is
     * true, which means that this run also writes empty values. Otherwise it counts as the user's
     * data.
     */
    void checkUnused(boolean emptyValues) {
        scan(
                value -> value.isEmpty() ? !emptyValues : !ValueGenerator.isFromAnyRun(value),
                keys -> {
                    String key = keys.getFirst().toStringUtf8();
                    throw new Failure(
                                    ErrorCode.REFUSED,
                                    "bench would overwrite your key '" + key + "'")
                            .unchanged()
                            .withNext(
                                    Step.note("if you do not need it:").command("kv", "del", key));
                });
    }

    /** Waits until the leader has applied the writes that it has received so far. */
    void awaitPendingWrites() {
        // Wait by deleting a key that does not exist. The delete follows the pending writes in the
        // log, so its answer proves that they have been applied. A read would not prove this,
        // because a read can overtake pending writes.
        Failure.check(deleteNothing());
    }

    /** Fails if the endpoints lead to two clusters. Other errors are the benchmark's to count. */
    void checkOneCluster() {
        Outcome outcome = deleteNothing();
        if (outcome.code() == ErrorCode.MISMATCH) {
            throw Failure.of(outcome);
        }
    }

    private Outcome deleteNothing() {
        return client.delete(ByteString.copyFromUtf8("bench/" + UUID.randomUUID()));
    }

    /** Deletes each key whose value matches the predicate. Returns the number of deleted keys. */
    long delete(Predicate<ByteString> matches, ProgressReporter progress) {
        ExecutorService threads = Executors.newFixedThreadPool(DELETES_IN_FLIGHT);
        try {
            // Scan until nothing is left, because an unanswered write can take effect late.
            long before;
            do {
                before = deleted;
                scan(matches, keys -> {
                    if (deleted > 0) {
                        progress.show(deleted, count, "Deleting keys: " + deleted + " done");
                    }
                    deleteAll(keys, threads);
                });
            } while (deleted > before);
            return deleted;
        } finally {
            threads.shutdownNow();
        }
    }

    private void deleteAll(List<ByteString> keys, ExecutorService threads) {
        List<Future<Outcome>> outcomes = keys.stream()
                .map(key -> threads.submit(() -> client.delete(key)))
                .toList();
        try {
            for (Future<Outcome> outcome : outcomes) {
                deleted +=
                        Failure.check(outcome.get()).response().getWritten().getExisted() ? 1 : 0;
            }
        } catch (InterruptedException e) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Finds the keys whose values match the predicate. Passes these keys to {@code action}, one
     * non-empty page at a time.
     */
    private void scan(Predicate<ByteString> matches, Consumer<List<ByteString>> action) {
        Scan.Builder scan =
                Scan.newBuilder().setPrefix(ByteString.copyFromUtf8("bench/0")).setLimit(PAGE_KEYS);
        KeyCursor<Item> cursor = KeyCursor.scan(scan, next -> Failure.check(client.scan(next)));
        boolean more = true;
        while (more && cursor.hasNextPage()) {
            List<ByteString> keys = new ArrayList<>();
            for (Item item : cursor.nextPage()) {
                long number = KeyPicker.number(item.getKey());
                if (number >= count) {
                    more = false;
                } else if (number >= 0 && matches.test(item.getValue())) {
                    keys.add(item.getKey());
                }
            }
            if (!keys.isEmpty()) {
                action.accept(keys);
            }
        }
    }
}
