package io.raftctl.storage.keys;

import io.raftctl.cli.Failure;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

import java.util.List;
import java.util.function.Function;

/** Reads a range of the cluster's keys in pages, all at one revision or not at all. */
public final class PinnedRange {
    private final String result;
    private final Function<Txn.Range.Builder, TxnResult.OpResult> read;
    private long revision;
    private boolean begun;

    /**
     * Prepares to read.
     *
     * @param result what is incomplete if a later page fails, such as "export"
     * @param revision 0 for the newest revision
     */
    public PinnedRange(
            String result, long revision, Function<Txn.Range.Builder, TxnResult.OpResult> read) {
        this.result = result;
        this.revision = revision;
        this.read = read;
    }

    public KeyCursor<KeyValue> keys(KeyRange range) {
        return KeyCursor.over(range, this::page);
    }

    /** Returns the revision, which is known once a page has been read. */
    public long revision() {
        return revision;
    }

    private TxnResult.OpResult page(KeySpan span) {
        try {
            TxnResult.OpResult page = read.apply(
                    Txn.Range.newBuilder().setKeys(span).setHold(true).setRevision(revision));
            revision = revision == 0 ? page.getRevision() : revision;
            begun = true;
            return page;
        } catch (Failure e) {
            throw !begun
                    ? e
                    : e.withMessage("the " + result + " is incomplete: cannot read the remaining"
                                    + " keys at revision " + revision)
                            .withDetails(List.of(String.valueOf(e.getMessage())));
        }
    }
}
