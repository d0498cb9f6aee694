package io.raftd.etcd.rpc;

import com.google.protobuf.Message;
import io.raftd.capacity.work.WorkBudget;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A response that is never in memory as a whole, because one of its fields can be of any size. The
 * transport encodes that field element by element, as fast as the client reads.
 *
 * @param head the fields that come before the large one
 * @param field the number of the large field. It is repeated, or has one element.
 * @param elements starts a pass over the elements. Each pass must yield the same elements, because
 *     gRPC needs a first pass to learn the length.
 */
public record LargeMessage(Message head, int field, Supplier<Elements> elements)
        implements RpcResponse {
    /** Returns a message whose elements are at hand, although they may be large themselves. */
    public static LargeMessage of(Message head, int field, List<?> elements) {
        return new LargeMessage(head, field, () -> {
            Iterator<?> rest = elements.iterator();
            return new Elements() {
                @Override
                public @Nullable Object next(WorkBudget budget) {
                    return rest.next();
                }

                @Override
                public boolean isDone() {
                    return !rest.hasNext();
                }
            };
        });
    }

    /** Thrown by a pass whose elements are no longer there. The call ends with the status. */
    public static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final RpcCode code;

        public Lost(RpcStatus status) {
            super(status.message());
            code = status.code();
        }

        public RpcStatus status() {
            return new RpcStatus(code, String.valueOf(getMessage()));
        }
    }

    /** One pass over the elements of a large field. */
    public interface Elements {
        /**
         * Takes one short step, and charges it to the budget. Returns null if the step has found no
         * element. An element is a {@link Message}, a {@code ByteString}, a {@link LargeMessage} or
         * {@link SharedElements}.
         */
        @Nullable
        Object next(WorkBudget budget);

        boolean isDone();

        /** Returns the fields that come after the large one, once the pass is done. */
        default @Nullable Message tail() {
            return null;
        }
    }
}
