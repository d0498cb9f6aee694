package io.raftd.assembly;

import io.raftd.files.FileProblem;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.NodeStatus.StateSize;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FailStopFiles;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Temporarily relaxes the size limit of the replicated state, so that a cluster still accepts
 * writes after an upgrade. Nodes of feature level 1 have no such limit, so an upgraded node's state
 * may already be near or above the default limit.
 *
 * <p>An upgraded node gets a grace period, during which the state may grow to twice the limit. The
 * period ends for good once the state is below 80 % of the limit. An empty marker file in the data
 * directory records the end of the period. Only the event loop uses this class.
 */
final class UpgradeGrace {
    private static final Logger log = LoggerFactory.getLogger(UpgradeGrace.class);

    private static final String ENDED = DirectoryLayout.STATE_LIMITED;

    private final DataFiles directory;
    private final Executor background;
    private boolean active;

    /** The index up to which the log must be replayed before the state's size is meaningful. */
    private long replayTo = Long.MAX_VALUE;

    /** Starts the grace period if the directory has data but no marker file. */
    UpgradeGrace(DataFiles directory, boolean hasData, Executor background) {
        this.directory = directory;
        this.background = background;
        active = new FailStopFiles(directory).stat(ENDED) == null;
        if (active && !hasData) {
            active = false;
            recordEnd();
        }
    }

    boolean isActive() {
        return active;
    }

    /** Ends the grace period if the state is small enough. Call this periodically. */
    void observe(LogPosition position, StateSize size) {
        replayTo = Math.min(replayTo, position.lastIndex());
        if (active
                && position.appliedIndex() >= replayTo
                && size.bytes() < size.maxBytes() / 5 * 4) {
            active = false;
            background.execute(this::recordEnd);
        }
    }

    private void recordEnd() {
        try (DataFiles files = directory.forAnotherThread()) {
            files.create(ENDED);
        } catch (IOException e) {
            log.warn(
                    "cannot create {}: {}; the next start tries again",
                    ENDED,
                    FileProblem.reason(e));
        }
    }
}
