package io.raftd.etcd;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.RpcResponse.Small;
import io.raftd.etcd.wire.HashResponse;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Declined;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.read.KeySource;
import io.raftd.read.Walk;
import io.raftd.security.Permissions;

import java.util.zip.CRC32C;

/**
 * Serves Hash and HashKV. The hash covers the keys at one revision, so it is the same on all nodes
 * that are sound, however much history each has.
 */
final class HashService implements EtcdRead.Answer {
    /** Tools compare hashes only if this is equal. */
    private static final long NEVER_COMPACTED = -1;

    private final EtcdRead read;
    private final long revision;
    private final boolean detailed;
    private final Walk<KeyCursor> keys;
    private final CRC32C hash = new CRC32C();

    private HashService(EtcdRead read, long revision, boolean detailed) {
        this.read = read;
        this.revision = revision;
        this.detailed = detailed;
        keys = KeySource.at(read.reader, revision, KeyRange.prefix(new byte[0])).keys();
    }

    /** {@code detailed} says whether the answer names its revision, as that of HashKV does. */
    static void hash(EtcdCall call, long wanted, boolean detailed) {
        Runnable begin = () -> EtcdRead.whenDue(call, null, read -> of(read, wanted, detailed));
        call.backend()
                .authorizer()
                .catchUp(() -> call.require(Permissions.Need.WHOLE_STATE, begin));
    }

    private static EtcdRead.Answer of(EtcdRead read, long wanted, boolean detailed) {
        long revision = wanted > 0 ? wanted : read.reader.revision();
        Declined declined = revision == read.reader.revision() ? null : read.reader.check(revision);
        return declined == null
                ? new HashService(read, revision, detailed)
                : _ -> read.fail(EtcdErrors.of(declined));
    }

    @Override
    public void prepare(WorkBudget budget) {
        while (!keys.isDone()) {
            if (budget.isUsedUp()) {
                return;
            }
            KeyCursor key = keys.next(budget);
            if (key != null) {
                byte[] encoded = KvTranslation.pair(key.item()).build().toByteArray();
                budget.spend(encoded.length);
                hash.update(encoded);
            }
        }
        HashResponse.Builder response = HashResponse.newBuilder()
                .setHeader(read.call.header(read.reader.revision()))
                .setHash((int) hash.getValue());
        if (detailed) {
            response.setCompactRevision(NEVER_COMPACTED).setHashRevision(revision);
        }
        read.send(new Small(response.build()));
    }
}
