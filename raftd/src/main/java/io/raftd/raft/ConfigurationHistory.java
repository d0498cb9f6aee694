package io.raftd.raft;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.SnapshotPoint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which cluster configuration (set of members) is in effect at each log index. The
 * configurations come from the snapshot and the log.
 *
 * <p>A configuration takes effect as soon as it is appended, even before it is committed (Raft
 * dissertation 4.1). If its entry is truncated, the previous configuration applies again.
 */
final class ConfigurationHistory {
    private static final At EMPTY = new At(0, Configuration.of(List.of()));

    private final List<At> history = new ArrayList<>();

    /**
     * A configuration and the index of its log entry. Index 0 means that no configuration is known.
     */
    record At(long index, Configuration configuration) {}

    ConfigurationHistory(@Nullable SnapshotPoint snapshot, List<Entry> entries) {
        if (snapshot != null) {
            reset(snapshot);
        }
        long known = index();
        entries.stream().filter(e -> e.index() > known).forEach(this::append);
    }

    void append(Entry e) {
        history.add(new At(e.index(), ConfigurationCodec.decode(e.payload())));
    }

    /** Replaces the whole history with the snapshot's configuration. */
    void reset(SnapshotPoint snapshot) {
        history.clear();
        history.add(new At(snapshot.configurationIndex(), snapshot.configuration()));
    }

    /** Drops the configurations that were superseded at or before index {@code first}. */
    void compact(long first) {
        while (history.size() > 1 && history.get(1).index <= first) {
            history.remove(0);
        }
    }

    /** Drops the configurations after {@code lastIndex} and returns whether there were any. */
    boolean truncate(long lastIndex) {
        return history.removeIf(at -> at.index > lastIndex);
    }

    Configuration current() {
        return newest().configuration;
    }

    /** Returns the index of the current configuration, or 0 if there is none. */
    long index() {
        return newest().index;
    }

    private At newest() {
        return at(Long.MAX_VALUE);
    }

    /** Returns the configuration that was in effect at {@code index}. */
    At at(long index) {
        for (int i = history.size() - 1; i >= 0; i--) {
            if (history.get(i).index <= index) {
                return history.get(i);
            }
        }
        return EMPTY;
    }

    /** Returns the metadata for a snapshot taken just after the entry {@code applied}. */
    SnapshotPoint pointAt(Entry applied) {
        At then = at(applied.index());
        return new SnapshotPoint(
                applied.index(),
                applied.term(),
                applied.crc(),
                applied.clusterTimeMs(),
                applied.wallTimeMs(),
                then.index,
                then.configuration);
    }

    /**
     * Returns whether the replica is a member of any configuration in this history. Only such a
     * replica may vote.
     */
    boolean hasListed(ReplicaId replica) {
        for (At at : history) {
            if (at.configuration.member(replica) != null) {
                return true;
            }
        }
        return false;
    }
}
