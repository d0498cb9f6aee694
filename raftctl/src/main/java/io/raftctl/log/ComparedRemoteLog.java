package io.raftctl.log;

import io.raftctl.offline.LogEntry;
import io.raftd.protocol.wire.LogStatsResult;

import java.util.HashMap;
import java.util.Map;

/**
 * The log of a running node, read on demand for {@code raftctl log compare}. The index range is
 * fetched once, at construction. Each entry is fetched at most once.
 */
final class ComparedRemoteLog implements ComparedLog {
    private final RemoteLog log;
    private final LogStatsResult extent;
    private final Map<Long, Fingerprint> cache = new HashMap<>();

    ComparedRemoteLog(RemoteLog log) {
        this.log = log;
        this.extent = log.stats();
    }

    @Override
    public String name() {
        return log.node();
    }

    @Override
    public long firstIndex() {
        return extent.getFirstIndex();
    }

    @Override
    public long lastIndex() {
        return extent.getLastIndex();
    }

    @Override
    public long commitIndex() {
        return extent.getCommitIndex();
    }

    @Override
    public Fingerprint at(long index) {
        return cache.computeIfAbsent(index, this::fetch);
    }

    private Fingerprint fetch(long index) {
        LogEntry entry = log.read(index, 1).getFirst();
        return new Fingerprint(entry.term(), entry.crc());
    }
}
