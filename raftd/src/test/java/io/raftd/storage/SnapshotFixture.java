package io.raftd.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.SnapshotStore;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import io.raftd.sim.files.Operation;
import java.io.IOException;
import java.util.List;

/** A data directory with ten entries, for the tests of its snapshots. */
abstract class SnapshotFixture {
    static final BlobMachine NOTHING = new BlobMachine(new byte[0]);

    final TestDirectory d = new TestDirectory().append(10, 100);
    final SnapshotStore snapshots = d.storage().snapshots();

    Entry entry(long index) {
        return d.log.get((int) index - 1);
    }

    Snapshot write(long index) throws IOException {
        return snapshots.write(PeerSnapshot.point(entry(index)), BlobMachine.after(entry(index)));
    }

    PeerSnapshot taken(long index) {
        return PeerSnapshot.after(entry(index));
    }

    void stageAll(PeerSnapshot taken) throws IOException {
        assertThat(snapshots.stage(taken.snapshot(), 0, taken.bytes()))
                .isEqualTo(taken.bytes().length);
    }

    List<String> names() {
        return d.files.list("snapshots");
    }

    /** Makes every future operation of this kind fail. A failed fsync drops the unsynced data. */
    void fail(Operation failing) {
        d.files.faults().watch((operation, file) -> {
            if (operation == failing) {
                if (operation == Operation.FSYNC) {
                    d.files.dropUnsynced(file);
                }
                throw new IOException("Input/output error");
            }
        });
    }

    void failNothing() {
        d.files.faults().watch((operation, file) -> {});
    }
}
