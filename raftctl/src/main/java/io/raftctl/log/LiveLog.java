package io.raftctl.log;

import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.wire.ArchiveListed.ClockRun;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running node's log from index {@code start} to {@code lastIndex}, committed or not.
 *
 * @param older supplies the entries before {@code start}, or is null if they are not wanted
 */
record LiveLog(
        RunningLog source,
        long start,
        long lastIndex,
        @Nullable ClusterLog older) implements NodeLog {
    @Override
    public String node() {
        return older != null && older.firstIndex() < start ? older.node() : source.node();
    }

    @Override
    public long firstIndex() {
        return older == null ? start : Math.min(start, older.firstIndex());
    }

    @Override
    public byte[] records(long from, int maxBytes) {
        return (older != null && from < start ? older : source).records(from, maxBytes);
    }

    @Override
    public List<ClockRun> clockRuns(LogTimes.Progress progress) {
        return older == null ? List.of() : older.clockRuns(progress);
    }
}
