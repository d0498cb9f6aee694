package io.raftd.monitoring;

import io.raftd.protocol.ErrorCode;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Tries a linearizable read on a running node, for a health check. */
public interface ReadProbe {
    /** Starts the read from any thread. The result is {@code OK}, or why the read has failed. */
    CompletableFuture<ErrorCode> read(Duration timeout);
}
