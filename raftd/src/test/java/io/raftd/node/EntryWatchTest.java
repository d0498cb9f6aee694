package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when a node counts as busy with an entry. */
class EntryWatchTest {
    private static final long SECOND = 1_000_000_000;

    private final EntryWatch watch = new EntryWatch(2 * SECOND);

    @Test
    void onlyOneEntryThatOutlastsThePatienceMakesANodeBusy() {
        assertThat(watch.busyMs(0, -9 * SECOND)).isZero();
        assertThat(watch.busyMs(7, -SECOND)).isZero();
        assertThat(watch.busyMs(7, SECOND)).isZero();
        assertThat(watch.busyMs(7, 2 * SECOND)).isEqualTo(3000);
        assertThat(watch.busyMs(8, 3 * SECOND)).isZero();
        assertThat(watch.busyMs(0, 6 * SECOND)).isZero();
        assertThat(watch.busyMs(0, 9 * SECOND)).isZero();
    }
}
