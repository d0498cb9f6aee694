package io.raftd.storage;

import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.last;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.SnapshotStore;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.sim.files.CrashableFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the format number of a data directory. Data of a higher feature level is unreadable for
 * older versions of raftd. Before such data is stored, the format number must be raised durably.
 */
class FeatureLevelTest {
    private static final Configuration FIRST = ConfigurationCodec.decode(GENESIS.payload());
    private static final Configuration SECOND = FIRST.atLevel(2);

    private final TestDirectory d = new TestDirectory().append(10, 100);

    /**
     * One copy of the directory per disk operation, as a power loss at that point would leave it.
     */
    private final List<CrashableFiles> images = new ArrayList<>();

    /**
     * Watches the files whose names start with {@code prefix}. The returned list gains one element
     * whenever such a file changes. That element is the format number that was durable at the time.
     */
    private List<Integer> formatsAt(String prefix) {
        List<Integer> formats = new ArrayList<>();
        d.files.faults().watch((operation, file) -> {
            CrashableFiles left = d.files.powerLost();
            images.add(left);
            if (file.startsWith(prefix)) {
                formats.add(format(left));
            }
        });
        return formats;
    }

    private static int format(CrashableFiles files) {
        return requireNonNull(Identity.read(files)).format();
    }

    private Entry next(Configuration configuration) {
        byte[] payload = ConfigurationCodec.encode(configuration);
        return TestRecords.entry(last(d.log), 1, EntryType.CONFIGURATION, payload);
    }

    @Case("S33/level")
    @Test
    void formatIsRaisedBeforeEntryIsWritten() {
        List<Integer> formats = formatsAt("log/");
        d.storage().persist(TestRecords.write(List.of(next(SECOND))));
        assertThat(formats).isNotEmpty().containsOnly(2);
        assertThat(images)
                .allSatisfy(
                        left -> assertThat(open(left).recovered().cluster()).isEqualTo(CLUSTER));
    }

    @Case("S33/level")
    @Test
    void formatIsRaisedBeforeSnapshotIsInstalled() throws IOException {
        Entry entry = last(d.log);
        SnapshotPoint point =
                new SnapshotPoint(entry.index() + 5, 1, 7, 0, 0, entry.index() + 4, SECOND);
        PeerSnapshot taken = PeerSnapshot.of(CLUSTER, point, BlobMachine.after(entry));
        SnapshotStore snapshots = d.storage().snapshots();
        snapshots.stage(taken.snapshot(), 0, taken.bytes());
        List<Integer> formats = formatsAt("snapshots");
        assertThat(snapshots.install(taken.snapshot(), new BlobMachine(new byte[0]), false))
                .isTrue();
        assertThat(formats).isNotEmpty().containsOnly(2);
        assertThat(images)
                .allSatisfy(
                        left -> assertThat(open(left).recovered().cluster()).isEqualTo(CLUSTER));
    }

    @Test
    void formatIsUnchangedAtSameFeatureLevel() {
        d.storage().persist(TestRecords.write(List.of(next(FIRST))));
        assertThat(format(d.files)).isEqualTo(1);
    }

    @Test
    void formatIsKeptWhenReplicaIsRemoved() {
        d.storage().persist(TestRecords.write(List.of(next(SECOND))));
        d.storage().retire();
        assertThat(format(d.files.powerLost())).isEqualTo(2);
    }
}
