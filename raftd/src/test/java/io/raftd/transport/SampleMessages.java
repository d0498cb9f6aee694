package io.raftd.transport;

import io.raftd.names.MemberState;
import io.raftd.node.LostFiles;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.port.DiskCapacity;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Sample ids, log entries and node statuses for the transport tests. */
final class SampleMessages {
    static final UUID CLUSTER = new UUID(1, 2);
    static final ReplicaId N1 = new ReplicaId("n1", new UUID(10, 11));
    static final ReplicaId N2 = new ReplicaId("n2", new UUID(20, 21));

    /** A placeholder. No test connects to this address. */
    private static final String ADDRESS = "127.0.0.1:7001";

    private SampleMessages() {}

    /** Returns valid consecutive entries of one term, starting at index {@code first}. */
    static List<Entry> entries(long first, long term, int count, int payload) {
        List<Entry> entries = new ArrayList<>();
        int previous = 77;
        for (int i = 0; i < count; i++) {
            Entry e = entry(first + i, term, previous, new byte[payload]);
            entries.add(e);
            previous = e.crc();
        }
        return entries;
    }

    static Entry entry(long index, long term, int previousCrc, byte[] payload) {
        ByteBuffer b = ByteBuffer.allocate(Entry.HEADER + payload.length)
                .putInt(0, Entry.HEADER + payload.length)
                .putInt(8, previousCrc)
                .put(12, (byte) 1)
                .put(13, EntryType.COMMAND.code())
                .putLong(16, index)
                .putLong(24, term)
                .put(Entry.HEADER, payload);
        CRC32C crc = new CRC32C();
        crc.update(b.array(), 0, 4);
        crc.update(b.array(), 8, b.capacity() - 8);
        return Entry.view(b.putInt(4, (int) crc.getValue()).array(), 0);
    }

    static Entry genesis() {
        return Entry.genesis(
                CLUSTER, Configuration.of(List.of(new Member(N1, "127.0.0.1:7001"))), 5);
    }

    static NodeStatus status(ReplicaId self, @Nullable UUID cluster) {
        return status(self, ADDRESS, cluster, 1, List.of(), 1);
    }

    /**
     * Returns a status with commit index 1. Pass a {@code configurationIndex} of 1 for a committed
     * configuration, or a higher index for an uncommitted configuration.
     */
    static NodeStatus status(
            ReplicaId self,
            String address,
            @Nullable UUID cluster,
            long configurationIndex,
            List<ReplicaId> removed,
            int featureLevel) {
        List<Member> voters =
                List.of(new Member(N1, "127.0.0.1:7001"), new Member(N2, "127.0.0.1:7002"));
        Configuration configuration = new Configuration(
                        new Configuration.Group(voters, List.of()), null, removed, null)
                .atLevel(featureLevel);
        return status(self, address, cluster, configurationIndex, configuration, N1);
    }

    /** Returns the status of a member with the given committed configuration. */
    static NodeStatus status(ReplicaId self, UUID cluster, Configuration configuration) {
        return status(self, ADDRESS, cluster, 1, configuration, N1);
    }

    static NodeStatus status(
            ReplicaId self,
            String address,
            @Nullable UUID cluster,
            long configurationIndex,
            Configuration configuration,
            @Nullable ReplicaId leader) {
        return new NodeStatus(
                self,
                address,
                cluster == null ? MemberState.FORMING : MemberState.MEMBER,
                cluster,
                new NodeStatus.Leadership(null, 3, null, cluster == null ? null : leader, 50),
                new LogPosition(1, configurationIndex, 0, 1, 1, 1),
                new NodeStatus.Membership(
                        configurationIndex,
                        cluster == null ? null : configuration,
                        List.of(),
                        Map.of()),
                NodeStatus.Snapshots.NONE,
                new NodeStatus.MachineStatus(
                        0,
                        0,
                        0,
                        0,
                        0,
                        1234,
                        new NodeStatus.StateSize(
                                0,
                                0,
                                0,
                                false,
                                "",
                                DiskCapacity.UNLIMITED,
                                DiskCapacity.UNLIMITED)),
                new NodeStatus.Alarms(
                        false, false, 0, 0, new DiskCapacity(9, 8), LostFiles.NONE, null),
                NodeStatus.PendingWork.NONE,
                NodeStatus.Lifecycle.MANUAL);
    }
}
