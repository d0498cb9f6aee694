package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;

import io.raftd.protocol.wire.KeyValue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Holds back the keys of locks and elections during a copy that gives keys new revisions.
 *
 * <p>Each client that holds or awaits a lock has one key in the lock's queue. The key with the
 * lowest creation revision holds the lock. To preserve that order, these keys are written oldest
 * first, each in its own transaction and thus at its own revision.
 */
final class LockQueues {
    private final List<KeyValue> queued = new ArrayList<>();

    /** Takes a key if it belongs to a queue. */
    boolean offer(KeyValue item) {
        return isQueued(item) && queued.add(item);
    }

    /** The key of a queue ends with its lease's id in hexadecimal. */
    static boolean isQueued(KeyValue item) {
        return item.getLease() != 0
                && item.getKey()
                        .endsWith(ByteString.copyFromUtf8(Long.toHexString(item.getLease())));
    }

    /** Returns what the keys of one queue share. */
    static ByteString queueOf(KeyValue item) {
        int length = item.getKey().size() - Long.toHexString(item.getLease()).length();
        return item.getKey().substring(0, length);
    }

    List<KeyValue> oldestFirst() {
        return queued.stream()
                .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                .toList();
    }
}
