package io.raftctl.upgrade;

import static io.raftctl.e2e.ProcessCluster.BOUND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.fixture.LiveNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Hands a history that is long enough for files and an index from one release to the other. */
@Tag("upgrade")
@Timeout(600)
class HistoryUpgradeIT {
    private static final int KEYS = 20;
    private static final String PADDING = "x".repeat(64 << 10);

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    private final List<Long> revisions = new ArrayList<>();

    @Test
    void eachReleaseReadsWhatTheOtherWrote() {
        Release earlier = Release.LAST;
        daemons.bootstrap(1, node -> node.use(earlier.checkout()));
        daemons.awaitHealthy();
        write(1100);
        for (Release next : List.of(Release.CURRENT, earlier, Release.CURRENT)) {
            restartWith(next);
            assertWholeHistory();
            write(150);
        }
        restartWith(Release.CURRENT);
        assertWholeHistory();
    }

    private static String key(int write) {
        return "key/" + write % KEYS;
    }

    private static Bytes value(int write) {
        return Bytes.of(write + PADDING);
    }

    private void write(int count) {
        try (RaftdClient client = RaftdClient.connect(daemons.reach(BOUND))) {
            for (int i = 0; i < count; i++) {
                int write = revisions.size();
                revisions.add(client.put(Bytes.of(key(write)), value(write)));
            }
        }
    }

    /** The snapshot keeps the node from rebuilding the history out of its log. */
    private void restartWith(Release next) {
        LiveNode node = daemons.get("n1");
        daemons.look("snapshot", "take", node.id());
        node.stop();
        assertThat(node.data().resolve("history"))
                .as("a mark with an index")
                .isDirectoryContaining(file ->
                        file.toString().endsWith(".mark") && file.toFile().length() > 0);
        node.use(next.checkout());
        node.start();
        daemons.awaitLeader();
        assertThat(node.stderr()).doesNotContain("cannot read the index");
    }

    private void assertWholeHistory() {
        try (RaftdClient client = RaftdClient.connect(daemons.reach(BOUND))) {
            for (int first = 0; first < KEYS; first++) {
                var changes =
                        client.history(Keys.of(key(first)), revisions.get(0)).iterator();
                for (int write = first; write < revisions.size(); write += KEYS) {
                    KeyItem item = changes.next().item();
                    assertThat(item.modRevision()).isEqualTo(revisions.get(write));
                    assertThat(item.value()).isEqualTo(value(write));
                    assertThat(client.get(key(write), item.modRevision())).contains(item);
                }
                assertThat(changes).isExhausted();
            }
        }
    }
}
