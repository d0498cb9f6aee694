package io.raftd.benchmarks;

import java.util.concurrent.CompletableFuture;

/** One instance of the client library that a system's users have. */
interface Client extends AutoCloseable {
    /** Writes a key for the first time. */
    default CompletableFuture<?> create(String key, byte[] value) {
        return put(key, value);
    }

    CompletableFuture<?> put(String key, byte[] value);

    CompletableFuture<?> get(String key);

    CompletableFuture<?> staleGet(String key);

    @Override
    void close();
}
