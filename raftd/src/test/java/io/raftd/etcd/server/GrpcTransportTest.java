package io.raftd.etcd.server;

import static io.raftd.etcd.server.EchoServer.BOUND;
import static io.raftd.etcd.server.EchoServer.MEMORY;
import static io.raftd.etcd.server.EchoServer.message;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.raftd.capacity.work.Scheduler;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.grpc.GrpcFormat;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeResponse;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the gRPC server over real sockets. The tests use a correct client, and a client that
 * violates the protocol.
 */
class GrpcTransportTest {
    private final EchoServer server = new EchoServer();
    private final GrpcClient client;
    private final RawHttp2 raw;

    GrpcTransportTest() throws Exception {
        client = server.client();
        raw = new RawHttp2(server);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        raw.close();
        server.close();
    }

    private void assertEchoes(int bytes) throws Exception {
        assertThat(client.call("/Echo", message(bytes), PutRequest.parser()))
                .isEqualTo(message(bytes));
    }

    @Test
    void pipelinedCallsGetTheirOwnAnswers() {
        var calls = IntStream.range(0, 600)
                .mapToObj(i -> client.callAsync("/Echo", message(i), PutRequest.parser()))
                .toList();
        for (int i = 0; i < calls.size(); i++) {
            assertThat(calls.get(i)).succeedsWithin(BOUND).isEqualTo(message(i));
        }
    }

    @Test
    void largeMessagesPassBothWindowsUpToTheLimit() throws Exception {
        assertThatThrownBy(() -> assertEchoes(3 << 20)).hasMessageContaining("larger than max");
        for (int i = 0; i < 12; i++) {
            assertEchoes(1536 << 10);
        }
    }

    @Test
    void unknownFieldsAreNotKept() throws Exception {
        PutRequest request =
                message(1).toBuilder().mergeFrom(new byte[] {15 << 3, 1}).build();
        assertThat(client.call("/Echo", request, PutRequest.parser())).isEqualTo(message(1));
    }

