package io.raftd.server.events;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.names.EventType;
import io.raftd.node.port.EventExchange.Offer;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.raft.model.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how the members come to have copies of each other's events. */
class SharedEventsTest {
    private final Member n1 = new Member(1);
    private final Member n2 = new Member(2);
    private final Member n3 = new Member(3);

    private static final class Member {
        final ReplicaId id;
        final List<JournalEvent> copies = new ArrayList<>();
        SharedEvents shared;

        Member(int number) {
            id = new ReplicaId("n" + number, new UUID(0, number));
            shared = new SharedEvents(id, copies::addAll);
            shared.open();
        }

        void writes(EventType type, long seq, long timeMs) {
            shared.written(EventFields.of(type, 1, Map.of("message", "x".repeat(100)))
                    .setNode(id.node())
                    .setSeq(seq)
                    .setTimeMs(timeMs)
                    .build());
        }

        Offer offerTo(Member other) {
            return requireNonNull(shared.offerTo(other.id));
        }

        void meets(Member other) {
            shared.received(other.id, other.offerTo(this));
            other.shared.received(id, offerTo(other));
        }

        List<String> copied() {
            return copies.stream()
                    .map(copy -> copy.getNode() + " " + copy.getSeq())
                    .toList();
        }
    }

    @Test
    void membersPassOnCopiesAndStoreEachOnce() {
        n1.writes(EventType.STOPPING, 1, 10);
        n1.writes(EventType.ACCESS, 2, 11);
        n1.meets(n2);
        n2.meets(n3);
        n1.meets(n3);
        n2.meets(n1);
        assertThat(n1.copied()).isEmpty();
        assertThat(n2.copied()).containsExactly("n1 1");
        assertThat(n3.copied()).containsExactly("n1 1");
    }

    @Test
    void peerThatAnnouncesNothingGetsNoEvents() {
        n1.writes(EventType.STOPPING, 1, 10);
        assertThat(n1.offerTo(n2).events()).isEmpty();
    }

    @Test
    void eventsAreCopiedAfterTheirNumbersOrTheirClockWentBack() {
        n1.writes(EventType.VOTE, 7, 1000);
        n1.meets(n2);
        n1.writes(EventType.STARTED, 5, 2000);
        n1.writes(EventType.CLOCK_JUMPED, 8, 500);
        n1.meets(n2);
        assertThat(n2.copied()).containsExactly("n1 7", "n1 5", "n1 8");
    }

    @Test
    void lostBatchIsRepeatedAfterAWaitAndAtOnceBeforeAStop() {
        n1.meets(n2);
        n1.writes(EventType.VOTE, 1, 10);
        List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            sizes.add(n1.offerTo(n2).events().size());
        }
        assertThat(sizes).containsExactly(1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1);
        n1.writes(EventType.STOPPING, 2, 11);
        n1.shared.close();
        assertThat(n1.offerTo(n2).events()).hasSize(2);
    }

    @Test
    void newMemberGetsTheNewestEventsInSmallBatchesAndThenNothing() {
        for (int seq = 1; seq <= 5000; seq++) {
            n1.writes(EventType.VOTE, seq, seq);
        }
        n1.meets(n2);
        assertThat(n2.copies).hasSizeBetween(100, 120);
        for (int i = 0; i < 20; i++) {
            n1.meets(n2);
        }
        assertThat(n2.copied())
                .hasSizeBetween(1600, 1900)
                .doesNotHaveDuplicates()
                .endsWith("n1 5000");
        assertThat(n1.offerTo(n2).events()).isEmpty();
    }

    @Test
    void restartedMemberAsksOnlyForWhatItsJournalLacks() {
        n1.writes(EventType.VOTE, 1, 10);
        n1.meets(n2);
        n2.shared = new SharedEvents(n2.id, n2.copies::addAll);
        assertThat(n2.shared.offerTo(n1.id)).isNull();
        n2.shared.recalled(EventFields.copies(1, n2.copies).build());
        n2.shared.open();
        n1.writes(EventType.VOTE, 2, 11);
        n1.meets(n2);
        n2.meets(n3);
        assertThat(n2.copied()).containsExactly("n1 1", "n1 2");
        assertThat(n3.copied()).containsExactly("n1 1", "n1 2");
    }

    @Test
    void refusesMalformedEvents() {
        for (byte[] event : List.of(new byte[] {-1}, new byte[0])) {
            assertThatIllegalArgumentException()
                    .isThrownBy(
                            () -> n1.shared.received(n2.id, new Offer(Map.of(), List.of(event))));
        }
    }
}
