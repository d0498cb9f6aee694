package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the leader's replication state for one peer: the send window, probing, and resting. The
 * leader reads the entries for a lagging peer from disk in batches. The pause between two such
 * reads is called a rest.
 */
class ProgressTest {
    private static final int WINDOW = 100;
    private final Progress p = new Progress(5, 0, 0);

    @Test
    void streamsUntilWindowIsFull() {
        assertThat(p.canStream(WINDOW)).isTrue();
        p.sent(5, 60, 0);
        assertThat(p.canStream(WINDOW)).isTrue();
        p.sent(6, 60, 0);
        assertThat(p.canStream(WINDOW)).isFalse();
        assertThat(p.next()).isEqualTo(7);
        assertThat(p.match()).isZero();
    }

    @Test
    void acknowledgementFreesWindow() {
        p.sent(5, 60, 0);
        p.sent(7, 60, 0);
        p.matched(4);
        assertThat(p.canStream(WINDOW)).isFalse();
        p.matched(6);
        assertThat(p.canStream(WINDOW)).isTrue();
        assertThat(p.match()).isEqualTo(6);
        assertThat(p.next()).isEqualTo(8);
        p.sent(8, 60, 0);
        assertThat(p.canStream(WINDOW)).isFalse();
        p.matched(8);
        assertThat(p.canStream(WINDOW)).isTrue();
    }

    @Test
    void ignoresOutdatedAcknowledgement() {
        p.matched(6);
        p.matched(3);
        assertThat(p.match()).isEqualTo(6);
        assertThat(p.next()).isEqualTo(7);
    }

    @Test
    void probingClearsWindowAndPausesStreaming() {
        p.sent(9, 200, 0);
        p.probe(2);
        assertThat(p.isProbing()).isTrue();
        assertThat(p.next()).isEqualTo(3);
        assertThat(p.canStream(WINDOW)).isFalse();
        p.matched(2);
        assertThat(p.isProbing()).isFalse();
        assertThat(p.canStream(WINDOW)).isTrue();
        assertThat(p.next()).isEqualTo(3);
    }

    @Case("S16")
    @Test
    void neverProbesBelowMatchIndex() {
        p.matched(4);
        p.probe(1);
        assertThat(p.next()).isEqualTo(5);
    }

    @Test
    void outdatedReplyEndsProbeAtMatchIndex() {
        p.matched(4);
        p.sent(9, 10, 0);
        p.probe(7);
        p.matched(3);
        assertThat(p.next()).isEqualTo(5);
        assertThat(p.isProbing()).isFalse();
    }

    /**
     * In every row, the match index is 4 and the next index is 9. A probe therefore has a
     * {@code prevIndex} of 8.
     */
    @ParameterizedTest
    @CsvSource({
        "false, 3, false",
        "false, 4, false",
        "false, 5, true",
        "false, 8, true",
        "false, 9, false",
        "true, 4, false",
        "true, 7, false",
        "true, 8, true",
        "true, 9, false",
    })
    void distinguishesFreshFromStaleRejections(boolean probing, long prevIndex, boolean fresh) {
        p.matched(4);
        p.sent(8, 10, 0);
        if (probing) {
            p.probe(8);
        }
        assertThat(p.isFreshRejection(prevIndex)).isEqualTo(fresh);
    }

    @Test
    void nothingIsStreamedWhileEntriesAreFetched() {
        p.fetch(0, 9);
        assertThat(p.canStream(WINDOW)).isFalse();
        p.fetched(4, 0, 9);
        assertThat(p.canStream(WINDOW)).isTrue();
    }

    @Test
    void restsBetweenFetchesWhileLogGrows() {
        p.fetch(100, 1000);
        p.fetched(400, 110, 1001);
        assertThat(p.isResting(199, 1099)).isTrue();
        assertThat(p.isResting(200, 1099)).isFalse();
    }

    /**
     * No matter how fast the log grows, a lagging peer must catch up. It is therefore sent four old
     * entries for each entry that the leader appends.
     */
    @Test
    void restEndsWhenLogGrowsByQuarterOfFetch() {
        p.fetch(100, 1000);
        p.fetched(400, 110, 1099);
        assertThat(p.isResting(110, 1099)).isTrue();
        assertThat(p.isResting(110, 1100)).isFalse();
        p.fetch(120, 1100);
        p.fetched(3, 130, 1101);
        assertThat(p.isResting(130, 1101)).isFalse();
    }

    @Test
    void doesNotRestWhileLogIsIdle() {
        p.fetch(100, 1000);
        p.fetched(400, 110, 1000);
        assertThat(p.isResting(110, 1000)).isFalse();
    }

    @Test
    void tracksLatestContactAndHighestRound() {
        p.heard(7, 3);
        p.heard(9, 2);
        assertThat(p.contact()).isEqualTo(9);
        assertThat(p.round()).isEqualTo(3);
    }
}
