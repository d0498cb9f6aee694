package io.raftd.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.ClientTable;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.capacity.work.Scheduler;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcService;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.security.Credentials;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests on a simulated clock that a quiet server takes few turns, and that its timeouts still come
 * on time.
 */
class QuietServerTest {
    private static final int SWEEP_MS = 50;

    private final MockTicker clock = Ticker.newMockTicker();
    private final EmbeddedChannel client =
            EmbeddedChannel.builder().ticker(clock).build();
    private final Scheduler scheduler = new Scheduler(() -> {});
    private final List<Throwable> failures = new ArrayList<>();
    private int turns;

    QuietServerTest() {
        Pools pools = new Pools(
                Pool.ofCount("connections", 0),
                Pool.ofBytes("requests", () -> EchoServer.MEMORY),
                Pool.ofBytes("watches", () -> 0),
                () -> EchoServer.MEMORY);
        new RpcServer(client.eventLoop(), new Api(), pools, failures::add)
                .serve(client, Credentials.ANYONE, false);
    }

    /** Has a method that answers at once, and one that never does. */
    private final class Api implements RpcApi {
        @Override
        public int maxRequestBytes() {
            return 1 << 20;
        }

        @Override
        public List<RpcMethod> methods() {
            PutRequest type = PutRequest.getDefaultInstance();
            return List.of(
                    new RpcMethod("/Echo", RpcMethod.Kind.UNARY, type, "/v3/Echo"),
                    new RpcMethod("/Hold", RpcMethod.Kind.UNARY, type, "/v3/Hold"));
        }

        @Override
        public Scheduler scheduler() {
            return scheduler;
        }

        @Override
        public RpcService connect(Credentials caller, Pool.Account account) {
            return call -> request -> {
                if (call.method().path().equals("/Echo")) {
                    call.close(new RpcStatus(RpcCode.NOT_FOUND, "nothing"));
                }
            };
        }

        @Override
        public ClientMeter meter(Credentials caller) {
            return ClientTable.unlisted();
        }
    }

    @AfterEach
    void close() {
        client.finishAndReleaseAll();
        assertThat(failures).isEmpty();
    }

    private void post(String method, String timeout, String body) {
        client.writeInbound(Unpooled.copiedBuffer(
                "POST /v3/" + method + " HTTP/1.1\r\nHost: n1\r\nGrpc-Timeout: " + timeout
                        + "\r\nContent-Length: 2\r\n\r\n" + body,
                UTF_8));
    }

    /** Lets time pass, and returns what the server has sent meanwhile. */
    private String pass(int ms) {
        for (int i = 0; i < ms; i++) {
            clock.advance(1, MILLISECONDS);
            client.runPendingTasks();
            if (scheduler.hasWork()) {
                turns++;
                scheduler.runTurn();
                client.runPendingTasks();
            }
        }
        StringBuilder sent = new StringBuilder();
        for (ByteBuf next = client.readOutbound(); next != null; next = client.readOutbound()) {
            sent.append(next.toString(UTF_8));
            next.release();
        }
        return sent.toString();
    }

    private void becomeQuiet() {
        post("Echo", "1H", "{}");
        assertThat(pass(3010)).contains("nothing");
        turns = 0;
    }

    @Test
    void callThatOnlyWaitsCostsTwoTurnsASecond() {
        becomeQuiet();
        post("Hold", "1H", "{}");
        pass(1000);
        turns = 0;
        pass(10_000);
        assertThat(turns).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 130, 490, 620, 7130})
    void deadlineComesOnTimeAfterAQuietSpell(int ms) {
        becomeQuiet();
        post("Hold", ms + "m", "{}");
        assertThat(pass(ms - 1)).isEmpty();
        assertThat(pass(1 + SWEEP_MS)).contains("context deadline exceeded");
    }

    @Test
    void unfinishedRequestEndsOnTimeAfterAQuietSpell() {
        becomeQuiet();
        post("Hold", "1H", "{");
        assertThat(pass(60_000)).isEmpty();
        assertThat(pass(2 * SWEEP_MS)).contains("too slowly");
    }

    @Test
    void silentConnectionIsClosedOnTime() {
        pass(5000);
        assertThat(client.isOpen()).isTrue();
        pass(SWEEP_MS);
        assertThat(client.isOpen()).isFalse();
    }
}
