package io.raftctl.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.health.events.EventDecoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the copies in the members' journals complete the journals that were read. */
class JournalCopiesTest {
    private static NodeEvent event(long seq, long timeMs) {
        return new NodeEvent(timeMs, "n1", seq, "vote", 1, Map.of());
    }

    private static NodeEvent copies(int disk, List<NodeEvent> events) {
        List<NodeEvent.Copy> copies = events.stream()
                .map(e -> new NodeEvent.Copy(new UUID(0, disk), e))
                .toList();
        return new NodeEvent(0, "n3", 900 + disk, "events_copied", 1, Map.of(), copies);
    }

    private static Stream<Long> times(NodeEvent... events) {
        return JournalCopies.merged(List.of(events)).stream()
                .sorted(Comparator.comparingLong(NodeEvent::seq))
                .map(NodeEvent::timeMs);
    }

    @Test
    void copiesExtendAJournalAtBothEnds() {
        NodeEvent copies = copies(1, List.of(event(1, 10), event(2, 20), event(3, 30)));
        assertThat(times(event(2, 20), copies, copies)).containsExactly(10L, 20L, 30L);
    }

    @Test
    void eventsOfEarlierDisksComeFirst() {
        NodeEvent first = copies(2, List.of(event(1, 10), event(7, 20)));
        NodeEvent second = copies(1, List.of(event(1, 30), event(2, 40)));
        assertThat(times(second, first)).containsExactly(10L, 20L, 30L, 40L);
        assertThat(times(event(1, 50), second, first)).containsExactly(10L, 20L, 30L, 40L, 50L);
    }

    @Test
    void eventThatAPowerLossHasUndoneGivesWayToItsSuccessor() {
        assertThat(times(copies(1, List.of(event(1, 10), event(2, 20), event(2, 90)))))
                .containsExactly(10L, 90L);
    }

    @Test
    void recordingKeepsTheCopies() {
        NodeEvent copies = copies(1, List.of(event(1, 10)));
        assertThat(EventDecoder.read(EventDecoder.bytes(copies))).isEqualTo(copies);
    }

    @Test
    void copiesOfDeadNodesDoNotHideTheOutageOfTheLastOne() {
        JournalFixture journals =
                new JournalFixture().firstTerm().pause(9000).silence("n3", 1, "n1", 5000);
        List<NodeEvent> events = new ArrayList<>(journals.of("n3"));
        events.add(copies(1, journals.of("n1")));
        events.add(copies(2, journals.of("n2")));
        assertThat(ElectionHistory.read(events).outages()).hasSize(1);
    }

    @Test
    void emptyNodeThatWaitsToBeAddedIsNeitherDownNorCutOff() {
        JournalFixture journals = new JournalFixture().firstTerm().pause(9000);
        List<NodeEvent> events = new ArrayList<>(List.of(copies(2, journals.of("n2"))));
        journals.event("n1", "quorum_lost", 1, "silent", List.of("n2", "n3"))
                .event("n1", "stepped_down", 1, "reason", "quorum_lost");
        events.addAll(journals.of("n1"));
        for (long startMs : List.of(1_002_000L, 1_020_000L)) {
            List<NodeEvent> all = new ArrayList<>(events);
            all.add(new NodeEvent(startMs, "n2", 1, "started", 0, Map.of()));
            all.add(new NodeEvent(
                    1_030_000,
                    "n2",
                    2,
                    "config_changed",
                    1,
                    Map.of("voters", List.of("n1", "n2", "n3"))));
            assertThat(ElectionHistory.read(all).outages().getFirst().story())
                    .containsEntry("began", "n2 did not answer; n3 did not answer");
        }
    }
}
