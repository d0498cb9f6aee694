package io.raftd.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.etcd.client.GrpcStream;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.WatchCancelRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchProgressRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.etcd.wire.WatchResponse;
import io.raftd.fixture.EtcdTestClient;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Opens and cancels random watches on one gRPC stream, and logs their events. Different servers
 * split the events into responses differently. To hide this difference, the events of each watch
 * are logged together.
 */
final class RandomWatches {
    private static final Duration POLL = Duration.ofMillis(20);

    private final GrpcStream<WatchResponse> stream;
    private final AnswerLog log;
    private final TreeMap<Long, WatchResponse.Builder> open = new TreeMap<>();
    private long latestStart;

    RandomWatches(EtcdTestClient client, AnswerLog log) {
        this.stream = client.watches();
        this.log = log;
    }

    int size() {
        return open.size();
    }

    /** Returns the revision that the store must reach before {@link #catchUp}. */
    long latestStart() {
        return latestStart;
    }

    void create(WatchCreateRequest request, long compacted) throws Exception {
        stream.send(WatchRequest.newBuilder().setCreateRequest(request).build());
        WatchResponse created = requireNonNull(
                log.record(request, () -> until(WatchResponse::getCreated, EtcdTestClient.BOUND)));
        long start = request.getStartRevision();
        if (created.getCanceled()) {
            return;
        }
        if (start != 0 && start < compacted) {
            // Ignore the header, in which etcd reports revision 0 and raftd the current revision.
            log.record(
                    "compacted watch",
                    () -> cancellation().toBuilder().clearHeader().build());
            cancel(created.getWatchId());
        } else {
            open.put(
                    created.getWatchId(),
                    WatchResponse.newBuilder().setWatchId(created.getWatchId()));
            latestStart = Math.max(latestStart, start);
        }
    }

    /** Cancels a watch. Call {@link #catchUp} first. */
    void cancelAny(Random random) throws Exception {
        cancel(List.copyOf(open.keySet()).get(random.nextInt(open.size())));
    }

    private void cancel(long id) throws Exception {
        open.remove(id);
        stream.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build());
        log.record("cancel watch " + id, this::cancellation);
    }

    private WatchResponse cancellation() throws Exception {
        return until(WatchResponse::getCanceled, EtcdTestClient.BOUND);
    }

    /** Waits for a progress response at the revision, and logs the events before it. */
    void catchUp(long revision) throws Exception {
        long deadline = System.nanoTime() + EtcdTestClient.BOUND.toNanos();
        while (!open.isEmpty() && !hasReached(revision)) {
            assertThat(deadline - System.nanoTime())
                    .as("progress up to %d", revision)
                    .isPositive();
        }
        for (WatchResponse.Builder events : open.values()) {
            log.record("events", events::build);
            events.clearEvents();
        }
    }

    /**
     * Requests a progress report, and returns whether a report for {@code revision} arrives in
     * time. etcd ignores the request while any watch lags.
     */
    private boolean hasReached(long revision) throws Exception {
        stream.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        try {
            until(
                    response -> response.getWatchId() == -1
                            && response.getHeader().getRevision() == revision,
                    POLL);
            return true;
        } catch (GrpcException e) {
            assertThat(e.status().code()).isEqualTo(RpcCode.DEADLINE_EXCEEDED);
            return false;
        }
    }

    private WatchResponse until(Predicate<WatchResponse> wanted, Duration timeout)
            throws Exception {
        while (true) {
            WatchResponse response = requireNonNull(stream.next(timeout));
            if (wanted.test(response)) {
                return response;
            }
            if (response.getWatchId() != -1) {
                assertThat(response.getEventsList())
                        .as("events in %s", response)
                        .isNotEmpty();
                requireNonNull(open.get(response.getWatchId()))
                        .addAllEvents(response.getEventsList());
            }
        }
    }
}
