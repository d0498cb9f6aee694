package io.raftctl.storage.past;

import com.google.protobuf.ByteString;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.protocol.wire.KeyValue;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds up by how much some writes change the size of the state, as the nodes count it. */
public final class SizeChange {
    private final Set<Long> groups = new HashSet<>();
    private long bytes;

    public void add(OldKey old) {
        bytes += size(old.key(), old.value(), old.expires());
        if (old.expires() && (old.group() == 0 || groups.add(old.group()))) {
            bytes += LeaseTable.LEASE_BYTES;
        }
    }

    /** Counts a key that keeps the id of its lease. */
    public void add(KeyValue key) {
        long lease = key.getLease();
        bytes += size(key.getKey(), key.getValue(), lease != 0)
                + (lease != 0 && groups.add(lease) ? LeaseTable.LEASE_BYTES : 0);
    }

    /** Counts a key that is replaced or deleted. Null stands for no key. */
    public void remove(@Nullable KeyValue key) {
        if (key != null) {
            bytes -= size(key.getKey(), key.getValue(), key.getLease() != 0);
        }
    }

    private static long size(ByteString key, ByteString value, boolean expires) {
        long pair = (long) RestoreStep.Pair.OVERHEAD + key.size() + value.size();
        return expires ? pair + LeaseTable.LINK_BYTES + key.size() : pair;
    }

    public long bytes() {
        return bytes;
    }
}
