package io.raftd.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Checks the limit on the fields of a protobuf request. */
class RequestFieldsTest {
    private static TxnRequest nested(int puts, int bytes) {
        RequestOp put =
                RequestOp.newBuilder().setRequestPut(EchoServer.message(bytes)).build();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .getRequestTxnBuilder()
                .addAllSuccess(Collections.nCopies(puts, put));
        return txn.build();
    }

    @Test
    void largeTransactionPassesUnlessItHasTooManyFields() throws Exception {
        TxnRequest large = nested(4096, 300);
        assertThat(RequestFields.parse(large.toByteArray(), large)).isEqualTo(large);
        assertThatThrownBy(() -> RequestFields.parse(nested(40_000, 0).toByteArray(), large))
                .hasMessageContaining("request is too large");
    }
}
