package io.raftd.capacity.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.accounts.Accounts;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.security.Callers;
import io.raftd.security.Credentials;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what a node counts of its clients, and that the table is bounded. */
class ClientTableTest {
    private static final Request PUT =
            Request.newBuilder().setPut(Put.getDefaultInstance()).build();

    private final ClientTable table = new ClientTable();

    private static Caller at(int host) {
        return at(host, false);
    }

    private static Caller at(int host, boolean forwards) {
        return new Callers()
                .identify(
                        new Credentials("host" + host, false, null, null, forwards, false, null),
                        Accounts.NONE,
                        false);
    }

    private static void answer(ClientMeter meter, ErrorCode code) {
        meter.answersTo(PUT).count(Response.newBuilder().setCode(code.number()));
    }

    @Test
    void redirectsAndForwardedWritesDoNotCount() {
        Stream.of(ErrorCode.NOT_LEADER, ErrorCode.OK, ErrorCode.BUSY)
                .forEach(code -> answer(table.of(at(1)), code));
        answer(table.of(at(1, true)), ErrorCode.OK);
        assertThat(table.report().get(0))
                .extracting(Activity.Usage::getWrites, Activity.Usage::getRefused)
                .containsExactly(1L, 1L);
    }

    @Test
    void reportsReceivedBytesAndConnectionsThatHaveEnded() {
        ClientMeter meter = table.of(at(1));
        Stream.of(1, -1, 1).forEach(meter::addConnections);
        meter.received(500);
        Activity.Usage usage = table.report().get(0);
        assertThat(usage.getConnections()).isOne();
        assertThat(usage.getOpenedConnections()).isEqualTo(2);
        assertThat(usage.getReceivedBytes()).isEqualTo(500);
    }

    @Test
    void fullTableDropsIdleClientsThenSharesOneMeterAndKeepsItsTotals() {
        int clients = 3 * ClientTable.CAPACITY;
        for (int i = 0; i < clients; i++) {
            ClientMeter meter = table.of(at(i));
            meter.addConnections(i % 2);
            answer(meter, ErrorCode.OK);
        }
        assertThat(table.report())
                .hasSize(ClientTable.CAPACITY + 1)
                .allMatch(client -> client.getConnections() > 0);
        assertThat(table.totals().requests()).isEqualTo(clients);
    }
}
