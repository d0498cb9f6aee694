package io.raftctl.storage.past;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.Store;
import io.raftd.capacity.RestoreSpace;
import io.raftd.kv.StateCodec;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;

/**
 * Tells beforehand whether old keys fit into a cluster's state. If the limit is unknown, or the
 * state is already beyond it, only the leader can decide, and nothing is refused here. The same
 * holds if a disk sets the limit, because keys take less space there than in the heap.
 */
public record StateSpace(Status node) {
    /** Asks a node. A caller who may not see its status learns no limit. */
    public static StateSpace of(Store store) {
        Request.Builder query = Request.newBuilder().setStatus(StatusQuery.getDefaultInstance());
        return new StateSpace(store.attempt(query).response().getStatus());
    }

    private boolean isKnown() {
        return node.getStateLimit() > 0 && node.getStateSize() <= node.getStateLimit();
    }

    private boolean mayRefuse() {
        return isKnown() && !node.getStateLimitedByDisk();
    }

    /** Returns whether the state seems too small to grow by this many bytes. */
    public boolean lacks(long growth) {
        return isKnown() && node.getStateSize() + growth > node.getStateLimit();
    }

    /** Fails if the state cannot grow by this many bytes. */
    public void check(long growth) {
        if (mayRefuse() && lacks(growth)) {
            throw new Failure(
                            ErrorCode.STATE_FULL,
                            "the keys do not fit: the cluster's state would grow to about "
                                    + Phrases.size(node.getStateSize() + growth)
                                    + ", but its limit is " + Phrases.size(node.getStateLimit()))
                    .unchanged()
                    .withNext("delete keys, or give all nodes more heap or a larger --max-state");
        }
    }

    /** Fails if the nodes cannot hold an upload beside their present keys. */
    public void checkUpload(RestoreTotals upload) {
        Advice excess = mayRefuse()
                ? RestoreSpace.inMemory(
                        upload.bytes(),
                        node.getStateSize(),
                        node.getStateLimit(),
                        node.getStateTwice())
                : null;
        if (excess == null && node.hasRestoreLimit()) {
            excess = RestoreSpace.onDisk(
                    StateCodec.itemBytes(upload.items(), upload.bytes()), node.getRestoreLimit());
        }
        if (excess != null) {
            throw new Failure(ErrorCode.TOO_LARGE, excess.problem())
                    .unchanged()
                    .withNext(excess.steps());
        }
    }

    /** Gives a dry run's verdict on a growth that lies between two numbers of bytes. */
    public void report(Globals globals, long least, long most) {
        check(least);
        String limit = "the state size limit of " + Phrases.size(node.getStateLimit());
        if (lacks(most)) {
            globals.warn("warning: the result may exceed " + limit);
        } else if (isKnown() && !globals.format().isJson()) {
            globals.say("The result fits within " + limit);
        }
    }

    public void report(Globals globals, long growth) {
        report(globals, growth, growth);
    }
}
