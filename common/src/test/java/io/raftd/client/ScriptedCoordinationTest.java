package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.ClockReading;
import io.raftd.client.api.HeldLease;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyEvent;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.LossReason;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnOutcome;
import io.raftd.client.api.TxnRequest;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests {@link RaftdClient} against answers that a real node gives only rarely. */
@Execution(ExecutionMode.CONCURRENT)
class ScriptedCoordinationTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final ScriptedNode node = new ScriptedNode("n1").script(this::serve);
    private final RaftdClient client =
            RaftdClient.connect(new ClientOptions(List.of(node.endpoint()), SOON, SOON));
    private final BlockingQueue<Opened> watches = new LinkedBlockingQueue<>();

    /** The keys that every read finds. */
    private final List<KeyValue> stored = new CopyOnWriteArrayList<>();

    private volatile long revision = 10;

    private record Opened(HistoryOp.Watch watch, ScriptedNode.Exchange exchange) {
        void send(long revision, int valueBytes) throws IOException {
            Response.Builder response = Response.newBuilder();
            response.getChangesBuilder()
                    .setThrough(revision)
                    .addChangesBuilder()
                    .getItemBuilder()
                    .setModRevision(revision)
                    .setVersion(1)
                    .setValue(ByteString.copyFrom(new byte[valueBytes]));
            exchange.answer(response, Frame.EMPTY);
        }

        void reject(ErrorCode code, Rejection.Cause cause) throws IOException {
            exchange.answer(
                    Response.newBuilder()
                            .setCode(code.number())
                            .setRejection(Rejection.newBuilder().setCause(cause)),
                    Frame.EMPTY);
        }
    }

    ScriptedCoordinationTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    /**
     * Answers a request as the scripted node. A new lease gets the id 7, and a renewal gets no
     * answer. A watch is stored in {@link #watches}, so that the test can answer it.
     */
    private void serve(Request request, byte[] body, ScriptedNode.Exchange exchange)
            throws IOException {
        Response.Builder response = Response.newBuilder();
        if (request.hasTxn()) {
            response.getTxnBuilder().addResultsBuilder().setRevision(revision).addAllItems(stored);
        } else {
            response.getWrittenBuilder().setValue(7);
        }
        if (request.getHistory().hasWatch()) {
            watches.add(new Opened(request.getHistory().getWatch(), exchange));
        } else if (!request.getLease().hasRenew()) {
            exchange.answer(response, Frame.EMPTY);
        }
    }

    private static KeyValue queued(long lease, long created) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(LockKeys.key("job", lease)))
                .setCreateRevision(created)
                .build();
    }

    @Test
    void watchContinuesAfterBeingCancelledAsASlowReader() throws Exception {
        KeyWatch watch = client.watch(Keys.of("k"));
        Opened first = watches.take();
        first.send(12, 1);
        first.reject(ErrorCode.FAILED, Rejection.Cause.SLOW_READER);
        Opened second = watches.take();
        second.send(13, 1);
        assertThat(List.of(first.watch.getFrom(), second.watch.getFrom()))
                .containsExactly(11L, 13L);
        assertThat(List.of(watch.next().revision(), watch.next().revision()))
                .containsExactly(12L, 13L);
    }

    @Test
    void revisionInFragmentsIsDeliveredWholeAndOnce() throws Exception {
        KeyWatch watch = client.watch(Keys.of("k"));
        Response.Builder fragment = Response.newBuilder();
        fragment.getChangesBuilder()
                .setThrough(11)
                .setFragment(true)
                .addChangesBuilder()
                .getItemBuilder()
                .setModRevision(12);
        Opened first = watches.take();
        first.exchange.answer(fragment, Frame.EMPTY);
        first.reject(ErrorCode.FAILED, Rejection.Cause.SLOW_READER);
        Opened second = watches.take();
        assertThat(second.watch.getFrom()).isEqualTo(11);
        second.exchange.answer(fragment, Frame.EMPTY);
        second.send(12, 1);
        assertThat(watch.next().events()).map(KeyEvent::revision).containsExactly(12L, 12L);
    }

    @Test
    void watchThatIsRefusedSaysSoAndKeepsTrying() throws Exception {
        KeyWatch watch = client.watch(Keys.of("k"));
        Opened attempt = watches.take();
        while (watch.refusal().isEmpty()) {
            attempt.reject(ErrorCode.BUSY, Rejection.Cause.UNSPECIFIED);
            attempt = watches.take();
        }
        assertThat(watch.refusal()).map(RaftdException::code).contains(ErrorCode.BUSY);
        attempt.send(11, 1);
        assertThat(watch.next().revision()).isEqualTo(11);
        await().until(() -> watch.refusal().isEmpty());
    }

    @Test
    void unreadWatchIsCancelledAndContinuesWhenItIsRead() throws Exception {
        KeyWatch watch = client.watch(Keys.of("k"));
        Opened first = watches.take();
        first.send(11, 1 << 20);
        first.send(12, 1);
        await().until(() -> node.requests.stream().anyMatch(r -> r.getHistory().hasCancel()));
        client.put("other", "requests go on");
        assertThat(watches).isEmpty();
        assertThat(watch.next().revision()).isEqualTo(11);
        assertThat(watch.poll(Duration.ZERO)).isEmpty();
        assertThat(watches.take().watch.getFrom()).isEqualTo(12);
    }

    @Test
    void lockWatchesOnlyItsPredecessorAndSurvivesCompactions() throws Exception {
        stored.addAll(List.of(queued(1, 5), queued(2, 3), queued(7, 9), queued(8, 10)));
        CompletableFuture<HeldLock> lock =
                client.async().lock("job", LockOptions.ttl(Duration.ofHours(1)));
        Opened first = watches.take();
        assertThat(first.watch.getKeys())
                .isEqualTo(KeySpan.newBuilder().setKey(stored.get(0).getKey()).build());
        revision = 50;
        first.reject(ErrorCode.NOT_FOUND, Rejection.Cause.COMPACTED);
        Opened second = watches.take();
        assertThat(second.watch.getFrom()).isEqualTo(51);
        assertThat(lock).isNotDone();

        stored.subList(0, 2).clear();
        second.reject(ErrorCode.NOT_FOUND, Rejection.Cause.COMPACTED);
        assertThat(lock.get().token()).isEqualTo(9);

        stored.clear();
        watches.take().reject(ErrorCode.NOT_FOUND, Rejection.Cause.COMPACTED);
        assertThat(lock.get().lost().get()).isEqualTo(LossReason.KEY_DELETED);
    }

    @Test
    void leaseCountsFromBeforeItsRequestAndIsLostWithoutRenewals() throws Exception {
        client.put("connect", "first");
        AtomicLong grantedAt = new AtomicLong();
        node.script((request, body, exchange) -> {
            grantedAt.compareAndSet(0, System.nanoTime());
            serve(request, body, exchange);
        });
        HeldLease lease = client.lease(Duration.ofSeconds(3));
        assertThat(lease.lost().get()).isEqualTo(LossReason.TTL_PASSED);
        assertThat(lease.isHeld()).isFalse();
        assertThat(lease.renewedAt().nanoTime()).isLessThan(grantedAt.get());
        assertThat(lease.renewedAt().elapsed()).isGreaterThanOrEqualTo(Duration.ofMillis(2850));
    }

    /** Otherwise no renewal would succeed in a cluster that takes a third of the ttl for each. */
    @Test
    void renewalAsksForInterimResponses() {
        client.lease(Duration.ofSeconds(1));
        await().until(() -> node.requests.stream().anyMatch(r -> r.getLease().hasRenew()));
        assertThat(node.requests)
                .filteredOn(r -> r.getLease().hasRenew())
                .allMatch(Request::getPatient);
    }

    @Test
    void waiterKeepsItsPlaceWithoutRenewalsButNeedsOneToHoldTheLock() throws Exception {
        stored.addAll(List.of(queued(1, 5), queued(7, 9)));
        Duration ttl = Duration.ofSeconds(2);
        CompletableFuture<HeldLock> lock = client.async().lock("job", LockOptions.ttl(ttl));
        watches.take();
        ClockReading joined = ClockReading.now();
        await().until(() -> joined.elapsed().compareTo(ttl) > 0);
        stored.remove(0);
        long recovered = System.nanoTime();
        node.script((request, body, exchange) -> {
            if (request.getLease().hasRenew()) {
                exchange.answer(
                        Response.newBuilder()
                                .setLeases(LeaseList.newBuilder()
                                        .addLeases(LeaseList.Entry.newBuilder().setId(7))),
                        Frame.EMPTY);
            } else if (request.getHistory().hasWatch()) {
                new Opened(request.getHistory().getWatch(), exchange)
                        .reject(ErrorCode.NOT_FOUND, Rejection.Cause.COMPACTED);
            } else {
                serve(request, body, exchange);
            }
        });
        node.hangUp();
        assertThat(lock.get().renewedAt().nanoTime()).isGreaterThan(recovered - ttl.toNanos() / 3);
        assertThat(node.requests).filteredOn(r -> r.getLease().hasGrant()).hasSize(1);
    }

    @Test
    void clockThatAdvancedMoreCounts() {
        ClockReading now = ClockReading.now();
        assertThat(new ClockReading(now.nanoTime(), now.wallMillis() - SOON.toMillis()).elapsed())
                .isGreaterThanOrEqualTo(SOON);
        assertThat(new ClockReading(
                                now.nanoTime() - SOON.toNanos(), now.wallMillis() + SOON.toMillis())
                        .elapsed())
                .isGreaterThanOrEqualTo(SOON);
    }

    @Test
    void pendingRequestsAreBoundedAndFailWhenTheClientCloses() {
        node.greeter(exchange -> {});
        Bytes value = Bytes.of(new byte[1 << 20]);
        List<CompletableFuture<Long>> puts = Stream.generate(
                        () -> client.async().put(Bytes.of("k"), value))
                .limit(AsyncClient.MAX_PENDING_BYTES >> 20)
                .toList();
        assertThatThrownBy(() -> client.put("k", "v"))
                .hasMessageContaining("too many pending requests");
        client.close();
        puts.forEach(
                put -> assertThatThrownBy(put::join).hasRootCauseMessage("the client is closed"));
        assertThatThrownBy(() -> client.get("k")).hasMessage("the client is closed");
        assertThatThrownBy(() -> client.lock("job")).hasMessage("the client is closed");
    }

    @Test
    void interruptedWriteHasAnUnknownOutcome() {
        node.script((request, body, exchange) -> {});
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> client.put("k", "v"))
                .isInstanceOfSatisfying(
                        RaftdException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME));
        assertThat(Thread.interrupted()).isTrue();
    }

    private static final TxnRequest TAKE =
            TxnRequest.of(TxnOp.get(Keys.of("k")), TxnOp.delete("k"));

    /** Answers {@link #TAKE} as of revision 8, and has the key only at revision {@code kept}. */
    private void scriptTake(TxnResult.Builder taken, long kept) {
        node.script((request, body, exchange) -> {
            Response.Builder answer = Response.newBuilder();
            if (request.getTxn().getThenCount() == 2) {
                answer.setTxn(taken.setRevision(8).setDeleted(1));
            } else if (request.getTxn().getThen(0).getRange().getRevision() == kept) {
                answer.getTxnBuilder().addResultsBuilder().addItemsBuilder().setModRevision(5);
            } else {
                answer.setCode(ErrorCode.NOT_FOUND.number());
            }
            exchange.answer(answer, Frame.EMPTY);
        });
    }

    @Test
    void retriedTransactionGetsItsReadsWhileTheHistoryHasThem() {
        scriptTake(TxnResult.newBuilder().setResultsOmitted(true), 7);
        assertThat(client.txn(TAKE).reads().orElseThrow().getFirst().items()).hasSize(1);
        scriptTake(TxnResult.newBuilder().setResultsOmitted(true), 8);
        TxnOutcome outcome = client.txn(TAKE);
        assertThat(outcome.succeeded()).isTrue();
        assertThat(outcome.reads()).isEmpty();
    }

    @Test
    void transactionFailsIfTheRestOfItsAnswerIsLost() {
        scriptTake(
                TxnResult.newBuilder()
                        .addResults(TxnResult.OpResult.newBuilder().setMore(true)),
                8);
        assertThatThrownBy(() -> client.txn(TAKE))
                .hasMessageContaining("took effect at revision 8")
                .isInstanceOfSatisfying(
                        RaftdException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME));
    }
}
