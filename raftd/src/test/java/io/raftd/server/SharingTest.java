package io.raftd.server;

import static io.raftd.server.ServerFixture.bytes;
import static io.raftd.server.ServerFixture.expect;
import static io.raftd.server.ServerFixture.frame;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Forwarded;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests whose turn a write takes, and whose memory a request uses. */
class SharingTest {
    private final ServerFixture server = new ServerFixture();
    private final EmbeddedChannel follower =
            new EmbeddedChannel(server.service.connection(Credentials.ANYONE.forwarding()));
    private final List<ErrorCode> answers = new ArrayList<>();
    private long lastId;

    @Test
    void forwardedWriteTakesTheTurnOfItsOwnClient() {
        Input.Propose first = send(follower, put(10).setForwarded(from(1).setWaitedMs(700)));
        assertThat(first.waitedNs()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(700));
        assertThat(first.client())
                .isEqualTo(send(follower, put(10).setForwarded(from(1))).client())
                .isNotEqualTo(send(follower, put(10).setForwarded(from(2))).client());
    }

    @Test
    void linkOfAnOlderFollowerIsNotOneClient() {
        assertThat(send(follower, put(10)).client())
                .isNotEqualTo(send(follower, put(10)).client());
    }

    @Test
    void ordinaryClientCannotChooseItsPlace() {
        EmbeddedChannel client = server.client();
        Input.Propose first = send(client, put(10).setForwarded(from(1).setWaitedMs(700)));
        assertThat(first.waitedNs()).isZero();
        assertThat(first.client())
                .isEqualTo(send(client, put(10).setForwarded(from(2))).client());
    }

    @Test
    void followerWithdrawsOneWriteAndKeepsTheOthers() {
        Input.Propose unwanted = send(follower, put(10));
        Input.Propose wanted = send(follower, put(10));
        follower.writeInbound(frame(3, Request.newBuilder().setWithdraw(1), Frame.EMPTY));
        expect(follower, 3, ErrorCode.OK);
        assertThat(unwanted.reply().isAbandoned()).isTrue();
        assertThat(wanted.reply().isAbandoned()).isFalse();
    }

    @Test
    void loaderOfSmallValuesLeavesMemoryForRenewalsReadsAndOtherWriters() {
        LocalRequests local = server.service.local();
        LocalRequests.Client loader = localClient(1);
        while (answers.isEmpty()) {
            local.send(Caller.NODE, loader, put(15_000).build(), this::note);
        }
        assertThat(answers).containsExactly(ErrorCode.BUSY);
        server.inputs.clear();

        Request.Builder renewal = Request.newBuilder();
        renewal.getLeaseBuilder().getRenewBuilder().addIds(7);
        local.send(Caller.NODE, loader, renewal.build(), this::note);
        local.barrier(Caller.NODE, loader, ServerFixture.get("k").build(), false, this::note);
        local.send(Caller.NODE, localClient(2), put(10).build(), this::note);
        assertThat(server.inputs).hasSize(3);
        assertThat(answers).hasSize(1);
    }

    private LocalRequests.Client localClient(long id) {
        return new LocalRequests.Client(id, server.pools.requests().account(Credentials.ANYONE));
    }

    private void note(Response response, byte[] unused) {
        answers.add(ErrorCode.of(response.getCode()));
    }

    private Input.Propose send(EmbeddedChannel connection, Request.Builder write) {
        connection.writeInbound(frame(++lastId, write, Frame.EMPTY));
        return (Input.Propose) server.inputs.remove();
    }

    private static Forwarded.Builder from(long client) {
        return Forwarded.newBuilder().setClient(client);
    }

    private static Request.Builder put(int valueBytes) {
        Request.Builder request = Request.newBuilder();
        request.getTxnBuilder()
                .addThenBuilder()
                .getPutBuilder()
                .setKey(bytes("k"))
                .setValue(ByteString.copyFrom(new byte[valueBytes]));
        return request;
    }
}
