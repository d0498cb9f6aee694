package io.raftd.node;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Storage;
import io.raftd.node.port.StorageFailure;
import io.raftd.node.port.StorageRepair;
import io.raftd.node.port.StorageSpace;
import io.raftd.node.port.Transport;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.LogTail;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A fake disk and network for tests of a node. Jobs for the disk thread and the background thread
 * are queued until the test calls {@link #runJobs}. Their results are held back until the test
 * calls {@link #deliverResults}.
 */
final class ManualPorts {
    static final int SEGMENT_BYTES = 1000;

    /** The names of the storage methods that were called, in order. */
    final List<String> storageCalls = new ArrayList<>();

    final ArrayDeque<Runnable> disk = new ArrayDeque<>();
    final ArrayDeque<Runnable> background = new ArrayDeque<>();
    private final ArrayDeque<Runnable> effects = new ArrayDeque<>();

    /** The first index of each segment but the oldest. */
    final TreeSet<Long> segmentStarts = new TreeSet<>();

    /** Whether the storage reports a full disk. */
    boolean full;

    DiskPlan plan = DiskPlan.UNMEASURED;

    Ports ports(SnapshotStore snapshots, StateMachine machine) {
        RecordingStorage storage = new RecordingStorage();
        return new Ports(
                storage,
                storage,
                storage,
                snapshots,
                new NoTransport(),
                machine,
                disk::add,
                background::add,
                background::add,
                background::add,
                input -> effects.add(((Input.Completed) input).effect()),
                UUID::randomUUID,
                event -> {});
    }

    /** Runs all queued jobs without delivering their results. */
    void runJobs() {
        while (!disk.isEmpty() || !background.isEmpty()) {
            (disk.isEmpty() ? background : disk).remove().run();
        }
    }

    /** Runs the callbacks of all finished jobs. */
    void deliverResults() {
        while (!effects.isEmpty()) {
            effects.remove().run();
        }
    }

    private final class RecordingStorage implements Storage, StorageRepair, StorageSpace {
        @Override
        public void form(UUID cluster, @Nullable Entry genesis) {
            storageCalls.add("form");
        }

        @Override
        public RecoveredState rebuild() {
            throw new AssertionError("the log is not damaged");
        }

        @Override
        public void persist(List<Write> writes) {
            storageCalls.add("persist");
        }

        @Override
        public void committed(Entry entry) {
            storageCalls.add("committed");
        }

        @Override
        public void compact(long firstIndex) {
            storageCalls.add("compact");
            segmentStarts.headSet(firstIndex, true).clear();
        }

        @Override
        public void retire() {
            storageCalls.add("retire");
        }

        @Override
        public List<Entry> read(long from, int maxBytes) {
            storageCalls.add("read");
            return List.of();
        }

        @Override
        public long verify(long from) {
            return from + 1;
        }

        @Override
        public void idle() {
            storageCalls.add("idle");
        }

        @Override
        public FileCheck checkFiles() {
            return FileCheck.INTACT;
        }

        @Override
        public long rewrite(LogTail tail, long neededFrom) {
            throw new AssertionError("no file is lost");
        }

        @Override
        public StorageFailure abandonLog(Configuration configuration, String loss) {
            throw new AssertionError("no file is lost");
        }

        @Override
        public void probe() {
            storageCalls.add("probe");
        }

        @Override
        public boolean isFull() {
            return full;
        }

        @Override
        public boolean reserve(long pending, long more) {
            return true;
        }

        @Override
        public long indexBefore(long index, long bytes) {
            return 0;
        }

        @Override
        public long cutFor(long bytes) {
            return 0;
        }

        @Override
        public long indexAfterOldest(long bytes) {
            return segmentStarts.stream()
                    .skip(bytes / SEGMENT_BYTES)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        }

        @Override
        public DiskCapacity capacity() {
            return DiskCapacity.UNKNOWN;
        }

        @Override
        public DiskPlan plan(long snapshotBytes) {
            return plan;
        }
    }

    /** A transport that drops every message. */
    static final class NoTransport implements Transport {
        @Override
        public void connect(List<Member> peers) {}

        @Override
        public void send(Message message) {}

        @Override
        public void send(String address, BootstrapMessage message) {}

        @Override
        public List<Member> connections() {
            return List.of();
        }

        @Override
        public String moved(ReplicaId replica, String address) {
            return "no connections";
        }

        @Override
        public void flush() {}
    }
}