    @Test
    void errorsKeepTheirCodeAndText() {
        String text = "100% + gr\u00fcn\n";
        PutRequest request =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(text)).build();
        assertThatThrownBy(() -> client.call("/Fail", request, PutRequest.parser()))
                .isInstanceOfSatisfying(
                        GrpcException.class,
                        e -> assertThat(e.status())
                                .isEqualTo(new RpcStatus(RpcCode.OUT_OF_RANGE, text)));
        assertThatThrownBy(() -> client.call("/None", request, PutRequest.parser()))
                .hasMessage("unknown method /None");
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 20000"})
    void pausedStreamKeepsItsOrderEvenIfCutAtEveryByte(boolean cut, int step) throws Exception {
        server.cutting = cut;
        try (GrpcClient other = server.client();
                var chat = other.stream("/Chat", PutRequest.parser())) {
            for (int i = 0; i < 20; i++) {
                chat.send(message(i * step));
            }
            chat.halfClose();
            for (int i = 0; i < 20; i++) {
                assertThat(chat.next(BOUND)).isEqualTo(message(i * step));
            }
            assertThat(chat.next(BOUND)).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0", "false, 100"})
    void costlyRequestsOfAStreamAreSpreadOverTurns(boolean cut, int step) throws Exception {
        server.cutting = cut;
        try (GrpcClient other = server.client();
                var toil = other.stream("/Toil", PutRequest.parser())) {
            for (int i = 0; i < 200; i++) {
                toil.send(message(i * step));
            }
            toil.halfClose();
            for (int i = 0; i < 200; i++) {
                assertThat(toil.next(BOUND)).isEqualTo(message(i * step));
            }
            assertThat(toil.next(BOUND)).isNull();
        }
        assertThat(server.mostInATurn).hasValueBetween(1, Scheduler.TURN / Scheduler.SLICE);
    }

    @Test
    void unreadStreamStopsAloneAndResumesWithoutAGap() throws Exception {
        try (var flood = client.stream("/Flood", PutRequest.parser())) {
            flood.send(message(50_000));
            await().atMost(BOUND).until(() -> server.used() > 256 << 10);
            assertEchoes(1 << 20);
            assertThat(server.used()).isLessThan(512 << 10);
            for (int i = 1; i <= 100; i++) {
                assertThat(requireNonNull(flood.next(BOUND)).getLease()).isEqualTo(i);
            }
        }
        await().atMost(BOUND).until(() -> server.cancelled.get() == 1);
    }

    @ParameterizedTest
    @CsvSource({
        "20m, 0000000000, DEADLINE_EXCEEDED",
        "soon, 0000000000, INTERNAL",
        "1H, 0100000000, UNIMPLEMENTED",
        "1H, 00ffffffff, RESOURCE_EXHAUSTED",
        "1H, 0000000001ff, INTERNAL",
        "1H, 000000000501, INTERNAL",
        "1H, '', INTERNAL"
    })
    void badCallFailsAlone(String timeout, String body, RpcCode code) throws Exception {
        raw.open(1, "/Hold", timeout);
        raw.send(
                Http2FrameTypes.DATA,
                Http2Flags.END_STREAM,
                1,
                Unpooled.wrappedBuffer(HexFormat.of().parseHex(body)));
        assertThat(raw.nextStatus().code()).isEqualTo(code);
        raw.call(3, "/Echo", 1);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 4294967295", "3, 0", "4, 2147483647", "5, 16777215", "6, 1", "999, 7"})
    void extremeSettingIsHarmless(int key, long value) throws Exception {
        raw.set(key, value);
        raw.call(1, "/Echo", 100);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
    }

    @ParameterizedTest
    @CsvSource({
        "push setting, 4, 0, 000200000002",
        "window setting, 4, 0, 000480000000",
        "frame size setting, 4, 0, 000500000001",
        "partial setting, 4, 0, 0004",
        "window overflow, 8, 0, 7fffffff",
        "header index, 1, 1, ff7f",
        "even stream, 1, 2, 83",
        "data before headers, 0, 1, 00",
        "reset before headers, 3, 1, 00000008",
        "window before headers, 8, 1, 00000001",
        "lone continuation, 9, 1, 83"
    })
    void invalidFrameEndsOnlyItsConnection(String fault, int type, int stream, String payload)
            throws Exception {
        raw.send(
                type,
                Http2Flags.END_HEADERS,
                stream,
                Unpooled.wrappedBuffer(HexFormat.of().parseHex(payload)));
        assertThat(raw.next(Http2FrameTypes.GO_AWAY).getInt(4)).as(fault).isPositive();
        assertThatThrownBy(() -> raw.next(Http2FrameTypes.DATA)).isInstanceOf(EOFException.class);
        assertEchoes(1);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, application/grpc, 0, 405, 'GET'",
        "PUT, application/grpc, 0, 405, 'PUT'",
        "POST, application/grpc-web, 0, 415, grpc-web",
        "POST, application/json, 0, 415, application/json",
        "POST, application/grpc, 36000, 431, exceed 32 KiB"
    })
    void refusedRequestIsNotExecutedAndFailsAlone(
            String method, String type, int metadata, String status, String reason)
            throws Exception {
        Http2Headers request = RawHttp2.request("/Echo").method(method).set("content-type", type);
        raw.headers(1, request.add("x", "X".repeat(metadata)), false);
        raw.finish(1, 1);
        Http2Headers answer = raw.nextTrailers();
        assertThat(answer.status()).hasToString(status);
        assertThat(GrpcFormat.statusOf(answer).message()).contains(reason);
        raw.call(3, "/Echo", 1);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
        assertThat(server.received).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"application/grpc+proto, 0", "application/grpc;a=b, 0", "application/grpc, 32000"})
    void subtypesAndLargeMetadataAreServed(String type, int metadata) throws Exception {
        Http2Headers request = RawHttp2.request("/Echo").set("content-type", type);
        raw.headers(1, request.add("x", "X".repeat(metadata)), false);
        raw.finish(1, 1);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
    }

    @Test
    void dataAfterTheEndOfARequestResetsItsStream() throws Exception {
        raw.call(1, "/Hold", 1);
        raw.finish(1, 1);
        assertThat(raw.nextReset()).isEqualTo(Http2Error.STREAM_CLOSED);
        raw.call(3, "/Echo", 1);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
        raw.finish(3, 1);
        assertThat(raw.nextReset()).isEqualTo(Http2Error.STREAM_CLOSED);
        assertThat(server.cancelled).hasValue(1);
    }

    @Test
    void furtherHeadersOfARequestMustBeTrailers() throws Exception {
        Http2Headers trailers = new DefaultHttp2Headers().add("x", "y");
        raw.open(1, "/Chat", "1H");
        raw.headers(1, trailers, true);
        assertThat(raw.nextStatus()).isEqualTo(RpcStatus.OK);
        raw.open(3, "/Chat", "1H");
        raw.headers(3, trailers, false);
        assertThat(raw.nextReset()).isEqualTo(Http2Error.PROTOCOL_ERROR);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void lowerOrReusedStreamIdEndsTheConnection(int id) throws Exception {
        raw.call(5, "/Echo", 1);
        raw.nextStatus();
        raw.open(id, "/Echo", "1H");
        assertThat(raw.next(Http2FrameTypes.GO_AWAY)).isEqualTo(Unpooled.copyInt(5, 1));
    }

    @ParameterizedTest
    @CsvSource({"/None, x, NO_ERROR", "/Echo, connection, PROTOCOL_ERROR"})
    void framesThatCrossAResetAreDropped(String path, String header, Http2Error error)
            throws Exception {
        Http2Headers request = new DefaultHttp2Headers(false).add(RawHttp2.request(path));
        raw.headers(1, request.add(header, "close"), false);
        assertThat(raw.nextReset()).isEqualTo(error);
        raw.send(Http2FrameTypes.DATA, 0, 1, Unpooled.copyInt(1));
        raw.headers(1, new DefaultHttp2Headers().add("x", "y"), true);
        raw.send(Http2FrameTypes.WINDOW_UPDATE, 0, 1, Unpooled.copyInt(1));
        raw.send(Http2FrameTypes.RST_STREAM, 0, 1, Unpooled.copyInt(8));
        raw.open(3, "/None", "1H");
        assertThat(raw.nextReset()).isEqualTo(Http2Error.NO_ERROR);
    }

    /** Linux lists a socket's keepalive timer as type 2, with the hundredths of a second left. */
    @Test
    void clientProbesItsIdleConnection() {
        String probed = "(?s).*:%04X 01 \\S+ 02:00000[0-9AB].*".formatted(server.port);
        await().atMost(BOUND).untilAsserted(() -> assertThat(tcpSockets()).matches(probed));
    }

    private static String tcpSockets() throws IOException {
        Path ipv6 = Path.of("/proc/net/tcp6");
        return Files.readString(Path.of("/proc/net/tcp"))
                + (Files.exists(ipv6) ? Files.readString(ipv6) : "");
    }

    @Test
    void serverKeepsToATinyWindow() throws Exception {
        raw.set(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 1);
        raw.call(1, "/Echo", 100);
        assertThat(raw.next(Http2FrameTypes.DATA).readableBytes()).isEqualTo(1);
        raw.send(Http2FrameTypes.WINDOW_UPDATE, 0, 1, Unpooled.copyInt(7));
        assertThat(raw.next(Http2FrameTypes.DATA).readableBytes()).isEqualTo(7);
        raw.set(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 4);
        assertThat(raw.next(Http2FrameTypes.DATA).readableBytes()).isEqualTo(3);
    }

    @Test
    void clientWithClosedWindowsGivesWayToOthers() throws Exception {
        raw.set(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, 0);
        for (int i = 0; i < 100; i++) {
            raw.call(2 * i + 1, "/Flood", 4000);
        }
        raw.sync();
        assertThat(server.used()).isLessThan(MEMORY);
        assertEchoes(1 << 20);
        try (var flood = client.stream("/Flood", PutRequest.parser())) {
            flood.send(message(50_000));
            assertThat(flood.next(BOUND)).isNotNull();
            assertThat(server.cancelled).hasValue(0);
        }
        await().atMost(BOUND).untilAsserted(() -> assertThat(server.cancelled).hasValue(1));
        server.skip(3);
        await().atMost(BOUND).untilAsserted(() -> assertThat(server.cancelled).hasValue(101));
    }

    @Test
    void unreadLargeAnswerTakesLittleMemoryAndEndsAtItsDeadline() throws Exception {
        raw.open(1, "/List", "100S");
        PutRequest gigabyte = message(4000).toBuilder().setLease(250_000).build();
        raw.send(
                Http2FrameTypes.DATA,
                Http2Flags.END_STREAM,
                1,
                GrpcFormat.encode(gigabyte, ByteBufAllocator.DEFAULT));
        assertThat(raw.next(Http2FrameTypes.DATA).getInt(1)).isGreaterThan(1_000_000_000);
        PutRequest twiceTheMemory =
                message(10_000).toBuilder().setLease(MEMORY / 5000).build();
        assertThat(client.call("/List", twiceTheMemory, RangeResponse.parser()).getKvsCount())
                .isEqualTo(MEMORY / 5000);
        assertThat(server.used()).isLessThan(1 << 20);
        server.skip(101);
        assertThat(raw.nextStatus().code()).isEqualTo(RpcCode.DEADLINE_EXCEEDED);
    }

    @Test
    void tooManyCallsAreRefusedWhileOtherClientsGoOn() throws Exception {
        for (int i = 0; i < MEMORY / 5000; i++) {
            raw.call(2 * i + 1, "/Hold", 4000);
        }
        RpcStatus refused = raw.nextStatus();
        assertThat(refused.message()).isEqualTo("etcdserver: too many requests");
        assertThat(refused.cause()).matches("too many requests: .+ of .+ are in use, .+ by .+");
        assertThat(server.used()).isLessThanOrEqualTo(MEMORY);
        assertEchoes(10_000);
    }

    @Test
    void unfinishedRequestTimesOut() throws Exception {
        raw.open(1, "/Chat", "1H");
        raw.send(Http2FrameTypes.DATA, 0, 1, Unpooled.copyInt(1));
        raw.sync();
        server.skip(61);
        assertThat(raw.nextStatus().message()).contains("too slowly: under 64 KiB in 60 s;");
    }

    @Test
    void pauseOfTheServerCountsForADeadlineButNotAsASlowRequest() throws Exception {
        raw.open(1, "/Chat", "1H");
        raw.send(Http2FrameTypes.DATA, 0, 1, Unpooled.copyInt(1));
        raw.open(3, "/Chat", "80S");
        raw.sync();
        server.pause(90);
        assertThat(raw.nextStatus().code()).isEqualTo(RpcCode.DEADLINE_EXCEEDED);
        assertThat(server.cancelled).hasValue(1);
    }

    @Test
    void unfinishedRequestTimesOutSoonerWhileMemoryIsShort() throws Exception {
        raw.open(1, "/Chat", "1H");
        raw.send(Http2FrameTypes.DATA, 0, 1, Unpooled.copyInt(1));
        for (int id = 3; server.used() <= MEMORY / 2; id += 2) {
            raw.call(id, "/Hold", 4000);
            raw.sync();
        }
        server.skip(3);
        assertThat(raw.nextStatus().message())
                .contains("too slowly: under 64 KiB in 2 s, while the node is short of memory");
    }

    @Test
    void resetCallsLeaveNothingBehind() throws Exception {
        for (int id = 1; id < 2000; id += 2) {
            raw.call(id, "/Hold", 1);
            raw.send(Http2FrameTypes.RST_STREAM, 0, id, Unpooled.copyInt(8));
        }
        raw.sync();
        assertThat(server.cancelled).hasValue(1000);
        assertThat(server.used()).isZero();
    }

    @Test
    void unreadAnswersToPingsStopTheReading() throws Exception {
        ByteBuf pings = Unpooled.buffer();
        for (int i = 0; i < 1000; i++) {
            pings.writeBytes(RawHttp2.frame(Http2FrameTypes.PING, 0, 0, Unpooled.copyLong(i)));
        }
        FutureTask<?> flood = new FutureTask<>(() -> {
            while (true) {
                raw.write(pings);
            }
        });
        new Thread(flood).start();
        await().atMost(BOUND)
                .during(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(server.used()).isBetween(128L << 10, 512L << 10));
        assertEchoes(1);
        server.skip(61);
        assertThat(flood)
                .failsWithin(BOUND)
                .withThrowableThat()
                .withCauseInstanceOf(IOException.class);
    }

    @Test
    void stoppingServerRefusesNewCallsAndFailsOpenOnes() throws Exception {
        raw.call(1, "/Hold", 1);
        raw.sync();
        server.onLoop(server.rpc::drain);
        assertThat(raw.next(Http2FrameTypes.GO_AWAY)).isEqualTo(Unpooled.copyInt(1, 0));
        raw.call(3, "/Echo", 1);
        assertThat(raw.nextReset()).isEqualTo(Http2Error.REFUSED_STREAM);
        raw.sync();
        server.onLoop(() -> assertThat(server.rpc.isBusy()).isTrue());
        server.onLoop(server.rpc::close);
        assertThat(raw.nextStatus().message()).isEqualTo("etcdserver: server stopped");
    }
}
