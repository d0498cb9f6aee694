package io.raftd.server;

import static io.raftd.server.ServerFixture.expect;
import static io.raftd.server.ServerFixture.frame;
import static io.raftd.server.ServerFixture.get;
import static io.raftd.server.ServerFixture.next;
import static io.raftd.server.ServerFixture.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.kv.command.CommandResult;
import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;
import io.raftd.node.port.Input;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;
import io.raftd.protocol.wire.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests pipelining, backpressure and timeouts on the server's client connections. */
class ClientConnectionTest {
    private static final byte[] VALUE = new byte[10];

    private final ServerFixture server = new ServerFixture();
    private final EmbeddedChannel client = server.client();

    @Test
    void sendsResponsesInCompletionOrder() {
        for (int id = 1; id <= 3; id++) {
            client.writeInbound(frame(id, put(id, "k"), VALUE));
        }
        List<Reply<StateMachine.Result>> replies = new ArrayList<>();
        server.inputs.forEach(i -> replies.add(((Input.Propose) i).reply()));
        replies.get(2).done(new CommandResult.Written(3, false, 0));
        replies.get(0).done(new CommandResult.Written(1, false, 0));
        assertThat(next(client)).as("no response is sent before the turn ends").isNull();
        server.service.flush();
        expect(client, 3, ErrorCode.OK);
        expect(client, 1, ErrorCode.OK);
        assertThat(next(client)).isNull();
        assertThat(server.service.writesWaiting()).isEqualTo(1);
        replies.get(1).done(new CommandResult.Written(2, false, 0));
        server.service.flush();
        expect(client, 2, ErrorCode.OK);
        assertThat(server.service.writesWaiting()).isZero();
    }

