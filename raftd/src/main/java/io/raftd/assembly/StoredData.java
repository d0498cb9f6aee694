package io.raftd.assembly;

import io.raftd.kv.KeyValueStore;
import io.raftd.kv.StoreHeap;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.history.HistorySpace;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StorageFailure;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.DataDirectory.Opened;
import io.raftd.storage.archive.SnapshotFallback;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.history.HistoryDirectory;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.storage.offline.StartPreview;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory as its start has read it.
 *
 * @param state the state of the newest snapshot
 * @param snapshotDamage the damage for which an older snapshot stands in, or ""
 */
public record StoredData(
        DataFiles files, Opened opened, StateMachine state, String snapshotDamage) {

    /**
     * How to read and keep the data.
     *
     * @param uuids supplies the disk id and the nonces of segments
     */
    public record Options(
            String node,
            boolean autopilot,
            DataDirectory.Options directory,
            StoreHeap heap,
            HistoryOptions history,
            Supplier<UUID> uuids) {}

    /**
     * How to keep the history.
     *
     * @param flush the thread that fsyncs its files
     */
    public record HistoryOptions(
            HistoryPolicy policy,
            long bufferBytes,
            int fileBytes,
            Executor flush,
            Consumer<String> warnings) {}

    /**
     * Opens the directory. A node whose newest snapshot is damaged starts from an older one if it
     * can. With the autopilot, a node with other damage to its log starts too, and waits for a
     * rebuild.
     */
    public static StoredData open(DataFiles files, Options options) {
        try {
            return open(
                    files,
                    options,
                    (history, empty) -> DataDirectory.open(
                            files, options.node, options.directory, options.uuids, history, empty));
        } catch (StorageFailure failure) {
            SnapshotFallback fallback = fallback(files, failure);
            if (fallback != null) {
                fallback.apply(new FailStopFiles(files));
                StoredData older = open(files, options);
                return new StoredData(files, older.opened, older.state, fallback.toString());
            }
            if (!options.autopilot) {
                throw failure;
            }
            return open(
                    files,
                    options,
                    (history, _) -> LogRebuild.await(
                            files, failure, options.directory, options.uuids, history));
        }
    }

    private static @Nullable SnapshotFallback fallback(DataFiles files, StorageFailure failure) {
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

    private static StoredData open(
            DataFiles files,
            Options options,
            BiFunction<HistoryDirectory, KeyValueStore, Opened> opener) {
        HistoryOptions keep = options.history;
        HistoryDirectory history = new HistoryDirectory(files, keep.fileBytes)
                .warning(keep.warnings)
                .flushingOn(keep.flush);
        HistorySpace space = new HistorySpace(history, keep.bufferBytes, keep.warnings);
        KeyValueStore empty = new KeyValueStore(space, options.heap).keeping(keep.policy);
        Opened opened = opener.apply(history, empty);
        return new StoredData(files, opened, opened.restore(empty), "");
    }
}
