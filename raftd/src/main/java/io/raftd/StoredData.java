package io.raftd;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.history.HistorySpace;
import io.raftd.memory.MemoryPlan;
import io.raftd.node.port.StorageFailure;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.Retention;
import io.raftd.storage.archive.SnapshotFallback;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.storage.offline.StartPreview;
import io.raftd.text.Advice;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a node's data directory as the node starts. */
final class StoredData {
    private final DaemonConfig config;
    private final DataFiles files;
    private final Executor flush;
    private final DataDirectory.Options options;

    /** {@code flush} is the thread that fsyncs the history's files. */
    StoredData(DaemonConfig config, DataFiles files, Executor flush) {
        this.config = config;
        this.files = files;
        this.flush = flush;
        options = new DataDirectory.Options(
                config.limits().segmentSize(),
                new Retention(config.keepLog().time(), config.keepLog().maxBytes()));
    }

    /**
     * A node whose newest snapshot is damaged starts from an older one if it can. With the
     * autopilot, a node with other damage to its log starts too, and waits for a rebuild.
     */
    Daemon.Start open(List<String> settings) {
        try {
            return open(
                    settings,
                    (history, empty) -> DataDirectory.open(
                            files, config.id(), options, UUID::randomUUID, history, empty));
        } catch (StorageFailure failure) {
            SnapshotFallback fallback = fallback(failure);
            if (fallback != null) {
                fallback.apply(new FailStopFiles(files));
                return open(settings).after(fallback.toString());
            }
            if (!config.seeds().autopilot()) {
                throw failure;
            }
            return open(
                    settings,
                    (history, empty) ->
                            LogRebuild.await(files, failure, options, UUID::randomUUID, history));
        }
    }

    private @Nullable SnapshotFallback fallback(StorageFailure failure) {
        if (failure.kind() != StorageFailure.Kind.CORRUPT) {
            return null;
        }
        try {
            return StartPreview.fallback(files);
        } catch (IOException | StorageFailure e) {
            failure.addSuppressed(e);
            return null;
        }
    }

    private Daemon.Start open(
            List<String> settings, BiFunction<HistoryDirectory, KeyValueStore, Opened> opener) {
        Logger log = LoggerFactory.getLogger(StoredData.class);
        MemoryPlan memory = MemoryPlan.ofThisProcess();
        HistoryDirectory history =
                new HistoryDirectory(files).warning(log::warn).flushingOn(flush);
        KeyValueStore empty = new KeyValueStore(
                        new HistorySpace(history, memory.historyBuffer(), log::warn),
                        StoreHeap.of(memory))
                .keeping(new HistoryPolicy(config.limits().history().toMillis()));
        Opened opened = opener.apply(history, empty);
        Advice missingSeeds = opened.recovered().isMember() ? null : config.missingSeeds();
        if (missingSeeds != null) {
            opened.storage().close();
            throw ExitException.usage(missingSeeds);
        }
        return new Daemon.Start(
                opened, opened.restore(empty), files.forAnotherThread(), settings, "");
    }
}
