package io.raftctl.health.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.client.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link JournalTail} returns each new journal event once. The fake nodes send their
 * journals in pages of two events.
 */
class JournalTailTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeJournals journals = new FakeJournals(cluster);
    private final ClusterClient client = cluster.cli().globals().clients().create();
    private final JournalTail tail = new JournalTail(client, Duration.ofSeconds(30));
    private final List<String> addresses = List.of(
            cluster.node(1).address(),
            cluster.node(2).address(),
            cluster.node(3).address());

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private List<String> next() {
        return next(addresses);
    }

    private List<String> next(List<String> of) {
        return tail.next(of).stream().map(each -> each.node() + each.seq()).toList();
    }

    @Test
    void returnsEachEventOnceInOrder() {
        journals.election();
        assertThat(next())
                .containsExactly(
                        "n11", "n12", "n21", "n22", "n23", "n31", "n24", "n25", "n32", "n26");
        assertThat(next()).isEmpty();
        journals.event("n3", 7000, 2, "snapshot_taken", "index=9");
        assertThat(next()).containsExactly("n33");
    }

    @Test
    void startsNearEndOfLongJournalAndLimitsPagesPerCall() {
        for (int i = 0; i < 2100; i++) {
            journals.event("n1", i, 1, "snapshot_taken", "index=" + i);
        }
        List<Long> seqs = new ArrayList<>();
        List<NodeEvent> found = tail.next(addresses);
        assertThat(found).hasSize(8);
        while (!found.isEmpty()) {
            found.forEach(each -> seqs.add(each.seq()));
            found = tail.next(addresses);
        }
        assertThat(seqs)
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(101, 2100).boxed().toList());
    }

    @Test
    void skipsAbsentNodeAndCatchesUpLater() {
        journals.election();
        List<String> others = addresses.subList(0, 2);
        assertThat(next(others)).doesNotContain("n31");
        assertThat(next()).containsExactly("n31", "n32");
        cluster.node(3).close();
        journals.event("n1", 7000, 2, "snapshot_taken", "index=9");
        JournalTail shortTimeout = new JournalTail(client, Duration.ofMillis(200));
        assertThat(shortTimeout.next(addresses)).extracting(NodeEvent::node).contains("n1", "n2");
        assertThat(next(others)).containsExactly("n13");
    }

    @Test
    void eventsSurviveSerialization() {
        journals.election();
        List<NodeEvent> found = tail.next(addresses);
        assertThat(found)
                .extracting(each -> EventDecoder.read(EventDecoder.bytes(each)))
                .isEqualTo(found);
        assertThat(EventDecoder.read(new byte[] {1, 2, 3})).isNull();
    }
}
