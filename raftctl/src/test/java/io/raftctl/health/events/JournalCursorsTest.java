package io.raftctl.health.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.protocol.wire.EventsPage;
import org.junit.jupiter.api.Test;

class JournalCursorsTest {
    private final JournalCursors cursors = new JournalCursors();

    private static EventsPage journal(long... timesMs) {
        EventsPage.Builder page = EventsPage.newBuilder().setNode("n1").setLastSeq(timesMs.length);
        for (int i = 0; i < timesMs.length; i++) {
            page.addEventsBuilder().setNode("n1").setSeq(i + 1).setTimeMs(timesMs[i]);
        }
        return page.build();
    }

    @Test
    void anotherClusterIsReadFromItsStartWithoutRepeatingEvents() {
        cursors.take(journal(10, 20));
        cursors.rewind();
        assertThat(cursors.request(0).getEventsRead().getAfterList()).isEmpty();
        assertThat(cursors.take(journal(10, 20, 30, 25)))
                .extracting(NodeEvent::timeMs)
                .containsExactly(30L, 25L);
    }
}