    @Test
    void onlyAPatientWriteOutlastsItsTimeoutAndOnlyWhileALargeEntryAdvances() {
        client.writeInbound(frame(1, put(1, "k").setTimeoutMs(1000), VALUE));
        client.writeInbound(frame(2, put(2, "k").setPatient(true), VALUE));
        long now = server.nanoTime();
        for (int i = 0; i < 10; i++) {
            server.slices++;
            now += ClientService.DEFAULT_TIMEOUT_NS / 2;
            server.service.sweep(now);
            if (i == 0) {
                expect(client, 1, ErrorCode.UNKNOWN_OUTCOME);
            }
            assertThat(expect(client, 2, ErrorCode.OK).getInterim()).isTrue();
        }
        server.service.sweep(now + ClientService.DEFAULT_TIMEOUT_NS);
        expect(client, 2, ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void patientWriteWaitsForItsTurnWhileEntriesAreApplied() {
        client.writeInbound(frame(1, put(1, "k").setPatient(true), VALUE));
        long now = server.nanoTime();
        for (int i = 0; i < 10; i++) {
            server.appliedIndex++;
            now += ClientService.DEFAULT_TIMEOUT_NS / 2;
            server.service.sweep(now);
            assertThat(expect(client, 1, ErrorCode.OK).getInterim()).isTrue();
        }
    }

    @Test
    void writeIsAbandonedWhenItsConnectionCloses() {
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        Input.Propose write = (Input.Propose) server.inputs.remove();
        assertThat(write.reply().isAbandoned()).isFalse();
        client.close();
        assertThat(write.reply().isAbandoned()).isTrue();
    }

    @Test
    void answersBusyWhenTheNodeHasStopped() {
        server.stopped = true;
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        expect(client, 1, ErrorCode.BUSY);
        server.stopped = false;
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        server.write(new CommandResult.Written(1, false, 0));
        expect(client, 1, ErrorCode.OK);
    }

    @Test
    void onlyTheFirstOutcomeCounts() {
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        Input.Propose propose = (Input.Propose) server.inputs.remove();
        propose.reply().done(new CommandResult.Written(1, false, 0));
        propose.reply().done(new CommandResult.Written(2, false, 0));
        server.service.flush();
        assertThat(expect(client, 1, ErrorCode.OK).getWritten().getRevision()).isEqualTo(1);
        assertThat(next(client)).isNull();
    }

    @Test
    void metricsCountEachRequestOnceWithTheCodeOfItsAnswer() {
        client.writeInbound(frame(1, put(1, "late"), VALUE));
        server.service.sweep(server.nanoTime() + ClientService.MAX_TIMEOUT_NS);
        server.write(new CommandResult.Written(1, false, 0));
        client.writeInbound(frame(2, put(2, "large"), new byte[ServerFixture.MAX_REQUEST]));
        client.writeInbound(frame(3, put(3, "abandoned"), VALUE));
        client.finishAndReleaseAll();
        server.write(new CommandResult.Written(2, false, 0));

        RequestMeter puts =
                Objects.requireNonNull(server.service.requests().meters().get(RequestType.PUT));
        assertThat(List.of(ErrorCode.UNKNOWN_OUTCOME, ErrorCode.TOO_LARGE, ErrorCode.OK))
                .map(puts::count)
                .containsOnly(1L);
        assertThat(Arrays.stream(puts.durations().counts()).sum()).isEqualTo(3);
    }

    @Test
    void notifiesClientsOfMembershipChange() {
        EmbeddedChannel second = server.client();
        server.pass(100);
        assertThat(next(client))
                .as("no update is sent while the members are unchanged")
                .isNull();
        server.configurationIndex = 20;
        server.pass(500);
        for (EmbeddedChannel each : List.of(client, second)) {
            Frame update = Objects.requireNonNull(next(each), "no update was sent");
            assertThat(update.kind()).isEqualTo(FrameKind.WELCOME);
            assertThat(update.header()).isEqualTo(ServerFixture.WELCOME.toByteArray());
        }
        server.pass(100);
        assertThat(next(client)).as("the update is sent only once").isNull();
    }

    @Test
    void rejectsIdOfPendingRequest() {
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        assertThatThrownBy(() -> client.writeInbound(frame(1, put(2, "k"), VALUE)))
                .isInstanceOf(FrameException.class)
                .hasMessage("request id 1 is already in use");
    }

    @Test
    void rejectsFramesOtherThanRequests() {
        assertThatThrownBy(() -> client.writeInbound(
                        Frame.of(FrameKind.MESSAGE, 0, Frame.EMPTY, Frame.EMPTY)))
                .isInstanceOf(FrameException.class)
                .hasMessage("MESSAGE frame from a client");
    }

    @Test
    void pausesReadingWhileTooManyRequestsArePending() {
        for (int id = 1; id <= ClientConnection.MAX_WAITING; id++) {
            assertThat(client.config().isAutoRead()).isTrue();
            client.writeInbound(frame(id, get("k"), Frame.EMPTY));
        }
        assertThat(client.config().isAutoRead()).isFalse();
        while (server.inputs.size() >= ClientConnection.MAX_WAITING / 2) {
            assertThat(client.config().isAutoRead()).isFalse();
            server.read(ServerFixture.got(VALUE));
        }
        assertThat(client.config().isAutoRead()).isTrue();
    }

    @Test
    void pausesReadingWhileTooManyBytesArePending() {
        byte[] large = new byte[1_000_000];
        for (int id = 1; id <= 9; id++) {
            client.writeInbound(frame(id, put(id, "k"), large));
        }
        assertThat(client.config().isAutoRead()).isFalse();
        for (int i = 0; i < 5; i++) {
            server.write(new CommandResult.Written(1, false, 0));
        }
        assertThat(client.config().isAutoRead()).isTrue();
    }

    @Test
    void clientThatHasCausedATurnsWorkWaitsForTheOtherSockets() {
        byte[] quarter = new byte[ClientConnection.WORK_PER_TURN / 4];
        int id = 0;
        for (int turn = 0; turn < 3; turn++) {
            for (int i = 0; i < 4; i++) {
                assertThat(client.config().isAutoRead()).isTrue();
                client.pipeline().fireChannelRead(frame(++id, put(id, "k"), quarter));
            }
            assertThat(client.config().isAutoRead()).isFalse();
            client.pipeline().fireChannelReadComplete();
            client.runPendingTasks();
        }
        assertThat(client.config().isAutoRead()).isTrue();
    }

    @Test
    void pausesReadingWhileChannelIsNotWritable() {
        setWritable(client, false);
        client.runPendingTasks();
        assertThat(client.config().isAutoRead()).isFalse();
        setWritable(client, true);
        client.runPendingTasks();
        assertThat(client.config().isAutoRead()).isTrue();
    }

    @Test
    void slowClientGetsBusyForLargeReadsButNotForWrites() {
        setWritable(client, false);
        for (int id = 1; id <= 40; id++) {
            client.writeInbound(frame(id, get("k"), Frame.EMPTY));
        }
        client.writeInbound(frame(41, put(41, "k"), VALUE));
        byte[] large = new byte[1 << 20];
        for (int id = 1; id <= 40; id++) {
            server.read(ServerFixture.got(large));
        }
        server.write(new CommandResult.Written(1, false, 0));
        int answered = 0;
        for (int id = 1; id <= 40; id++) {
            Frame frame = Objects.requireNonNull(next(client));
            int code = ServerFixture.response(frame).getCode();
            assertThat(frame.body().length > 0).isEqualTo(code == 0);
            assertThat(code).isIn(0, ErrorCode.BUSY.number());
            answered += code == 0 ? 1 : 0;
        }
        assertThat(answered).isEqualTo(15);
        expect(client, 41, ErrorCode.OK);
        setWritable(client, true);
        client.writeInbound(frame(50, get("k"), Frame.EMPTY));
        server.read(ServerFixture.got(large));
        expect(client, 50, ErrorCode.OK);
    }

    @Test
    void readerOfMessagesThatHangsIsSentOnlyAFewPages() {
        server.messages = MessagesPage.newBuilder()
                .addMessages(LogMessage.newBuilder().setText("x".repeat(300_000)))
                .build();
        Request.Builder read =
                Request.newBuilder().setMessagesRead(MessagesRead.getDefaultInstance());
        setWritable(client, false);
        for (int id = 1; id <= 100; id++) {
            client.writeInbound(frame(id, read, Frame.EMPTY));
        }
        server.work();
        expect(client, 1, ErrorCode.OK);
        expect(client, 2, ErrorCode.OK);
        assertThat(next(client)).isNull();
        setWritable(client, true);
        client.runPendingTasks();
        server.work();
        expect(client, 3, ErrorCode.OK);
    }

    @Test
    void limitsUnsentBytesAcrossConnections() {
        byte[] large = new byte[1 << 20];
        int held = 0;
        for (int c = 0; c < 10; c++) {
            EmbeddedChannel slow = server.client();
            setWritable(slow, false);
            for (int id = 1; id <= 10; id++) {
                slow.writeInbound(frame(id, get("k"), Frame.EMPTY));
                server.read(ServerFixture.got(large));
                held += Objects.requireNonNull(next(slow)).body().length;
            }
        }
        assertThat(held).isBetween(60 << 20, 64 << 20);
    }

    @Test
    void deadlineIsKeptAfterAnIdleTime() {
        server.pass(100);
        client.writeInbound(frame(1, put(1, "k").setTimeoutMs(10), VALUE));
        server.pass(100);
        expect(client, 1, ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void reportsExceptionFromTimeoutCheck() {
        server.pass(100);
        assertThat(server.failures).isEmpty();
        RuntimeException bug = new IllegalStateException("a bug");
        server.brokenBy = bug;
        server.pass(500);
        assertThat(server.failures).containsExactly(bug);
    }

    @Test
    void closeCancelsTimeoutCheckWithoutError() {
        server.service.close();
        server.pass(100);
        assertThat(server.failures).isEmpty();
    }

    @Test
    void readThatWaitsForEarlierEntriesIsNoLostQuorum() {
        client.writeInbound(frame(1, get("k").setTimeoutMs(1), Frame.EMPTY));
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(1));
        expect(client, 1, ErrorCode.BUSY);
    }

    @Test
    void timeoutErrorDependsOnKindOfRequest() {
        server.appliedIndex = 18;
        client.writeInbound(frame(1, put(1, "k").setTimeoutMs(1), VALUE));
        client.writeInbound(frame(2, get("k").setTimeoutMs(1), Frame.EMPTY));
        client.writeInbound(frame(3, put(2, "k"), VALUE));
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(1));
        expect(client, 1, ErrorCode.UNKNOWN_OUTCOME);
        expect(client, 2, ErrorCode.NO_QUORUM);
        assertThat(next(client)).isNull();
        server.write(new CommandResult.Written(1, false, 0));
        assertThat(next(client))
                .as("a result that arrives after the timeout is not sent")
                .isNull();

        server.leader = null;
        client.writeInbound(frame(2, get("k").setTimeoutMs(1), Frame.EMPTY));
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(1));
        expect(client, 2, ErrorCode.NO_LEADER);
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(6));
        expect(client, 3, ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void noTimeoutIsLongerThanAMinute() {
        client.writeInbound(frame(1, put(1, "k").setTimeoutMs(-1), VALUE));
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(55));
        assertThat(next(client)).isNull();
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(61));
        expect(client, 1, ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void closesConnectionOfClientThatStopsReading() {
        client.writeInbound(frame(1, get("k"), Frame.EMPTY));
        setWritable(client, false);
        server.read(ServerFixture.got(VALUE));
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(30));
        assertThat(client.isOpen()).isTrue();
        server.service.sweep(server.nanoTime() + TimeUnit.SECONDS.toNanos(61));
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void pauseOfTheNodeDoesNotCountAgainstAClientThatIsBehind() {
        client.writeInbound(frame(1, get("k"), Frame.EMPTY));
        setWritable(client, false);
        server.read(ServerFixture.got(VALUE));
        long resumed = server.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        server.service.clock.advance(resumed);
        server.service.sweep(resumed);
        assertThat(client.isOpen()).isTrue();
        server.service.sweep(resumed + TimeUnit.SECONDS.toNanos(61));
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void dropsResponsesForClosedConnection() {
        client.writeInbound(frame(1, put(1, "k"), VALUE));
        client.close();
        server.write(new CommandResult.Written(1, false, 0));
        assertThat(next(client)).isNull();
        assertThat(server.service.writesWaiting()).isZero();
    }

    /**
     * Requests stay pending after their client disconnects, so they still count towards the limit.
     */
    @Test
    void limitsPendingRequestsAcrossConnections() {
        EmbeddedChannel visitor;
        do {
            visitor = server.client();
            visitor.writeInbound(frame(1, put(1, "k"), new byte[ServerFixture.MAX_REQUEST / 2]));
        } while (next(visitor) == null && visitor.close().isSuccess());
        int accepted = server.inputs.size();
        assertThat(server.pools.requests().used()).isBetween(48L << 20, 52L << 20);
        client.writeInbound(frame(1, put(1, "k"), new byte[ServerFixture.MAX_REQUEST / 2]));
        assertThat(expect(client, 1, ErrorCode.BUSY).getMessage())
                .startsWith("too many requests: ")
                .contains(" of 64 MiB are in use");
        server.write(new CommandResult.Written(1, false, 0));
        client.writeInbound(frame(2, put(1, "k"), new byte[ServerFixture.MAX_REQUEST / 2]));
        assertThat(server.inputs).hasSize(accepted);
        assertThat(next(client)).isNull();
    }

    private static void setWritable(EmbeddedChannel channel, boolean writable) {
        ChannelOutboundBuffer out = Objects.requireNonNull(channel.unsafe().outboundBuffer());
        out.setUserDefinedWritability(1, writable);
    }
}
