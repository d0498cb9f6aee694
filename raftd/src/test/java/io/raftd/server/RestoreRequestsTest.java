package io.raftd.server;

import static io.raftd.server.ServerFixture.bytes;
import static io.raftd.server.ServerFixture.expect;
import static io.raftd.server.ServerFixture.frame;
import static io.raftd.server.ServerFixture.next;
import static io.raftd.server.ServerFixture.withSession;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.kv.command.CommandResult;
import io.raftd.node.NodeStatus.StateSize;
import io.raftd.node.port.DiskCapacity;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Restore;
import io.raftd.server.store.RestoreRequests;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the server decodes and validates the steps of a snapshot restore. */
class RestoreRequestsTest {
    private static final UUID ID = new UUID(7, 8);

    private final ServerFixture server = new ServerFixture();
    private final EmbeddedChannel client = server.client();

    private void ask(Restore.Builder step, byte[] body) {
        Restore wire = step.setId(Uuids.bytes(ID)).build();
        client.writeInbound(frame(1, withSession(3).setRestore(wire), body));
    }

    private static Restore.Builder step() {
        return Restore.newBuilder();
    }

    private static Restore.Builder batch(List<String> keys, Integer... lengths) {
        return step().setBatch(Restore.Batch.newBuilder()
                .setNumber(4)
                .addAllKeys(keys.stream().map(ByteString::copyFromUtf8).toList())
                .addAllValueBytes(List.of(lengths)));
    }

    private void assertProposed(io.raftd.kv.command.RestoreStep expected) {
        assertThat(server.proposed().command()).usingRecursiveComparison().isEqualTo(expected);
        assertThat(server.proposed().stamp().sequence()).isEqualTo(3);
        server.write(new CommandResult.Written(12, true, 0));
        Response response = expect(client, 1, ErrorCode.OK);
        assertThat(response.getWritten().getRevision()).isEqualTo(12);
        assertThat(response.getWritten().getExisted()).isTrue();
    }

    /**
     * An oversized restore would make every node run out of memory, first during the restore and
     * again at each restart.
     */
    @Test
    void refusesRestoreThatDoesNotFitIntoHeap() {
        Restore.Begin.Builder begin = Restore.Begin.newBuilder().setBytes(300L << 20);
        Restore wire = step().setBegin(begin).build();
        assertThat(RestoreRequests.excess(wire, size(100, 300, 200))).isNull();
        assertThat(RestoreRequests.excess(wire, size(101, 300, 200)))
                .asString()
                .contains("needs 300 MiB", "only 299 MiB is free;", "-Xmx825m");
        assertThat(RestoreRequests.excess(wire, size(0, 299, 400)))
                .asString()
                .contains("--max-state");
        assertThat(RestoreRequests.excess(wire, size(500, 300, 200)))
                .asString()
                .contains("only 0 B is free;");
        ask(step().setBegin(begin.setBytes(Long.MAX_VALUE)), Frame.EMPTY);
        expect(client, 1, ErrorCode.TOO_LARGE);
    }

    @Test
    void refusesRestoreThatTheDisksCannotHold() {
        StateSize now = new StateSize(0, 1 << 30, 1 << 30, false, "", 9 << 20, 9 << 20);
        Restore.Begin.Builder begin = Restore.Begin.newBuilder().setItems(10).setBytes(10 << 20);
        assertThat(RestoreRequests.excess(step().setBegin(begin).build(), now))
                .asString()
                .contains("the disks have space for only 9");
        assertThat(RestoreRequests.excess(
                        step().setBegin(begin.setItems(50_000)).build(), now))
                .as("small keys take less of the disk than of the heap")
                .isNull();
    }

    private static StateSize size(long mib, long maxMib, long twiceMib) {
        return new StateSize(
                mib << 20,
                maxMib << 20,
                twiceMib << 20,
                false,
                "",
                DiskCapacity.UNLIMITED,
                DiskCapacity.UNLIMITED);
    }

    @Test
    void proposesEachStepWithItsSession() {
        Restore.Begin begin = Restore.Begin.newBuilder()
                .setItems(2)
                .setBytes(300)
                .setDigest(-9)
                .build();
        ask(step().setBegin(begin), Frame.EMPTY);
        assertProposed(new io.raftd.kv.command.RestoreStep.Begin(ID, 2, 300, -9));
        ask(batch(List.of("a", "b"), 2, 1), new byte[] {1, 2, 3});
        assertProposed(new io.raftd.kv.command.RestoreStep.Batch(
                ID,
                4,
                List.of(
                        new io.raftd.kv.command.RestoreStep.Pair(
                                new byte[] {'a'}, new byte[] {1, 2}),
                        new io.raftd.kv.command.RestoreStep.Pair(
                                new byte[] {'b'}, new byte[] {3}))));
        ask(step().setCommit(Restore.Commit.getDefaultInstance()), Frame.EMPTY);
        assertProposed(new io.raftd.kv.command.RestoreStep.Commit(ID));
        ask(step().setAbort(Restore.Abort.getDefaultInstance()), Frame.EMPTY);
        assertProposed(new io.raftd.kv.command.RestoreStep.Abort(ID));
    }

    @Test
    void rejectsMalformedSteps() {
        List<Restore.Builder> steps = List.of(
                step(),
                step().setBegin(Restore.Begin.newBuilder().setItems(-1)),
                batch(List.of()),
                batch(List.of("a")),
                batch(List.of("a"), 3),
                batch(List.of("a"), -1),
                batch(List.of("a"), 1),
                batch(List.of(""), 2));
        for (Restore.Builder step : steps) {
            ask(step, new byte[2]);
            expect(client, 1, ErrorCode.INVALID);
        }
        Restore commit = step().setCommit(Restore.Commit.getDefaultInstance())
                .setId(bytes("x"))
                .build();
        client.writeInbound(frame(1, withSession(3).setRestore(commit), Frame.EMPTY));
        expect(client, 1, ErrorCode.INVALID);
        client.writeInbound(frame(1, Request.newBuilder().setRestore(commit), Frame.EMPTY));
        expect(client, 1, ErrorCode.INVALID);
        assertThat(server.inputs).isEmpty();
    }

    @Test
    void rejectsOversizedKeyOrBatch() {
        ask(batch(List.of("k".repeat(4097)), 2), new byte[2]);
        expect(client, 1, ErrorCode.TOO_LARGE);
        byte[] most = new byte[ServerFixture.MAX_REQUEST];
        ask(batch(List.of("k"), most.length), most);
        expect(client, 1, ErrorCode.TOO_LARGE);
        assertThat(server.inputs).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(CommandResult.NotRestored.class)
    void refusedStepHasKnownOutcome(CommandResult.NotRestored refused) {
        ask(step().setCommit(Restore.Commit.getDefaultInstance()), Frame.EMPTY);
        server.write(refused);
        Response response = ServerFixture.response(Objects.requireNonNull(next(client)));
        assertThat(ErrorCode.of(response.getCode()))
                .isIn(
                        ErrorCode.FAILED,
                        ErrorCode.INVALID,
                        ErrorCode.NOT_FOUND,
                        ErrorCode.TOO_LARGE);
        assertThat(response.getMessage()).contains("restore");
    }
}
