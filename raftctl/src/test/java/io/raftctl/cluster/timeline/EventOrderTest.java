package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the events of several nodes are ordered: first by term, then causes before effects,
 * then by time. Other tests cover the reordering of events as they arrive, and the one-line summary
 * of each event.
 */
class EventOrderTest {
    private static List<String> labels(List<NodeEvent> events) {
        return events.stream().map(e -> e.node() + " " + e.type()).toList();
    }

    private static JournalFixture election(long skew) {
        return new JournalFixture()
                .skew("n2", skew)
                .silence("n1", 1, "n3", 1000)
                .event("n1", "prevote_requested", 2, "candidate", "n1")
                .event("n2", "prevote", 2, "candidate", "n1", "voter", "n2", "granted", true)
                .event("n1", "prevote", 2, "candidate", "n1", "voter", "n2", "granted", true)
                .campaigns("n1", 2, false)
                .vote("n2", "n1", 2, null)
                .wins("n1", 2, 4, "n1", "n2")
                .follows("n1", "n1", 2)
                .follows("n2", "n1", 2);
    }

    /** The voter's clock is first an hour slow, then an hour fast. */
    @Test
    void causesPrecedeEffectsDespiteClockSkew() {
        List<String> expected = labels(election(0).all());
        for (long skew : new long[] {-3_600_000, 3_600_000}) {
            List<NodeEvent> events = new ArrayList<>(election(skew).all());
            for (int seed = 0; seed < 20; seed++) {
                Collections.shuffle(events, new Random(seed));
                List<String> ordered = labels(EventOrder.ordered(events));
                assertThat(ordered.subList(0, 8)).isEqualTo(expected.subList(0, 8));
                assertThat(ordered).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    @Test
    void ordersByTermBeforeTime() {
        JournalFixture journals = new JournalFixture()
                .skew("n2", -500_000)
                .event("n1", "snapshot_taken", 3)
                .event("n2", "snapshot_taken", 4)
                .event("n1", "snapshot_taken", 2);
        assertThat(EventOrder.ordered(journals.all()))
                .extracting(NodeEvent::term)
                .containsExactly(2L, 3L, 4L);
    }

    /** Term 0 is that of a node with an empty disk. */
    @ParameterizedTest
    @CsvSource({"started, 0", "started, 1", "paused, 1", "stepped_down, 1", "election_timeout, 1"})
    void eventsOfANodeThatHasMissedAnElectionAreNotSortedBeforeIt(String type, long term) {
        JournalFixture journals = election(0)
                .pause(9000)
                .event("n1", "snapshot_taken", 2)
                .event("n3", type, term)
                .event("n3", "storage_fault", term);
        assertThat(EventOrder.ordered(journals.all())).isEqualTo(journals.all());
        journals.follows("n3", "n1", 2).learns("n3", "n3", 1, 900_000);
        assertThat(EventOrder.ordered(journals.all())).isEqualTo(journals.all());
    }

    @Test
    void preVotesThatLedToNothingAreNotSortedLast() {
        JournalFixture journals = election(0)
                .silence("n2", 2, "n1", 1000)
                .event("n2", "prevote_requested", 3, "candidate", "n2")
                .event("n1", "snapshot_taken", 2);
        assertThat(EventOrder.ordered(journals.all())).isEqualTo(journals.all());
    }

    @Test
    void fastClockMovesNoEventPastTheTermThatItsNodeJoinedNext() {
        JournalFixture journals = new JournalFixture()
                .skew("n3", 3_600_000)
                .wins("n1", 1, 4, "n1", "n2")
                .event("n3", "started", 0)
                .follows("n3", "n1", 1)
                .wins("n2", 2, 4, "n1", "n2");
        assertThat(EventOrder.ordered(journals.all())).isEqualTo(journals.all());
    }

    @Test
    void ordersIndependentEventsByTime() {
        JournalFixture journals = new JournalFixture()
                .event("n2", "started", 1)
                .event("n1", "started", 1)
                .event("n3", "started", 1);
        assertThat(labels(EventOrder.ordered(journals.all())))
                .containsExactly("n2 started", "n1 started", "n3 started");
    }

    /**
     * When events are missing, a vote can appear to answer a later request. The vote then comes
     * both before and after that request, which is a cycle.
     */
    @Test
    void breaksCausalCycles() {
        List<NodeEvent> all = new JournalFixture()
                .event("n1", "vote", 2, "candidate", "n1", "voter", "n2")
                .event("n1", "vote_requested", 2, "candidate", "n1")
                .event("n2", "vote", 2, "candidate", "n1", "voter", "n2")
                .all();
        assertThat(EventOrder.ordered(all)).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void reorderBufferDelaysEventsByOnePoll() {
        List<NodeEvent> all = election(0).all();
        ReorderBuffer buffer = new ReorderBuffer();
        // The nodes are polled at different moments, so event 3 arrives before its cause, event 2.
        assertThat(buffer.next(all.subList(0, 2))).isEmpty();
        assertThat(buffer.next(List.of(all.get(3)))).isEqualTo(all.subList(0, 2));
        assertThat(buffer.next(List.of(all.get(2)))).isEqualTo(all.subList(2, 4));
        assertThat(buffer.next(all.subList(4, 6))).isEmpty();
        assertThat(buffer.next(List.of())).isEqualTo(all.subList(4, 6));
        assertThat(buffer.next(List.of())).isEmpty();
    }

    @Test
    void everyEventTypeHasSummary() {
        JournalFixture journals = new JournalFixture();
        EventType.words().forEach(type -> journals.event("n1", type, 1));
        EventType.words().forEach(type -> journals.event("n1", type, 1, "file", "a", "from", 3));
        assertThat(journals.all())
                .allSatisfy(e -> assertThat(EventText.of(e) + EventText.sentence(e))
                        .isNotBlank()
                        .doesNotContain("null"));
        assertThat(EventText.of(
                        new JournalFixture().silence("n1", 1, "n2", 1400).all().get(0)))
                .isEqualTo("n2 silent for 1.4 s");
        assertThat(EventText.of(new JournalFixture()
                        .event("n1", "snapshot_sent", 1, "to", "n2")
                        .all()
                        .get(0)))
                .isEqualTo("to n2, up to index -");
        JournalFixture changed = new JournalFixture()
                .event("n1", "config_changed", 1, "voters", List.of("n1", "n2"), "leaseMs", null)
                .event("n1", "config_changed", 1, "voters", List.of("n1", "n2"), "leaseMs", 1500L);
        assertThat(changed.all().stream().map(EventText::of))
                .containsExactly("voters n1 n2", "voters n1 n2; read lease 1.5 s");
    }
}
