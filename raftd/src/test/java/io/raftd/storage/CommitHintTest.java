package io.raftd.storage;

import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.log.CommitHint;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the commit hint, a file from which a restarted node learns its last known commit index. A
 * stale or corrupt hint must be harmless. With a valid hint, the node must notice if its log has
 * lost committed entries.
 */
class CommitHintTest {
    private final TestDirectory d = new TestDirectory();

    private long committed(CrashableFiles files) {
        Opened opened = open(files);
        assertThat(opened.notes()).isEmpty();
        return opened.recovered().log().committed();
    }

    private Entry at(long index) {
        return d.log.get((int) index - 1);
    }

    @Test
    void hintIsWrittenWhenIdle() {
        d.append(9, 10);
        d.storage().committed(at(7));
        assertThat(committed(d.files.killed())).isEqualTo(1);
        d.idle();
        assertThat(committed(d.files.killed())).isEqualTo(7);
    }

    @Test
    void hintIsWrittenOnClose() {
        d.append(9, 10);
        d.storage().committed(at(8));
        d.storage().close();
        assertThat(committed(d.files.killed())).isEqualTo(8);
    }

    @Test
    void lagIsBoundedUnderLoad() {
        int some = (int) CommitHint.EVERY + 100;
        d.append(some, 10);
        for (long index = 2; index <= some; index++) {
            d.storage().committed(at(index));
        }
        assertThat(committed(d.files.killed()))
                .isBetween((long) some - CommitHint.EVERY, (long) some);
    }

    @Test
    void olderEntryDoesNotLowerHint() {
        d.append(9, 10);
        d.storage().committed(at(7));
        d.storage().committed(at(5));
        d.idle();
        assertThat(committed(d.files.killed())).isEqualTo(7);
    }

    @Test
    void losingHintInPowerLossIsHarmless() {
        d.append(9, 10);
        d.storage().committed(at(7));
        d.idle();
        assertThat(committed(d.files.powerLost())).isEqualTo(1);
    }

    @Test
    void ignoresInvalidHint() {
        d.append(9, 10);
        d.storage().committed(at(7));
        d.idle();
        byte[] valid = d.files.bytes(CommitHint.FILE);
        assertThat(valid).hasSize(CommitHint.BYTES);
        for (int i = 0; i < valid.length; i++) {
            byte[] bytes = valid.clone();
            bytes[i] ^= 1;
            d.files.put(CommitHint.FILE, bytes);
            assertThat(committed(d.files.killed())).isEqualTo(1);
            d.files.put(CommitHint.FILE, Arrays.copyOf(valid, i));
            assertThat(committed(d.files.killed())).isEqualTo(1);
        }
        d.files.put(CommitHint.FILE, new byte[CommitHint.BYTES]);
        assertThat(committed(d.files.killed())).isEqualTo(1);
        d.files.put(CommitHint.FILE, Arrays.copyOf(valid, 4096));
        assertThat(committed(d.files.killed())).isEqualTo(7);
        d.files.remove(CommitHint.FILE);
        assertThat(committed(d.files.killed())).isEqualTo(1);
    }

    /**
     * The hint and the log can disagree if the log comes from a backup and holds an entry that was
     * later replaced.
     */
    @Case("S15")
    @Test
    void hintForDifferentEntryCommitsNothing() {
        d.append(9, 10);
        d.storage().committed(at(7));
        d.idle();
        byte[] hint = d.files.bytes(CommitHint.FILE);
        List<Entry> others = entries(at(4), 2, 5, 10);
        d.storage().persist(write(new HardState(2, N1), others));
        d.files.put(CommitHint.FILE, hint);
        lacks("(7,1)", open(d.files.killed()));
    }

    @Case("S15")
    @Test
    void hintPastEndOfLogCommitsNothing() {
        d.append(9, 10);
        d.storage().committed(entries(at(10), 1, 1, 10).get(0));
        d.idle();
        lacks("(11,1)", open(d.files.killed()));
    }

    private static void lacks(String entry, Opened opened) {
        assertThat(opened.recovered().log().committed()).isEqualTo(1);
        assertThat(opened.recovered().rebuilding()).isTrue();
        assertThat(opened.notes())
                .singleElement()
                .asString()
                .contains("is missing the committed entry " + entry);
    }

    @Test
    void skipsHintOnFullDisk() {
        d.append(9, 10);
        d.files.space().limit(d.files.used());
        d.storage().committed(at(7));
        d.idle();
        assertThat(committed(d.files.killed())).isEqualTo(1);
        d.files.space().limit(Long.MAX_VALUE);
        d.storage().committed(at(8));
        d.idle();
        assertThat(committed(d.files.killed())).isEqualTo(8);
    }
}
