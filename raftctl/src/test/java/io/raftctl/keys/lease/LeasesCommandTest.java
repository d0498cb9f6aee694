package io.raftctl.keys.lease;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fake node answers with one lease and at most two of its keys at a time. */
class LeasesCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final NavigableMap<Long, LeaseList.Entry> leases = new ConcurrentSkipListMap<>();

    @BeforeEach
    void start() {
        grant(0xa1, "web/");
        grant(0xb2, "db/", "db/1", "db/2", "db/3");
        grant(0xc3, "");
        cluster.on(OpCase.LEASE, (node, request, body) -> answer(request.getLease()));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void grant(long id, String owner, String... keys) {
        LeaseList.Entry.Builder lease = LeaseList.Entry.newBuilder()
                .setId(id)
                .setTtlMs(60_000)
                .setRemainingMs(12_000)
                .setOwner(copyFromUtf8(owner));
        List.of(keys).forEach(key -> lease.addKeys(copyFromUtf8(key)));
        leases.put(id, lease.build());
    }

    private Answer answer(LeaseOp op) {
        if (op.hasRevoke()) {
            return leases.remove(op.getRevoke().getId()) == null
                    ? Answer.failed(ErrorCode.NOT_FOUND, "no lease")
                    : Answer.of(Response.newBuilder());
        }
        LeaseOp.Read read = op.getRead();
        Long id = read.getId() == 0
                ? leases.higherKey(read.getAfterId())
                : leases.floorKey(read.getId());
        LeaseList.Builder page = LeaseList.newBuilder();
        if (id != null && (read.getId() == 0 || id == read.getId())) {
            LeaseList.Entry lease = leases.getOrDefault(id, LeaseList.Entry.getDefaultInstance());
            List<ByteString> keys = lease.getKeysList();
            keys = keys.subList(keys.indexOf(read.getAfterKey()) + 1, keys.size());
            page.addLeases(lease.toBuilder()
                            .clearKeys()
                            .addAllKeys(keys.stream().limit(2).toList()))
                    .setMore(keys.size() > 2 || read.getId() == 0 && id < leases.lastKey());
        }
        return Answer.of(Response.newBuilder().setLeases(page));
    }

    @Test
    void listsAllLeasesAcrossPages() {
        assertThat(cluster.cli().run("leases").out().replaceAll(" +", " ")).isEqualTo("""
                    ID TTL LEFT OWNER KEYS FIRST-KEY
                    a1 60s 12s web/ 0 -
                    b2 60s 12s db/ 3 db/1
                    c3 60s 12s - 0 -
                    """);
        assertThat(cluster.cli().run("leases", "B2").out()).endsWith("KEY\ndb/1\ndb/2\ndb/3\n");
        assertThat(cluster.cli().run("leases", "b3").exit()).isEqualTo(7);
        assertThat(cluster.cli().run("leases", "revoke", "xyz").exit()).isEqualTo(2);
    }

    @Test
    void revokesOnlyWhatIsChosenAndConfirmed() {
        assertThat(cluster.cli().run("leases", "revoke", "--yes").exit()).isEqualTo(2);
        assertThat(cluster.cli().run("leases", "revoke", "--empty").exit()).isEqualTo(2);
        assertThat(cluster.cli().run("leases", "revoke", "--empty", "--dry-run").out())
                .isEqualTo("Would revoke 2 leases with 0 keys\n");
        assertThat(leases).hasSize(3);
        cluster.cli().run("leases", "revoke", "--empty", "--owner", "web/", "--yes");
        assertThat(leases).containsOnlyKeys(0xb2L, 0xc3L);
        assertThat(cluster.cli().run("leases", "revoke", "b2", "--yes").out())
                .isEqualTo("Revoked 1 lease with 3 keys\n");
        assertThat(leases).containsOnlyKeys(0xc3L);
    }

    @Test
    void revokesNothingWhileTwoClustersAnswer() {
        cluster.secede(cluster.node(3));
        // The client waits only briefly for n3, which a busy machine may delay.
        await().untilAsserted(() -> {
            grant(0xb2, "db/");
            assertThat(cluster.cli().run("leases", "revoke", "b2", "--yes").err())
                    .contains("two clusters");
            assertThat(leases).hasSize(3);
        });
    }
}
