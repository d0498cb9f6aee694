package io.raftd.server.store;

import com.google.protobuf.ByteString;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Declined;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.Response;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.ResultEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers a read of the history in the native protocol with one page of changes. */
public final class HistoryPage extends PageAnswer {
    /**
     * The size limit for the changes in one frame. Only a large revision makes a page this long.
     */
    public static final int MAX_BYTES = 16 << 20;

    /**
     * A page ends with the revision that takes it to this size, or to this many examined changes.
     */
    private static final int BYTES = 256 << 10;

    private static final int EXAMINED = 8192;

    /**
     * If fragments are allowed, a page ends within a revision after this size, or after
     * {@link #EXAMINED} changes. So no answer takes longer for a larger revision.
     */
    private static final int FRAGMENT_BYTES = 1 << 20;

    /** A large change counts as one more for each such size, because it may have to be read. */
    private static final int EXAMINED_BYTES = 4096;

    private final LocalStore store;
    private final HistoryOp.Read read;
    private final KeyRange keys;
    private final long newest;
    private final boolean mayReadLog;

    /** The position of the next change to examine. */
    private long revision;

    private long index;
    private int examined;
    private int taken;

    /** The encoded changes of the revisions before {@link #revision}, and of that revision. */
    private ByteString complete = ByteString.EMPTY;

    private ByteString begun = ByteString.EMPTY;

    HistoryPage(
            Context context,
            LocalStore store,
            HistoryOp.Read read,
            KeyRange keys,
            boolean mayReadLog) {
        super(context, MAX_BYTES, 0);
        this.store = store;
        this.read = read;
        this.keys = keys;
        this.mayReadLog = mayReadLog;
        newest = reader.revision();
        revision =
                read.getFrom() == 0 ? Math.max(1, store.reader().oldestRevision()) : read.getFrom();
        index = Integer.toUnsignedLong(read.getSkip());
    }

    @Override
    @Nullable
    ClientResponse fill(WorkBudget budget) {
        reader.touch();
        StoreReader now = store.reader();
        if (revision < now.oldestRevision() && read.getFrom() == 0 && taken == 0) {
            // The oldest revision moves on when this very read finds a file missing.
            revision = now.oldestRevision();
            index = 0;
        } else if (revision < now.oldestRevision()) {
            return compacted(now.oldestRevision());
        }
        ChangeCursor cursor = now.changes(revision, index, read.getPrevious() ? keys : null);
        while (cursor.advance(budget) && cursor.revision() <= newest) {
            revision = cursor.revision();
            index = cursor.index();
            if (index == 0 && (bytes() >= BYTES || examined >= EXAMINED)) {
                return page(complete, revision - 1, 0);
            }
            if (read.getFragments() && (begun.size() >= FRAGMENT_BYTES || examined >= EXAMINED)) {
                return endEarly();
            }
            if (budget.isUsedUp()) {
                return null;
            }
            if (cursor.isIn(keys)) {
                Change change = cursor.change();
                long size = change.bytes(read.getPrevious());
                if (bytes() + size > MAX_BYTES
                        || read.getFragments() && taken > 0 && taken == read.getLimit()) {
                    return endEarly();
                }
                if (!admit(size, budget)) {
                    return null;
                }
                ChangePage.Builder one = ResultEncoder.changes(List.of(change), read.getPrevious());
                one.getChangesBuilder(0).setLogIndex(cursor.logIndex());
                begun = begun.concat(one.build().toByteString());
                taken++;
            }
            examined += 1 + cursor.bytes() / EXAMINED_BYTES;
            budget.spend(WorkBudget.KEY / 4);
            index++;
            if (cursor.endsRevision()) {
                complete = complete.concat(begun);
                begun = ByteString.EMPTY;
                revision++;
                index = 0;
            }
        }
        return cursor.isInterrupted() ? null : page(complete, newest, 0);
    }

    /** Ends the page before a revision that does not fit, or within it if it is the first. */
    private ClientResponse endEarly() {
        if (!complete.isEmpty()) {
            return page(complete, revision - 1, 0);
        }
        return read.getFragments() && examined > 0
                ? page(begun, revision - 1, index)
                : compacted(revision + 1);
    }

    private ClientResponse page(ByteString changes, long through, long skip) {
        ChangePage rest = ChangePage.newBuilder()
                .setThrough(through)
                .setRevision(newest)
                .setOldest(store.totals().oldest())
                .setFragment(skip > 0)
                .setSkip((int) skip)
                .setMayReadLog(mayReadLog)
                .build();
        return ClientResponse.encoded(
                Response.CHANGES_FIELD_NUMBER, changes.concat(rest.toByteString()));
    }

    private static ClientResponse compacted(long oldest) {
        return ClientResponse.of(
                ResultEncoder.declined(new Declined(Declined.Cause.COMPACTED, oldest)));
    }
}
