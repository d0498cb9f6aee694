package io.raftd;

import io.raftd.capacity.MemoryPlan;
import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.MemoryWarnings;
import io.raftd.config.Setting;
import io.raftd.config.TlsConfig;
import io.raftd.files.FileProblem;
import io.raftd.files.FileSystemRisk;
import io.raftd.host.DataPathProblem;
import io.raftd.host.PortProbe;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.history.HistorySpace;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.raft.model.Entry;
import io.raftd.security.LocalClient;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.Identity;
import io.raftd.storage.archive.SnapshotFallback;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;
import io.raftd.storage.offline.OfflineReplica;
import io.raftd.storage.offline.StartPreview;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.TerminalText;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Implements {@code raftd check}, which tests whether a node could start with its configuration. It
 * checks the data directory, heap, port, clock and disk, and prints each result. The first problem
 * determines the exit code.
 */
final class StartupCheck {
    private static final int PROBE_BYTES = 4096;

    /**
     * If the system clock shows a time before this one, the clock has presumably never been set.
     */
    private static final Instant EARLIEST_PLAUSIBLE_TIME = Instant.parse("2024-01-01T00:00:00Z");

    private final DaemonConfig config;
    private final PrintStream out;
    private final PrintStream err;
    private ExitCode exitCode = ExitCode.STOPPED;

    StartupCheck(DaemonConfig config, PrintStream out, PrintStream err) {
        this.config = config;
        this.out = out;
        this.err = err;
    }

    ExitCode run() {
        good("configuration of " + config.id());
        if (config.tls() != null) {
            TlsStatus tls = config.tls().certificate().status();
            good("certificate '" + tls.getName() + "', valid until "
                    + Instant.ofEpochMilli(tls.getValidUntilMs()));
            config.tls()
                    .warnings()
                    .forEach(warning ->
                            err.println("raftd: warning: " + TerminalText.escape(warning)));
            localClient(config.tls());
        }
        for (Status.Warning memory : MemoryWarnings.of(config)) {
            Advice advice = Advice.of(memory.getProblem(), memory.getNext());
            err.println("raftd: warning: " + advice.text());
        }
        directory();
        port();
        clock();
        disk();
        return exitCode;
    }

    private void good(String what) {
        out.println("ok: " + TerminalText.escape(what));
    }

    private void bad(ExitCode code, String problem, String... next) {
        bad(new ExitException(code, problem, next));
    }

    private void bad(ExitCode code, Advice advice) {
        bad(new ExitException(code, advice));
    }

    private void bad(ExitException error) {
        err.println(error.text());
        exitCode = exitCode == ExitCode.STOPPED ? error.code() : exitCode;
    }

    private void localClient(TlsConfig tls) {
        LocalClient client = tls.localClient();
        Advice problem = client.problem(
                tls.certificate(), tls.policy(), config.address(true).host());
        if (problem != null && client.isConfigured()) {
            bad(ExitCode.USAGE, problem);
        } else if (problem != null) {
            err.println("raftd: warning: " + problem.text());
        } else if (client.directory() != null) {
            good("raftctl on this machine will use the certificate in " + client.directory());
        }
    }

    private void directory() {
        Path data = config.data();
        if (!Files.exists(data)) {
            withoutCluster("data directory " + data + " will be created");
            return;
        }
        try {
            Advice foreign = DataPathProblem.foreign(config);
            if (foreign != null) {
                bad(ExitCode.USAGE, foreign);
                return;
            }
        } catch (IOException e) {
            bad(ExitCode.USAGE, DataPathProblem.unusable(data, e));
            return;
        }
        try (DiskFiles files = DiskFiles.openToRead(data)) {
            DirectoryLayout.checkFinished(files.list(""));
            if (DataDirectory.isEmpty(files)) {
                withoutCluster("data directory " + data + " is empty");
            } else {
                SnapshotFallback fallback = StartPreview.fallback(files);
                if (fallback != null) {
                    good(data + ": " + fallback);
                }
                inspect(fallback == null ? files : StartPreview.of(files));
            }
        } catch (StorageFailure e) {
            if (e.kind() == StorageFailure.Kind.IN_USE) {
                good("data directory " + data + " is in use by a running node");
            } else {
                bad(ExitException.of(e, data));
            }
        } catch (IOException e) {
            bad(ExitCode.USAGE, DataPathProblem.unusable(data, e));
        }
    }

    private void withoutCluster(String what) {
        Advice mismatch = config.bootstrapMismatch();
        if (mismatch != null) {
            err.println("raftd: warning: " + mismatch.text());
        }
        Advice obstacle = config.obstacleToJoining();
        if (obstacle == null) {
            good(what);
        } else {
            bad(ExitCode.USAGE, obstacle);
        }
    }

