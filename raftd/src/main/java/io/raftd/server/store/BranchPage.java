package io.raftd.server.store;

import com.google.protobuf.ByteString;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyPath;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Scan;
import io.raftd.read.KeySource;
import io.raftd.read.Walk;
import io.raftd.server.call.ClientResponse;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Answers a scan with the count and the size of the keys in each branch below its prefix. */
public final class BranchPage extends PageAnswer {
    /** A page ends after this many keys, so that it is never late. */
    private static final int MAX_KEYS = 250_000;

    /** What a branch takes besides its name. */
    private static final int BRANCH_BYTES = 24;

    private final Scan scan;
    private final Page.Builder page = Page.newBuilder();
    private final Walk<KeyCursor> keys;

    /** A key that was found but not counted yet. */
    private @Nullable KeyCursor found;

    private byte[] last = {};
    private int lastEnd;
    private long visited;
    private long branchKeys;
    private long branchBytes;

    public BranchPage(Context context, Scan scan) {
        super(context, ScanPage.MAX_BYTES, scan.getHold() ? scan.getRevision() : 0);
        this.scan = scan;
        page.setRevision(ScanPage.revision(reader, scan));
        keys = KeySource.at(reader, page.getRevision(), ScanPage.range(scan)).keys();
    }

    @Override
    @Nullable
    ClientResponse fill(WorkBudget budget) {
        while (!budget.isUsedUp()) {
            if (found == null && !keys.isDone()) {
                found = keys.next(budget);
            } else if (found == null || visited == MAX_KEYS || bytes() > ScanPage.MAX_BYTES) {
                return finish();
            } else if (count(found, budget)) {
                found = null;
            } else {
                break;
            }
        }
        return null;
    }

    /** Returns false if the key must be offered again in a later slice. */
    private boolean count(KeyCursor cursor, WorkBudget budget) {
        byte[] key = cursor.key();
        int from = scan.getPrefix().size();
        int end = scan.getDetail() == Scan.Detail.TOTAL ? from : KeyPath.endOfPart(key, from);
        budget.spend(key.length / 8);
        if (visited == 0 || !Arrays.equals(key, from, end, last, from, lastEnd)) {
            if (!admit(BRANCH_BYTES + end - from, budget)) {
                return false;
            }
            endBranch();
        }
        last = key;
        lastEnd = end;
        visited++;
        branchKeys++;
        branchBytes += (long) key.length + cursor.valueLength();
        return true;
    }

    private void endBranch() {
        if (branchKeys > 0) {
            int from = scan.getPrefix().size();
            page.addBranches(Page.Branch.newBuilder()
                    .setName(ByteString.copyFrom(last, from, lastEnd - from))
                    .setKeys(branchKeys)
                    .setBytes(branchBytes));
        }
        branchKeys = 0;
        branchBytes = 0;
    }

    private ClientResponse finish() {
        endBranch();
        page.setMore(found != null).setLastKey(ByteString.copyFrom(last));
        if (page.getMore() && scan.getHold()) {
            hold(page.getRevision());
        }
        return ClientResponse.encoded(Response.PAGE_FIELD_NUMBER, page.build().toByteString());
    }
}
