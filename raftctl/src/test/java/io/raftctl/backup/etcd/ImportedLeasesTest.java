package io.raftctl.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which requests keep the leases of an import alive. */
class ImportedLeasesTest {
    private static final List<Long> IDS = LongStream.rangeClosed(1, 200).boxed().toList();
    private static final long DAY_MS = 86_400_000;

    private final FakeCluster cluster = new FakeCluster();
    private final ClusterClient client = new ClusterClient(ClientOptions.of(cluster.endpoints()));
    private final ImportedLeases leases = new ImportedLeases(client);

    @AfterEach
    void close() {
        leases.close();
        client.close();
        cluster.close();
    }

    @Test
    void renewsOnlyTheLeasesThatAreDueUntilTheEnd() {
        Set<Long> granted = ConcurrentHashMap.newKeySet();
        Set<Long> renewed = ConcurrentHashMap.newKeySet();
        cluster.on(OpCase.LEASE, (node, request, body) -> {
            if (request.getLease().hasGrant()) {
                granted.add(request.getLease().getGrant().getId());
            }
            renewed.addAll(request.getLease().getRenew().getIdsList());
            return Answer.of(Response.newBuilder());
        });

        leases.keep(IDS, id -> id == 7 ? 2000 : DAY_MS);
        leases.renewDue();

        assertThat(granted).hasSameElementsAs(IDS);
        assertThat(renewed).containsExactly(7L);
        leases.renewAll();
        assertThat(renewed).hasSameElementsAs(IDS);
    }

    @Test
    void failsIfOneGrantDoes() {
        cluster.on(
                OpCase.LEASE,
                (node, request, body) -> request.getLease().getGrant().getId() == 199
                        ? Answer.failed(ErrorCode.STATE_FULL, "the store is full")
                        : Answer.of(Response.newBuilder()));

        assertThatThrownBy(() -> leases.keep(IDS, id -> DAY_MS)).hasMessage("the store is full");
    }
}
