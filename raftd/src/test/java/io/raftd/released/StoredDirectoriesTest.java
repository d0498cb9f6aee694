package io.raftd.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftd.keys.KeyRange;
import io.raftd.kv.Contents;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.command.Item;
import io.raftd.kv.history.HistorySpace;
import io.raftd.node.port.Archive;
import io.raftd.node.port.JournalPage;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.journal.JournalReader;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the current code reads data directories written by an earlier release, and finds the
 * same contents as that release. There are five directories: three from voters, one from a learner,
 * and one from a node whose cluster was restored from a snapshot.
 */
@ParameterizedClass
@MethodSource("io.raftd.released.StoredNode#samples")
class StoredDirectoriesTest {
    private static final int PAGE = 1 << 20;

    @TempDir
    Path directory;

    private final String sample;

    StoredDirectoriesTest(String sample) {
        this.sample = sample;
    }

    @BeforeEach
    void unpack() throws IOException {
        StoredNode.unpack(sample, directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
    void offlineReadMatchesRelease(String id) throws IOException {
        StoredNode node = StoredNode.in(directory, id);
        try (DiskFiles files = DiskFiles.openToRead(node.data())) {
            OfflineReplica stored = OfflineReplica.read(files);
            assertThat(stored.damage()).isEmpty();
            assertThat(facts(stored, events(files))).containsAllEntriesOf(node.facts());
            StateMachine replayed = stored.replay(files, new KeyValueStore());
            assertThat(keys(replayed)).isEqualTo(node.keys());
            assertLeases(node, replayed);
            // A replay does not read the history's files.
            if (!Files.exists(node.data().resolve("history"))) {
                assertHistory(node, replayed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
    void startupRecoversAllData(String id) throws IOException {
        StoredNode node = StoredNode.in(directory, id);
        DiskFiles files = DiskFiles.open(node.data(), took -> {});
        HistoryDirectory history = new HistoryDirectory(files);
        KeyValueStore empty = new KeyValueStore(
                new HistorySpace(history, PAGE, Assertions::fail), StoreHeap.UNLIMITED);
        Opened opened = DataDirectory.open(
                files, id, DataDirectory.Options.DEFAULT, UUID::randomUUID, history, empty);
        try (DataDirectory storage = opened.storage()) {
            StateMachine machine = opened.restore(empty);
            RecoveredState recovered = opened.recovered();
            SnapshotPoint snapshot = requireNonNull(recovered.snapshot()).point();
            long last = recovered.log().lastIndex();
            for (long next = snapshot.index() + 1; next <= last; ) {
                for (Entry entry : storage.read(next, PAGE)) {
                    machine.apply(entry);
                    next = entry.index() + 1;
                }
            }
            assertThat(keys(machine)).isEqualTo(node.keys());
            assertHistory(node, machine);
            assertLeases(node, machine);
            assertThat(last).hasToString(node.facts().getProperty("lastIndex"));
            assertThat(recovered.hardState().term()).hasToString(node.facts().getProperty("term"));
            assertThat(recovered.rebuilding()).isFalse();
        }
    }

    /**
     * The file {@code n5.past} has an index that the log has dropped, and the keys at that index.
     */
    @Test
    void archiveReachesThePast() throws IOException {
        StoredNode node = StoredNode.in(directory, "n5");
        assumeTrue(Files.exists(directory.resolve("n5.past")), "the sample has no archive");
        List<String> past = Files.readAllLines(directory.resolve("n5.past"));
        long index = Long.parseLong(past.get(0));
        try (DiskFiles files = DiskFiles.openToRead(node.data())) {
            OfflineReplica stored = OfflineReplica.read(files);
            assertThat(stored.firstIndex()).isGreaterThan(index);
            Archive archive = new ArchiveDirectory(files);
            long base = archive.retained(stored.committedIndex()).bases().get(0).index();
            var snapshot = new ByteArrayInputStream(archive.snapshot(base, 0, PAGE));
            StateMachine machine = new SnapshotReader(snapshot).load(new KeyValueStore());
            archive.entries(base + 1, index, PAGE).forEach(machine::apply);
            assertThat(keys(machine)).isEqualTo(past.subList(1, past.size()));
        }
    }

    private static void assertHistory(StoredNode node, StateMachine machine) throws IOException {
        if (node.level() == 1) {
            return;
        }
        var store = ((KeyValueStore) machine).reader();
        assertThat(Contents.changes(
                        store, KeyRange.of("greeting".getBytes(UTF_8)), store.oldestRevision()))
                .map(change -> change.revision() + " "
                        + (change.item() == null
                                ? null
                                : new String(change.item().value(), UTF_8)))
                .isEqualTo(node.history());
    }

    /** The leases 10 and 11 are in the snapshot, and 20 and 21 in the log after it. */
    private static void assertLeases(StoredNode node, StateMachine machine) {
        if (node.level() == 1) {
            return;
        }
        var store = ((KeyValueStore) machine).reader();
        for (long lease : List.of(10L, 20L)) {
            assertThat(store.leases().keyAfter(lease, new byte[0]))
                    .asString(UTF_8)
                    .isEqualTo("leased/" + lease);
            assertThat(store.leases().owner(lease + 1))
                    .asString(UTF_8)
                    .isEqualTo(node.level() < 3 ? "" : "web/");
        }
    }

    /** Describes the replica, using the same property names as the file of expected values. */
    private static Properties facts(OfflineReplica stored, int events) {
        HardState hardState = requireNonNull(stored.hardState());
        SnapshotPoint end = requireNonNull(stored.end());
        Configuration configuration = end.configuration();
        List<Member> voters = configuration.current().voters();
        List<Member> learners = configuration.current().learners();
        Properties facts = new Properties();
        facts.setProperty("clusterId", String.valueOf(stored.identity().cluster()));
        facts.setProperty("node", stored.identity().node());
        facts.setProperty("diskId", stored.identity().disk().toString());
        facts.setProperty("address", address(configuration, stored.identity().disk()));
        facts.setProperty("term", Long.toString(hardState.term()));
        facts.setProperty("votedFor", String.valueOf(hardState.vote()));
        facts.setProperty("firstIndex", Long.toString(stored.firstIndex()));
        facts.setProperty("lastIndex", Long.toString(end.index()));
        facts.setProperty("lastTerm", Long.toString(end.term()));
        facts.setProperty(
                "snapshotIndex", Long.toString(requireNonNull(stored.snapshot()).index()));
        facts.setProperty("configIndex", Long.toString(end.configurationIndex()));
        facts.setProperty("level", Integer.toString(configuration.featureLevel()));
        facts.setProperty("joint", Boolean.toString(configuration.isJoint()));
        facts.setProperty("voters", members(voters));
        facts.setProperty("learners", members(learners));
        facts.setProperty(
                "removed",
                configuration.removed().stream()
                        .map(replica -> replica.node() + "/" + replica.disk())
                        .collect(Collectors.joining(",")));
        ReadLease lease = configuration.lease();
        facts.setProperty("leaseMs", String.valueOf(lease == null ? null : lease.durationMs()));
        facts.setProperty("events", Integer.toString(events));
        return facts;
    }

    private static String address(Configuration configuration, UUID disk) {
        return configuration.members().stream()
                .filter(member -> member.replica().disk().equals(disk))
                .map(Member::address)
                .collect(Collectors.joining());
    }

    private static String members(List<Member> members) {
        return members.stream()
                .map(member -> "%s/%s@%s"
                        .formatted(
                                member.replica().node(), member.replica().disk(), member.address()))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Asserts that the journal is intact and returns its number of events. */
    private static int events(DiskFiles files) throws IOException {
        JournalPage page = new JournalReader(files).page(0, PAGE);
        assertThat(page.flaws()).isEmpty();
        assertThat(page.more()).isFalse();
        return page.items().size();
    }

    private static List<String> keys(StateMachine machine) {
        return Contents.of(((KeyValueStore) machine).reader()).items().stream()
                .map(StoredDirectoriesTest::line)
                .toList();
    }

    private static String line(Item item) {
        Base64.Encoder text = Base64.getEncoder();
        return String.join(
                "\t",
                text.encodeToString(item.key()),
                text.encodeToString(item.value()),
                Long.toString(item.createRevision()),
                Long.toString(item.modRevision()),
                Long.toString(item.version()));
    }
}
