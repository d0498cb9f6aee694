package io.raftd.capacity.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class RequestFieldsTest {
    private static int count(Request.Builder request) throws IOException {
        return RequestFields.count(request.build().toByteArray(), Request.getDescriptor());
    }

    @Test
    void countsNestedFields() throws IOException {
        Txn.Op put = Txn.Op.newBuilder()
                .setPut(Txn.Put.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build();
        Request.Builder request = Request.newBuilder();
        request.getTxnBuilder()
                .addThenBuilder()
                .getTxnBuilder()
                .addAllThen(Collections.nCopies(100, put));
        assertThat(count(request)).isEqualTo(3 + 3 * 100);
    }

    @Test
    void chargesPackedNumbersTheirParsedSize() throws IOException {
        LeaseOp.Builder renew = LeaseOp.newBuilder()
                .setRenew(LeaseOp.Renew.newBuilder().addAllIds(Collections.nCopies(8192, 1L)));
        assertThat(count(Request.newBuilder().setLease(renew)) * RequestFields.FIELD_BYTES)
                .isBetween(8192 * Long.BYTES, 8300 * Long.BYTES);
    }

    @Test
    void dropsUnknownFields() throws IOException {
        byte[] message = UnknownFieldSet.newBuilder()
                .addField(9999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build()
                .toByteArray();
        assertThat(RequestFields.parse(message, Request.parser()))
                .isEqualTo(Request.getDefaultInstance());
    }
}
