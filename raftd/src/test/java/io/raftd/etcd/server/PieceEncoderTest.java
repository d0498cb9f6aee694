package io.raftd.etcd.server;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.SharedElements;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.PutResponse;
import io.raftd.etcd.wire.RangeResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.ResponseOp;
import io.raftd.etcd.wire.TxnResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a message that is encoded in pieces has the same bytes as the whole message. */
class PieceEncoderTest {
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(7).build();

    private final List<byte[]> pieces = new ArrayList<>();

    private void take(ByteBuf piece) {
        pieces.add(ByteBufUtil.getBytes(piece));
    }

    private byte[] encode(PieceEncoder encoder) throws GrpcException {
        pieces.clear();
        boolean complete;
        do {
            complete = encoder.encode(new WorkBudget(4000));
        } while (!complete);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        pieces.forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static List<KeyValuePair> pairs(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> KeyValuePair.newBuilder()
                        .setKey(copyFromUtf8("k" + i))
                        .setValue(ByteString.copyFrom(new byte[i % 300]))
                        .build())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 1000})
    void nestedMessageEqualsTheWholeOne(int count) throws IOException {
        RangeResponse head = RangeResponse.newBuilder().setHeader(HEADER).build();
        List<KeyValuePair> pairs = pairs(count);
        ResponseOp small = ResponseOp.newBuilder()
                .setResponsePut(PutResponse.newBuilder().setHeader(HEADER))
                .build();
        ResponseOp range = ResponseOp.newBuilder()
                .setResponseRange(head.toBuilder().addAllKvs(pairs))
                .build();
        TxnResponse start =
                TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true).build();
        TxnResponse whole = start.toBuilder()
                .addResponses(range)
                .addResponses(small)
                .addResponses(range)
                .build();
        List<SharedElements> halves = List.of(
                new SharedElements(pairs.subList(0, count / 2)),
                new SharedElements(pairs.subList(count / 2, count)));
        LargeMessage large = LargeMessage.of(
                start,
                TxnResponse.RESPONSES_FIELD_NUMBER,
                List.of(rangeOp(head, pairs), small, rangeOp(head, halves)));

        assertThat(encode(new GrpcEncoder(large, this::take)))
                .isEqualTo(ByteBufUtil.getBytes(framed(whole)));
        assertThat(pieces).hasSizeGreaterThan(count / 20);
        StringWriter json = new StringWriter();
        JsonCodec.write(whole, new JsonWriter(json));
        assertThat(new String(encode(new JsonEncoder(large, "<", ">", this::take)), UTF_8))
                .isEqualTo("<" + json + ">");
        assertThat(pieces).hasSizeGreaterThan(count / 20);
    }

    private static ByteBuf framed(Message message) {
        return Unpooled.buffer()
                .writeByte(0)
                .writeInt(message.getSerializedSize())
                .writeBytes(message.toByteArray());
    }

    private static LargeMessage rangeOp(RangeResponse head, List<?> pairs) {
        return LargeMessage.of(
                ResponseOp.getDefaultInstance(),
                ResponseOp.RESPONSE_RANGE_FIELD_NUMBER,
                List.of(LargeMessage.of(head, RangeResponse.KVS_FIELD_NUMBER, pairs)));
    }

    @Test
    void messageAboveTheLimitOfGrpcIsRefusedBeforeItsFirstByte() {
        KeyValuePair megabyte = KeyValuePair.newBuilder()
                .setValue(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        LargeMessage huge = LargeMessage.of(
                RangeResponse.getDefaultInstance(),
                RangeResponse.KVS_FIELD_NUMBER,
                Collections.nCopies(2048, megabyte));
        assertThatThrownBy(() -> encode(new GrpcEncoder(huge, this::take)))
                .hasMessageContaining("gRPC allows at most 2 GiB");
        assertThat(pieces).isEmpty();
    }
}
