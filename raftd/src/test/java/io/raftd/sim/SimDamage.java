package io.raftd.sim;

import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.offline.LogRebuild;
import io.raftd.storage.offline.LogRebuild.Verdict;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The damage to one machine's files, and its repair from a good copy or by a rebuild. */
public final class SimDamage {
    private static final Pattern DAMAGE_MESSAGE = Pattern.compile("\\S+: offset \\d+: .+; .+");

    private final Simulator world;
    private final SimNode node;
    private final CrashableFiles files;

    /**
     * A copy of the files from before damage was injected, or null if there is nothing to restore.
     */
    private @Nullable SortedMap<String, byte[]> good;

    /** Whether the log was dropped and has not been rebuilt yet. */
    private boolean withoutLog;

    /** Whether to restore the files immediately if the node refuses to start. */
    private boolean restoreOnRefusal;

    /** Whether the process has said that it stops for entries which it has lost. */
    private boolean abandonedLog;

    private boolean hadRottenSnapshot;
    private boolean refused;
    /** Whether the files are damaged, although the process has started on them. */
    private boolean awaitsRebuild;

    SimDamage(Simulator world, SimNode node, CrashableFiles files) {
        this.world = world;
        this.node = node;
        this.files = files;
    }

    void starting() {
        abandonedLog = false;
    }

    void started(RecoveredState found) {
        awaitsRebuild = found.damage() != null;
        good = awaitsRebuild ? good : null;
    }

    void snapshotRotted() {
        hadRottenSnapshot = true;
    }

    public boolean hadRottenSnapshot() {
        return hadRottenSnapshot;
    }

    boolean hasRefused() {
        return refused;
    }

    boolean hasAbandonedLog() {
        return abandonedLog;
    }

    /**
     * Returns whether injected damage has caused this exit. The process then stays down until its
     * files are restored.
     */
    boolean explains(StorageFailure failure) {
        if (good != null && failure.kind() != StorageFailure.Kind.FAILED) {
            refused = true;
            Violation.unless(
                    DAMAGE_MESSAGE.matcher(String.valueOf(failure.getMessage())).lookingAt(),
                    "the error of %s must name the file, offset, reason and remedy: %s",
                    node.id(),
                    failure);
            if (restoreOnRefusal) {
                restoreFiles(good);
            }
            return true;
        }
        return false;
    }

    /** Records that the node has given its log up, by itself or by an operator's command. */
    void gaveLogUp() {
        node.note("has given its log up");
        withoutLog = true;
        refused = false;
        awaitsRebuild = false;
        world.coordination().history().excuse(node.id());
    }

    void abandonedLog() {
        gaveLogUp();
        abandonedLog = true;
    }

    /**
     * Returns whether the node has refused to start on damaged files, or waits for their rebuild.
     */
    public boolean isDamaged() {
        return refused || awaitsRebuild;
    }

    /** Starts the process on damaged files. {@code before} holds the undamaged files. */
    void startDamaged(SortedMap<String, byte[]> before) {
        world.coordination().history().excuse(node.id());
        good = before;
        restoreOnRefusal = false;
        node.startIfDown();
    }

    /**
     * Restores the undamaged files and restarts the process. Both steps wait until the process has
     * refused to start on the damaged files.
     */
    @SuppressWarnings("ReferenceEquality")
    void restore(SortedMap<String, byte[]> before) {
        if (good == before) {
            restoreOnRefusal = true;
            if (refused) {
                restoreFiles(before);
            }
        }
    }

    private void restoreFiles(SortedMap<String, byte[]> before) {
        node.note("has its files again");
        files.replace(before);
        refused = false;
        node.start();
    }

    /**
     * Drops a damaged log, as {@code raftctl log rebuild} does. An attempt may crash and be
     * repeated. Returns false, without changes, if a rebuild is unnecessary or impossible.
     */
    boolean dropLog(ReplicaId self, SeededRandom by) {
        files.faults().cancelKill();
        if (by.withProbability(0.3)) {
            files.faults().killAfter(by.below(12));
        }
        boolean begun = LogRebuild.find(files).verdict() == Verdict.READY;
        if (begun) {
            rebuild();
            droppedLog(self);
        }
        files.faults().cancelKill();
        return begun;
    }

    private void rebuild() {
        try {
            LogRebuild.find(files).run(files, false);
        } catch (Crash cutShort) {
            node.note("dies while its log is dropped");
            files.faults().cancelKill();
            files.losePower();
            if (LogRebuild.find(files).verdict() == Verdict.READY) {
                rebuild();
            }
        }
    }

    /** Records that an operator has dropped the log. */
    public void droppedLog(ReplicaId self) {
        gaveLogUp();
        world.invariants().watch(self).durableState().dropLog();
    }

    /** Returns whether the log was dropped and has not been rebuilt yet. */
    public boolean isWithoutLog() {
        return withoutLog;
    }

    /** Records that the node has a complete log. */
    public void hasLog() {
        withoutLog = false;
    }
}
