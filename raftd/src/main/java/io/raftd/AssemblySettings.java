package io.raftd;

import io.raftd.assembly.NodeSetup;
import io.raftd.assembly.StoredData;
import io.raftd.capacity.MemoryPlan;
import io.raftd.config.DaemonConfig;
import io.raftd.config.MemoryWarnings;
import io.raftd.files.FileSystemRisk;
import io.raftd.host.OpenFiles;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.node.NodeOptions;
import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.Endpoint;
import io.raftd.raft.Settings;
import io.raftd.server.RequestLimits;
import io.raftd.server.housekeeping.SelfReport;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.archive.Retention;
import io.raftd.text.Advice;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the settings of a node's parts from the daemon's configuration and its heap. */
final class AssemblySettings {
    private static final Logger log = LoggerFactory.getLogger(AssemblySettings.class);

    /** The variable that the playground, the training run and tests set at a node's first start. */
    private static final String NEW_NODE = "RAFTD_NEW_NODE";

    private AssemblySettings() {}

    static StoredData.Options storage(DaemonConfig config, Executor flush) {
        MemoryPlan memory = MemoryPlan.ofThisProcess();
        return new StoredData.Options(
                config.id(),
                config.seeds().autopilot(),
                new DataDirectory.Options(
                        config.limits().segmentSize(),
                        new Retention(config.keepLog().time(), config.keepLog().maxBytes())),
                StoreHeap.of(memory),
                new StoredData.HistoryOptions(
                        new HistoryPolicy(config.limits().history().toMillis()),
                        memory.historyBuffer(),
                        DiskPlan.HISTORY_FILE_BYTES,
                        flush,
                        log::warn),
                UUID::randomUUID);
    }

    static NodeSetup setup(DaemonConfig config, boolean member, String version, SelfReport self) {
        String fileSystem = FileSystemRisk.typeOf(config.data());
        Advice risk = FileSystemRisk.of(config.id(), fileSystem);
        if (risk != null) {
            log.warn("{}", risk);
        }
        return new NodeSetup(
                options(config, member),
                config.leaderPriority(),
                version,
                new RequestLimits(config.limits().maxRequest(), config.limits().maxTxnOps()),
                OpenFiles.shared().clients(),
                config.timing().slowWrite(),
                config.housekeeping(),
                self,
                MemoryWarnings.of(config),
                fileSystem);
    }

    private static Endpoint address(DaemonConfig config, boolean member) {
        Advice mismatch = member ? null : config.bootstrapMismatch();
        if (mismatch != null) {
            log.warn("{}", mismatch);
        }
        return config.address(member);
    }

    private static NodeOptions options(DaemonConfig config, boolean member) {
        MemoryPlan memory = MemoryPlan.ofThisProcess();
        Settings settings = Settings.of(
                config.timing().electionTimeout().toNanos(),
                config.timing().heartbeat().toNanos(),
                MemoryPlan.WINDOW,
                memory.logCache());
        return new NodeOptions(
                address(config, member).toString(),
                config.ownAddress(member).toString(),
                config.seeds().bootstrap(),
                settings,
                memory.pendingWrites(),
                config.limits().snapshots(),
                new PeerCapabilities(
                        PeerCapabilities.THIS_RELEASE.featureLevel(),
                        config.limits().state().maxBytes()),
                config.limits().state(),
                config.seeds().autopilot(),
                config.seeds().join().stream().map(Endpoint::toString).toList(),
                System.getenv(NEW_NODE) != null);
    }
}
