package io.raftd.etcd;

import com.google.protobuf.Message;
import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.MemorySemaphore;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcResponse;
import io.raftd.etcd.rpc.RpcResponse.Small;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.read.Reader;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers a call from views of the store. It prepares the answer in slices. A small answer is then
 * sent as it is, and a large one is encoded from the views as the client reads it.
 */
final class EtcdRead implements Job {
    /** The size of the items up to which an answer is built in memory. */
    private static final int SMALL_BYTES = 32 << 10;

    /** The same while the connection has no space. */
    private static final int TINY_BYTES = 512;

    /** The memory that a sort may use without waiting for it. */
    private static final int SMALL_SORT_BYTES = 64 << 10;

    /** An answer that needs some work before it can be sent. */
    interface Answer {
        /** Continues the work, which ends with {@link #send} or {@link #fail}. */
        void prepare(WorkBudget budget);
    }

    final EtcdCall call;
    final Reader reader;

    private final @Nullable Consumer<Message> consumer;
    private @Nullable Runnable releaseRequest;
    private @Nullable Answer answer;
    private long smallBytes;
    private long sortBytes;
    private boolean waiting;

    /**
     * Begins a read, which must then be {@link #start}ed or {@link #fail}ed.
     *
     * @param consumer takes the answer instead of the client, or is null. Such an answer is built
     *     in memory, so its request must limit its size.
     */
    EtcdRead(EtcdCall call, @Nullable Consumer<Message> consumer) {
        this.call = call;
        this.consumer = consumer;
        releaseRequest = call.rpc().holdMemory();
        reader = call.backend().services().readers().open(loss -> fail(EtcdErrors.of(loss)));
        smallBytes = consumer != null ? Long.MAX_VALUE : SMALL_BYTES;
    }

    /** Runs {@code begin} in the connection's lane, and goes on with its answer at once. */
    static void whenDue(
            EtcdCall call, @Nullable Consumer<Message> consumer, Function<EtcdRead, Answer> begin) {
        Runnable release = call.rpc().holdMemory();
        call.rpc().submit(budget -> {
            EtcdRead read = new EtcdRead(call, consumer);
            release.run();
            read.answer = begin.apply(read);
            if (read.run(budget)) {
                call.rpc().submit(read);
            }
            return false;
        });
    }

    void start(Answer prepared) {
        answer = prepared;
        call.rpc().submit(this);
    }

    @Override
    public boolean run(WorkBudget budget) {
        waiting = false;
        // A consumer gets its answer even if the client has gone, because it may have to clean up.
        if (answer == null || consumer == null && !call.rpc().isOpen()) {
            close();
            return false;
        }
        if (consumer == null && !call.rpc().hasSpace(SMALL_BYTES)) {
            smallBytes = Math.min(smallBytes, TINY_BYTES);
        }
        answer.prepare(budget);
        return answer != null && !waiting;
    }

    void send(RpcResponse response) {
        answer = null;
        switch (response) {
            case LargeMessage large ->
                call.rpc().send(large, () -> {
                    close();
                    call.rpc().close(RpcStatus.OK);
                });
            case Small(var message) -> {
                close();
                if (consumer == null) {
                    call.reply(message);
                } else {
                    consumer.accept(message);
                }
            }
        }
    }

    /** Returns whether an element of this size may still be kept in memory, and counts it. */
    boolean keeps(long bytes) {
        smallBytes -= bytes;
        return smallBytes >= 0;
    }

    /**
     * Returns whether there is memory to sort this many bytes, or as many as a sort ever gets. If
     * not, the answer is prepared further once there is. The sorts of one answer share the memory,
     * so only a sort that is {@code alone} gets less than the most.
     */
    boolean reserveSort(long bytes, boolean alone) {
        MemorySemaphore pool = call.backend().services().sorting();
        if (bytes <= SMALL_SORT_BYTES || sortBytes > 0) {
            return true;
        }
        long wanted = alone ? Math.min(bytes, pool.limit() / 4) : pool.limit() / 4;
        waiting = true;
        pool.await(wanted, () -> {
            sortBytes = wanted;
            call.rpc().submit(this);
        });
        return false;
    }

    long sortBytes() {
        return Math.max(SMALL_SORT_BYTES, sortBytes);
    }

    void fail(RpcStatus error) {
        call.fail(error);
        close();
    }

    private void close() {
        long reserved = sortBytes;
        answer = null;
        sortBytes = 0;
        reader.close();
        if (releaseRequest != null) {
            releaseRequest.run();
            releaseRequest = null;
        }
        call.backend().services().sorting().release(reserved);
    }
}