    private void inspect(DataFiles files) throws IOException {
        Identity identity = DirectoryInspection.of(files, new DefectReporter()).identity();
        if (identity != null && !identity.node().equals(config.id())) {
            String owner = identity.node();
            bad(
                    ExitCode.FOREIGN,
                    config.data() + " belongs to node " + owner + ", not " + config.id(),
                    "pass --id " + owner + ", or set --data to another directory");
        } else if (identity != null && identity.removed()) {
            bad(ExitException.removed(config));
        } else if (identity != null && identity.cluster() == null) {
            withoutCluster("data directory " + config.data() + " does not belong to a cluster yet");
        } else if (exitCode == ExitCode.STOPPED) {
            Identity.Parent parent = identity == null ? null : identity.parent();
            String lineage = parent == null ? "" : ", created from the state " + parent;
            good("data directory " + config.data() + lineage);
            heap(files);
        }
    }

    /** Rebuilds the state as a start would, unless its files are far smaller than the heap. */
    private void heap(DataFiles files) throws IOException {
        MemoryPlan memory = MemoryPlan.ofThisProcess();
        long stored = 0;
        for (String folder : List.of(DirectoryLayout.LOG, DirectoryLayout.SNAPSHOTS)) {
            for (String name : files.list(folder)) {
                stored += files.size(folder + "/" + name);
            }
        }
        OfflineReplica replica = stored < memory.ceiling() / 8 ? null : OfflineReplica.read(files);
        try {
            if (replica != null && replica.end() != null) {
                replica.replay(files, new KeyValueStore(HistorySpace.none(), StoreHeap.of(memory)));
            }
        } catch (StateTooLarge e) {
            bad(ExitCode.OUT_OF_MEMORY, e.advice());
        }
    }

    private void port() {
        InetSocketAddress address = config.bindAddress();
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            good("address " + config.listen() + " is free");
            metricsPort();
        } catch (IOException notBound) {
            String node = PortProbe.node(address);
            if (config.isNamed(node)) {
                good("address " + config.listen() + " is in use by this node, which is running");
            } else {
                bad(
                        ExitCode.ADDRESS_IN_USE,
                        PortProbe.explain(Setting.LISTEN, config.listen(), notBound, node));
            }
        }
    }

    private void metricsPort() {
        Endpoint metrics = config.addresses().metrics();
        if (metrics == null) {
            return;
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(metrics.host(), metrics.port()));
            good("address " + metrics + " is free");
        } catch (IOException notBound) {
            bad(
                    ExitCode.ADDRESS_IN_USE,
                    PortProbe.explain(Setting.METRICS_LISTEN, metrics, notBound, null));
        }
    }

    private void clock() {
        Instant now = Instant.now();
        if (now.isBefore(EARLIEST_PLAUSIBLE_TIME)) {
            bad(ExitCode.FAILED, "the system clock is wrong: " + now, "set the clock");
        } else {
            good("clock " + now);
        }
    }

    /**
     * Checks the file system of the data directory, or of its nearest existing ancestor, and writes
     * and fsyncs a small file there.
     */
    private void disk() {
        Path directory = config.data();
        while (!Files.exists(directory) && directory.getParent() != null) {
            directory = directory.getParent();
        }
        Advice risk = FileSystemRisk.of(config.id(), FileSystemRisk.typeOf(directory));
        if (risk != null) {
            err.println("raftd: warning: " + risk.text());
        }
        try {
            Path probe = Files.createTempFile(directory, ".raftd-check", null);
            try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.WRITE)) {
                long start = System.nanoTime();
                channel.write(ByteBuffer.allocate(PROBE_BYTES));
                channel.force(true);
                long us = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start);
                good("disk of " + directory + ": a write and its fsync took "
                        + Phrases.latency(us));
            } finally {
                Files.delete(probe);
            }
        } catch (AccessDeniedException e) {
            bad(ExitCode.USAGE, DataPathProblem.unusable(config.data(), e));
        } catch (IOException e) {
            bad(
                    ExitCode.DISK_FAILED,
                    "cannot write and fsync a test file in " + directory + ": "
                            + FileProblem.reason(e),
                    "check the disk, or change --data");
        }
    }

    /** Reports the defects found in the data directory. */
    private final class DefectReporter implements LogVisitor {
        @Override
        public void segment(SegmentHeader header, long bytes) {}

        @Override
        public void record(Entry entry, long position) {}

        @Override
        public void mark(FsyncMark mark, long position) {}

        @Override
        public void end(long position) {}

        @Override
        public void defect(Defect defect) {
            switch (defect.kind()) {
                case DAMAGE, FOREIGN -> bad(ExitException.of(defect.failure(), config.data()));
                case TORN, LEFTOVER ->
                    good(config.data() + ": " + defect + "; the next start will repair it");
            }
        }
    }
}
