package io.raftctl.storage.files;

import io.raftd.kv.KeyValueStore;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.raft.model.Write;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.file.DiskFiles;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Creates data directories for the voters n1, n2 and n3 of a test cluster. Each directory holds a
 * prefix of the same log.
 */
public final class SampleCluster {
    public static final String ID = SampleLog.CLUSTER.toString();

    private final SampleLog log = new SampleLog(
                    Configuration.of(List.of(member("n1", 1), member("n2", 2), member("n3", 3))))
            .fill(40, 30);

    private static Member member(String node, long number) {
        return new Member(new ReplicaId(node, disk(node)), "127.0.0.1:700" + number);
    }

    /** Returns the disk id of a node. */
    public static UUID disk(String node) {
        return new UUID(4, Long.parseLong(node.substring(1)));
    }

    /**
     * Creates a node's directory with the first {@code count} log entries. {@code count} must not
     * exceed 40.
     */
    public Path stopped(Path directory, String node, int count) throws IOException {
        try (DataDirectory storage = open(directory, node).storage()) {
            List<Entry> entries = log.entries();
            storage.form(SampleLog.CLUSTER, entries.get(0));
            storage.persist(
                    List.of(new Write(1, new HardState(1, null), null, entries.subList(1, count))));
        }
        return directory;
    }

    /** Writes a snapshot at {@code index}, which must be in the node's log. */
    public void snapshot(Path directory, String node, int index) throws IOException {
        try (DataDirectory storage = open(directory, node).storage()) {
            Entry last = log.entries().get(index - 1);
            storage.snapshots()
                    .write(
                            new SnapshotPoint(
                                    last.index(),
                                    last.term(),
                                    last.crc(),
                                    last.clusterTimeMs(),
                                    last.wallTimeMs(),
                                    1,
                                    configuration()),
                            state(index).view());
        }
    }

    /** Returns the state after the first {@code count} entries. */
    public KeyValueStore state(int count) {
        KeyValueStore store = new KeyValueStore();
        log.entries().subList(0, count).forEach(store::apply);
        return store;
    }

    private static Configuration configuration() {
        return Configuration.of(List.of(member("n1", 1), member("n2", 2), member("n3", 3)));
    }

    /** Opens a node's data directory in the same way as the daemon. */
    public static Opened open(Path directory, String node) throws IOException {
        Iterator<UUID> ids = Stream.concat(Stream.of(disk(node)), Stream.generate(UUID::randomUUID))
                .iterator();
        return DataDirectories.open(
                DiskFiles.open(directory, nanos -> {}),
                node,
                DataDirectory.Options.DEFAULT,
                ids::next);
    }
}
