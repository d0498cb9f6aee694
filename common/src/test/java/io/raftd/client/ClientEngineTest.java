package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.testing.ScriptedNode;
import io.raftd.testing.ScriptedNode.Exchange;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests the client engine over real sockets: concurrent callers, wrapped streams, and requests with
 * many answers.
 */
@Execution(ExecutionMode.CONCURRENT)
class ClientEngineTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final ScriptedNode node;
    private ClientOptions options;
    private final ClusterClient client;
    private final List<Exchange> held = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    ClientEngineTest() throws IOException {
        node = new ScriptedNode("n1").script((request, body, exchange) -> held.add(exchange));
        options = new ClientOptions(List.of(node.endpoint()), TIMEOUT, TIMEOUT);
        client = new ClusterClient(options);
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        node.close();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void requestsOfSeveralThreadsAreInFlightTogether() throws Exception {
        List<Future<Outcome>> puts = List.of(heldPut(), heldPut(), heldPut());
        assertThat(client.isChanging()).isTrue();

        for (int i : new int[] {1, 0, 2}) {
            held.get(i).answer(ErrorCode.OK, "answer " + i);
            assertThat(puts.get(i).get().message()).isEqualTo("answer " + i);
        }

        assertThat(client.isChanging()).isFalse();
        assertThat(node.greetings()).isEqualTo(1);
        assertThat(node.requests)
                .extracting(r -> r.getSession().getSequence())
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void concurrentWritesKeepTheirSequencesAndAnswersAcrossReconnects() throws Exception {
        AtomicInteger received = new AtomicInteger();
        node.script((request, body, exchange) -> {
            if (received.incrementAndGet() % 100 == 0) {
                exchange.hangUp();
            } else {
                exchange.answer(Response.newBuilder(), body);
            }
        });
        List<Future<Boolean>> writers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            writers.add(start(() -> {
                for (int write = 0; write < 100; write++) {
                    ByteString value = ByteString.copyFromUtf8(UUID.randomUUID().toString());
                    assertThat(client.put(KEY, value).body()).isEqualTo(value);
                }
                return true;
            }));
        }

        for (Future<Boolean> writer : writers) {
            assertThat(writer.get()).isTrue();
        }
        assertThat(node.requests.stream().map(r -> r.getSession().getSequence()).distinct())
                .hasSize(800);
    }

    @Test
    void interruptAffectsOnlyTheInterruptedThread() throws Exception {
        List<Future<Outcome>> puts = List.of(heldPut(), heldPut(), heldPut());

        // Thread 0 polls the sockets for all callers, while thread 1 only waits.
        for (int i : new int[] {1, 0}) {
            threads.get(i).interrupt();
            assertThat(puts.get(i).get().message()).startsWith("interrupted after");
        }
        node.script((request, body, exchange) -> exchange.answer(ErrorCode.OK, ""));
        held.get(2).answer(ErrorCode.OK, "");

        assertThat(puts.get(2).get().ok()).isTrue();
    }

    @Test
    void shortTimeoutExpiresWhileAnotherThreadPolls() {
        Future<Outcome> slow = heldPut();

        Outcome outcome = client.call(get().build(), ByteString.EMPTY, Duration.ofMillis(100));

        assertThat(outcome.code()).isEqualTo(ErrorCode.UNREACHABLE);
        assertThat(slow).isNotDone();
    }

    @Test
    void writeIsNotSentOverAConnectionThatClosedWhileIdle() throws Exception {
        Future<Outcome> first = heldPut();
        held.get(0).answer(ErrorCode.OK, "");
        assertThat(first.get().ok()).isTrue();
        long idleSince = System.nanoTime();
        // Unlike a reset, a normal close lets the client's next socket write succeed.
        held.get(0).close();
        node.close();
        await().until(() -> System.nanoTime() - idleSince > ClientEngine.IDLE);
        Request.Builder put = Request.newBuilder();
        put.getPutBuilder().setKey(KEY);
        assertThat(client.call(put.build(), KEY, Duration.ofMillis(200)).code())
                .isEqualTo(ErrorCode.UNREACHABLE);
    }

    @Test
    void timeoutOfAnotherRequestDoesNotFailAnUnrepeatableRequest() throws Exception {
        Future<Outcome> transfer = start(() -> client.transfer("n2"));
        await().until(() -> held.size() == 1);
        assertThat(client.call(get().build(), ByteString.EMPTY, Duration.ofMillis(2200))
                        .code())
                .isEqualTo(ErrorCode.UNREACHABLE);
        held.get(0).answer(ErrorCode.OK, "");
        assertThat(transfer.get().code()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void closeReleasesAllWaitingThreads() throws Exception {
        List<Future<Outcome>> puts = List.of(heldPut(), heldPut());

        client.close();

        for (Future<Outcome> put : puts) {
            assertThat(put.get(10, TimeUnit.SECONDS).code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        }
    }

    @Test
    void requestToAnIpAddressStartsNoThread() {
        node.script((request, body, exchange) -> exchange.answer(ErrorCode.OK, ""));
        AtomicInteger created = new AtomicInteger();
        ThreadLocal<String> inherited = new InheritableThreadLocal<>() {
            @Override
            protected String childValue(String parent) {
                created.incrementAndGet();
                return parent;
            }
        };
        inherited.set("counts the threads that this thread creates");

        assertThat(client.put(KEY, KEY).ok()).isTrue();

        inherited.remove();
        assertThat(created).hasValue(0);
    }

    @Test
    void driverReceivesAnswersUntilTheLastOne() {
        assertThat(watch(new SocketNetwork(TcpStream.FACTORY)))
                .containsExactly("first", "second", "last");
        assertThat(node.requests).hasSize(1);
    }

    @Test
    void worksOverAWrappedStreamWithShortWrites() {
        AtomicInteger written = new AtomicInteger();

        List<String> answers =
                watch(new SocketNetwork((endpoint, selector, attachment) -> byteByByte(
                        TcpStream.FACTORY.create(endpoint, selector, attachment),
                        selector,
                        written)));

        assertThat(answers).containsExactly("first", "second", "last");
        assertThat(written).hasValueGreaterThan(node.requests.get(0).getSerializedSize());
    }

    @Test
    void clientsOwnSlownessDoesNotCountAsTheNodesSilence() {
        Duration dialTimeout = TIMEOUT.dividedBy(2);
        options = new ClientOptions(List.of(node.endpoint()), TIMEOUT, dialTimeout);
        AtomicLong skipped = new AtomicLong();
        AtomicInteger dials = new AtomicInteger();
        Network sockets = new SocketNetwork((endpoint, selector, attachment) -> {
            // The client itself seems to need the whole dial timeout to create the stream.
            skipped.set(dialTimeout.toNanos());
            dials.incrementAndGet();
            return byteByByte(
                    TcpStream.FACTORY.create(endpoint, selector, attachment),
                    selector,
                    new AtomicInteger());
        });

        assertThat(watch(new ClockAhead(sockets, skipped))).endsWith("last");
        assertThat(dials).hasValue(1);
    }

    /**
     * Sends one request, which the node answers four times. Returns the messages that reached the
     * request's driver.
     */
    private List<String> watch(Network network) {
        node.script((request, body, exchange) -> {
            for (String message : List.of("first", "second", "last", "too late")) {
                exchange.answer(ErrorCode.OK, message);
            }
        });
        try (ClientEngine engine = new ClientEngine(options, null, new ClusterMemory(), network)) {
            long now = network.nanoTime();
            Collecting driver = new Collecting(
                    new RetryingRequest(
                            engine.routes(), RetryPolicy.READ, null, now, TIMEOUT.toNanos()),
                    new ArrayList<>());
            engine.execute(
                    engine.newPipeline(),
                    new PendingCall(driver, get(), Frame.EMPTY, now + TIMEOUT.toNanos()));
            return driver.messages();
        }
    }

    private static Request.Builder get() {
        return Request.newBuilder().setGet(Get.newBuilder().setKey(KEY));
    }

    /** Starts a put on a new thread, and waits until the node has received the request. */
    private Future<Outcome> heldPut() {
        int before = held.size();
        Future<Outcome> put = start(() -> client.put(KEY, KEY));
        await().pollInterval(Duration.ofMillis(5)).until(() -> held.size() > before);
        return put;
    }

    private <T> Future<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task);
        threads.add(thread);
        thread.start();
        return task;
    }

    /** A driver that collects messages up to the message "last". */
    private record Collecting(RequestDriver routing, List<String> messages)
            implements RequestDriver {
        @Override
        public RequestStep next(long now) {
            return routing.next(now);
        }

        @Override
        public void sent(Endpoint to, long now) {
            routing.sent(to, now);
        }

        @Override
        public boolean isLastAnswer(Response response) {
            return response.getMessage().equals("last");
        }

        @Override
        public void answered(Endpoint from, Response response, byte[] body, long now) {
            messages.add(response.getMessage());
            if (isLastAnswer(response)) {
                routing.answered(from, response, body, now);
            }
        }

        @Override
        public void lost(Endpoint from, boolean complete, Advice cause, long now) {
            routing.lost(from, complete, cause, now);
        }

        @Override
        public void interrupted() {
            routing.interrupted();
        }
    }

    /** A real network whose clock a test can move ahead, by {@code skipped} ns. */
    private record ClockAhead(Network real, AtomicLong skipped) implements Network {
        @Override
        public long nanoTime() {
            return real.nanoTime() + skipped.get();
        }

        @Override
        public void await(long until) throws IOException {
            real.await(until - skipped.get());
        }

        @Override
        public ByteStream stream(Endpoint endpoint, NodeConnection connection) {
            return real.stream(endpoint, connection);
        }

        @Override
        public List<NodeConnection> takeReadable() {
            return real.takeReadable();
        }

        @Override
        public void wake() {
            real.wake();
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }

    /** Returns a layer over TCP that writes one byte at a time. */
    private static ByteStream byteByByte(ByteStream tcp, Selector selector, AtomicInteger written) {
        return new ForwardingStream(tcp) {
            @Override
            public int write(ByteBuffer from) throws IOException {
                int count = super.write(from.slice(from.position(), 1));
                from.position(from.position() + count);
                written.addAndGet(count);
                selector.wakeup();
                return count;
            }
        };
    }
}
