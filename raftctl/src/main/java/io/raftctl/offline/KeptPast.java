package io.raftctl.offline;

import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The past in a node's log, snapshots and archive, of which any part may be gone or damaged. */
public abstract class KeptPast implements LogDecoder.Past {
    protected abstract List<SnapshotInfo> bases();

    /** Returns the first MiB of a base, or nothing if that cannot be read. */
    protected abstract byte[] startOfBase(long index);

    @Override
    public @Nullable SnapshotPoint baseBefore(long index) {
        long base = bases().stream()
                .mapToLong(SnapshotInfo::getIndex)
                .filter(each -> each < index)
                .reduce(0, Math::max);
        try {
            return base == 0
                    ? null
                    : new SnapshotReader(new ByteArrayInputStream(startOfBase(base)))
                            .header()
                            .point();
        } catch (IOException | DirectoryException unreadable) {
            return baseBefore(base);
        }
    }
}
