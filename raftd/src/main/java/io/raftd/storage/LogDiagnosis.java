package io.raftd.storage;

import io.raftd.raft.Configuration;
import io.raftd.raft.ConfigurationCodec;
import io.raftd.raft.Entry;
import io.raftd.raft.EntryType;
import io.raftd.storage.Defect.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the defects, the newest configuration and the highest term during a scan of the log.
 * These facts are needed to repair or rebuild the log of a stopped node.
 */
final class LogDiagnosis implements LogVisitor {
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
    void configuration(long index, Configuration found) {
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
    List<Defect> refusals() {
        return defects.stream()
                .filter(d -> d.kind() == Kind.DAMAGE || d.kind() == Kind.FOREIGN)
                .toList();
    }

    /** Returns the newest readable configuration, or null if there is none. */
    @Nullable
    Configuration configuration() {
        return configuration;
    }

    /** Returns the highest term of any readable entry. */
    long highestTerm() {
        return highestTerm;
    }

    /** Returns the torn write at the end of the newest segment, or null if there is none. */
    @Nullable
    Defect torn() {
        return torn;
    }

    /** Returns the index of the first entry lost in the torn write. */
    long firstTorn() {
        return firstTorn;
    }
}
