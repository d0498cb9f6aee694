package io.raftd.server.store;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Scan;
import io.raftd.read.KeySource;
import io.raftd.read.Reader;
import io.raftd.read.Walk;
import io.raftd.server.call.ClientResponse;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers a scan of the native protocol with one page of keys. */
public final class ScanPage extends PageAnswer {
    /** The size limit of a page. Its first item may exceed it. */
    static final int MAX_BYTES = 256 << 10;

    private final Scan scan;
    private final Page.Builder page = Page.newBuilder();
    private final Walk<KeyCursor> keys;
    private final Walk<Long> total;

    /** A key that was found but not added yet. */
    private @Nullable KeyCursor found;

    public ScanPage(Context context, Scan scan) {
        super(context, MAX_BYTES, scan.getHold() ? scan.getRevision() : 0);
        this.scan = scan;
        long revision = revision(reader, scan);
        page.setRevision(revision);
        keys = KeySource.at(reader, revision, range(scan)).keys();
        total = KeySource.at(reader, revision, KeyRange.prefix(new byte[0])).count();
    }

    /** Returns the revision of the scan's last page if it is still readable, or else the newest. */
    static long revision(Reader reader, Scan scan) {
        boolean continues = scan.getRevision() != 0 && reader.check(scan.getRevision()) == null;
        return continues ? scan.getRevision() : reader.revision();
    }

    static KeyRange range(Scan scan) {
        KeyRange all = KeyRange.prefix(scan.getPrefix().toByteArray());
        byte[] after = scan.getAfter().toByteArray();
        return after.length > 0 && Arrays.compareUnsigned(after, all.key()) >= 0
                ? all.after(after)
                : all;
    }

    @Override
    @Nullable
    ClientResponse fill(WorkBudget budget) {
        while (!budget.isUsedUp()) {
            if (!total.isDone()) {
                page.setKeys(Objects.requireNonNullElse(total.next(budget), 0L));
            } else if (found == null && !keys.isDone()) {
                found = keys.next(budget);
            } else if (found == null || isFull(found)) {
                return finish();
            } else if (admit(size(found), budget)) {
                page.addItemsBuilder()
                        .setKey(unsafeWrap(found.key()))
                        .setValue(hasValues() ? unsafeWrap(found.item().value()) : ByteString.EMPTY)
                        .setCreateRevision(found.createRevision())
                        .setModRevision(found.modRevision())
                        .setVersion(found.version())
                        .setExpiring(found.lease() != 0);
                found = null;
            } else {
                break;
            }
        }
        return null;
    }

    private boolean hasValues() {
        return scan.getDetail() != Scan.Detail.KEYS;
    }

    private long size(KeyCursor key) {
        return Item.bytes(key.keyLength(), hasValues() ? key.valueLength() : 0);
    }

    private boolean isFull(KeyCursor next) {
        int items = page.getItemsCount();
        return items > 0 && (items == scan.getLimit() || bytes() + size(next) > MAX_BYTES);
    }

    private ClientResponse finish() {
        page.setMore(found != null);
        if (page.getMore() && scan.getHold()) {
            hold(page.getRevision());
        }
        return ClientResponse.encoded(Response.PAGE_FIELD_NUMBER, page.build().toByteString());
    }
}
