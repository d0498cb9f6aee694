package io.raftd.storage;

import static io.raftd.storage.TestDirectory.FIRST;
import static io.raftd.storage.TestDirectory.all;
import static io.raftd.storage.TestDirectory.open;
import static io.raftd.storage.TestDirectory.refused;
import static io.raftd.storage.TestRecords.N1;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageFailure.Kind;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.log.CommitHint;
import io.raftd.storage.offline.LogRebuild;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a data directory in which a file was replaced by an intact but older copy. If the other
 * files reveal that acknowledged data is missing, the node must not vote. The main evidence is the
 * commit hint, a file that names the last entry known to be committed.
 */
class OlderCopyTest {
    private final TestDirectory d = new TestDirectory();

    /**
     * Returns an outdated copy of the log segment. The copy ends at index 5, while the real log
     * goes on and is committed up to index 9.
     */
    private byte[] copy() {
        d.append(4, 100).idle();
        byte[] copy = d.files.bytes(FIRST).clone();
        d.append(6, 100);
        d.storage().committed(d.log.get(8));
        d.idle();
        return copy;
    }

    @Case("S45")
    @Test
    void aLogThatLacksACommittedEntryIsRebuiltFromTheOthers() {
        byte[] older = copy();
        CrashableFiles image = d.files.killed();
        image.put(FIRST, older);

        Opened opened = open(image);

        assertThat(all(opened)).isEqualTo(d.log.subList(0, 5));
        assertThat(opened.recovered().rebuilding()).isTrue();
        assertThat(opened.recovered().hardState()).isEqualTo(new HardState(1, N1));
        assertThat(opened.notes())
                .singleElement()
                .asString()
                .startsWith("log: the log ends at index 5 and is missing the committed entry (9,1)")
                .contains("does not vote until it has caught up");
    }

    /**
     * After the restart, the commit hint is soon overwritten with a lower index and no longer
     * reveals the loss. The node therefore records in its identity file that it is still rebuilding
     * its log.
     */
    @Case("S45")
    @Test
    void staysRebuildingUntilCaughtUp() {
        byte[] older = copy();
        CrashableFiles image = d.files.killed();
        image.put(FIRST, older);
        DataDirectory storage = open(image).storage();
        storage.committed(d.log.get(3));
        storage.idle();

        CrashableFiles later = image.powerLost();
        Opened again = open(later);
        assertThat(again.recovered().rebuilding()).isTrue();
        List<Entry> missing = d.log.subList(5, d.log.size());
        again.storage().persist(List.of(new Write(1, null, null, missing, false)));

        Opened whole = open(later.powerLost());
        assertThat(whole.recovered().rebuilding()).isFalse();
        assertThat(all(whole)).isEqualTo(d.log);
    }

    @Case("S43")
    @Test
    void rejectsHardStateOlderThanCommittedEntry() {
        d.append(4, 100).idle();
        byte[] older = d.files.bytes(HardStateFile.NAME).clone();
        byte[] olderLog = d.files.bytes(FIRST).clone();
        List<Entry> next = TestRecords.entries(TestRecords.last(d.log), 2, 1, 100);
        d.storage().persist(TestRecords.write(new HardState(2, N1), next));
        d.storage().committed(next.get(0));
        d.idle();
        CrashableFiles image = d.files.killed();
        image.put(HardStateFile.NAME, older);
        image.put(FIRST, olderLog);

        StorageFailure failure = refused(image);

        assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
        assertThat(failure)
                .hasMessageStartingWith("hardstate: offset 0: term 1 is older than term 2")
                .hasMessageContaining("raftctl member replace");
    }

    /**
     * Rebuilding the log requires a leader, and a rebuilding node does not vote. A cluster's only
     * voter can therefore never rebuild its log.
     */
    @Case("S45")
    @Test
    void soleVoterRefusesToStartUntilHintIsDeleted() {
        CrashableFiles files = new CrashableFiles();
        Opened initial = open(files);
        ReplicaId self = initial.recovered().self();
        Entry genesis = Entry.genesis(
                TestRecords.CLUSTER,
                Configuration.of(List.of(new Member(self, "127.0.0.1:7001"))),
                0);
        initial.storage().form(TestRecords.CLUSTER, genesis);
        byte[] older = files.bytes(FIRST).clone();
        List<Entry> log = new ArrayList<>(TestRecords.entries(genesis, 1, 3, 100));
        initial.storage().persist(TestRecords.write(new HardState(1, self), log));
        initial.storage().committed(log.get(2));
        initial.storage().idle();
        CrashableFiles image = files.killed();
        image.put(FIRST, older);

        StorageFailure failure = refused(image);

        assertThat(failure.kind()).isEqualTo(Kind.CORRUPT);
        assertThat(failure)
                .hasMessageContaining("is missing the committed entry (4,1)")
                .hasMessageContaining("restore the newest copy of the log")
                .hasMessageContaining("next: if the cluster has more voters")
                .hasMessageContaining("delete the file named commit");
        assertThat(LogRebuild.find(image).verdict()).isEqualTo(LogRebuild.Verdict.REFUSED);
        assertThat(LogRebuild.find(image, (cluster, node) -> true).verdict())
                .isEqualTo(LogRebuild.Verdict.READY);
        image.remove(CommitHint.FILE);
        assertThat(open(image).recovered().rebuilding()).isFalse();
    }

    /** An operator deletes every file except the hint, and the node joins another cluster. */
    @Test
    void theHintOfAnEarlierClusterIsForgotten() {
        d.append(9, 100);
        d.storage().committed(d.log.get(8));
        d.idle();
        CrashableFiles files = new CrashableFiles();
        files.put(CommitHint.FILE, d.files.bytes(CommitHint.FILE));

        TestDirectory another = new TestDirectory(files);

        Opened opened = open(another.files.killed());
        assertThat(opened.recovered().rebuilding()).isFalse();
        assertThat(opened.notes()).isEmpty();
    }
}
