package io.raftd.server.store;

import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.protocol.ErrorCode;
import io.raftd.read.Reader;
import io.raftd.read.Readers;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds one page of a native read from views of the store, a slice at a time. A page that turns
 * out to be large first waits for memory.
 */
public abstract class PageAnswer implements Job {
    /** The size up to which a page does not wait for memory. */
    private static final int SMALL_BYTES = 32 << 10;

    /** What a read needs from its connection and its node. */
    public record Context(
            ClientRequest<ClientResponse> request, ClientOutput output, Readers readers) {}

    final Reader reader;

    private final Context context;
    private final long maxBytes;
    private long bytes;
    private boolean hasMemory;
    private boolean needsMemory;

    /** The revision to keep for the client's next page, or 0. */
    private long holdRevision;

    /** {@code heldRevision} names the revision of the client's last page, or is 0. */
    PageAnswer(Context context, long maxBytes, long heldRevision) {
        this.context = context;
        this.maxBytes = maxBytes;
        Reader held = context.output.takeHeld(heldRevision);
        Consumer<Readers.Loss> lost =
                loss -> context.request.done(ClientResponse.failed(ErrorCode.BUSY, loss.text()));
        reader = held == null ? context.readers.open(lost) : held;
        reader.handOver(lost);
    }

    /**
     * Continues the page. Returns the response, or null if the budget is used up or {@link #admit}
     * has refused an item.
     */
    abstract @Nullable ClientResponse fill(WorkBudget budget);

    /** Returns the size of the items so far. */
    final long bytes() {
        return bytes;
    }

    /** Counts an item. Returns false if the item must be offered again in a later slice. */
    final boolean admit(long size, WorkBudget budget) {
        needsMemory = !hasMemory && bytes + size > SMALL_BYTES;
        if (!needsMemory) {
            bytes += size;
            budget.spend(WorkBudget.KEY + size);
        }
        return !needsMemory;
    }

    /** Keeps a revision readable for the client's next page. */
    final void hold(long revision) {
        holdRevision = revision;
    }

    @Override
    public final boolean run(WorkBudget budget) {
        if (reader.isClosed()) {
            return false;
        }
        context.request.advance();
        ClientResponse response =
                context.request.isAnswered() ? ClientResponse.TOO_LATE : fill(budget);
        if (response != null) {
            if (holdRevision == 0) {
                reader.close();
            } else {
                context.output.hold(holdRevision, reader);
            }
            context.request.done(response);
            return false;
        }
        if (needsMemory) {
            needsMemory = false;
            hasMemory = true;
            context.output.build(maxBytes, this);
            return false;
        }
        return true;
    }
}
