package io.raftd.storage.log;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.Defect.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the defects, the newest configuration and the highest term during a scan of the log.
 * These facts are needed to repair or rebuild the log of a stopped node.
 */
public final class LogDiagnosis implements LogVisitor {
    private final List<Defect> defects = new ArrayList<>();
    private long configurationIndex;
    private @Nullable Configuration configuration;
    private long lastIndex;
    private long highestTerm;
    private @Nullable Defect torn;
    private long firstTorn;

    @Override
    public void segment(SegmentHeader header, long bytes) {
        lastIndex = header.firstIndex() - 1;
    }

    @Override
    public void record(Entry entry, long position) {
        lastIndex = entry.index();
        highestTerm = Math.max(highestTerm, entry.term());
        if (entry.type() == EntryType.CONFIGURATION) {
            configuration(entry.index(), ConfigurationCodec.decode(entry.payload()));
        }
    }

    /** Records a configuration from the log or a snapshot, unless a newer one is known. */
    public void configuration(long index, Configuration found) {
        if (index >= configurationIndex) {
            configurationIndex = index;
            configuration = found;
        }
    }

    @Override
    public void mark(FsyncMark mark, long position) {}

    @Override
    public void end(long position) {}

    @Override
    public void defect(Defect defect) {
        defects.add(defect);
        if (defect.kind() == Kind.TORN) {
            torn = defect;
            firstTorn = lastIndex + 1;
        }
    }

    /** Returns the defects that prevent the node from starting. */
    public List<Defect> refusals() {
        return defects.stream()
                .filter(d -> d.kind() == Kind.DAMAGE || d.kind() == Kind.FOREIGN)
                .toList();
    }

    /** Returns the newest readable configuration, or null if there is none. */
    @Nullable
    public Configuration configuration() {
        return configuration;
    }

    /** Returns the index of the last readable entry. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Returns the highest term of any readable entry. */
    public long highestTerm() {
        return highestTerm;
    }

    /** Returns the torn write at the end of the newest segment, or null if there is none. */
    @Nullable
    public Defect torn() {
        return torn;
    }

    /** Returns the index of the first entry lost in the torn write. */
    public long firstTorn() {
        return firstTorn;
    }
}
