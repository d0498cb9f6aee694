package io.raftd.etcd;

import com.google.protobuf.Message;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcResponse;
import io.raftd.etcd.rpc.RpcResponse.Small;
import io.raftd.read.Walk;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A repeated field whose elements come from a walk. If they are few, they are collected, and the
 * response is an ordinary message. Otherwise they are walked again when the response is sent.
 */
final class LongField<T> {
    private final EtcdRead read;
    private final Supplier<Walk<T>> walks;
    private final ToIntFunction<T> size;

    /** Null once it has ended, because it may hold a value from the history's files. */
    private @Nullable Walk<T> walk;

    private boolean ended;
    private @Nullable List<T> collected = new ArrayList<>();

    /** {@code walks} must yield the same elements each time. */
    LongField(EtcdRead read, Supplier<Walk<T>> walks, ToIntFunction<T> size) {
        this.read = read;
        this.walks = walks;
        this.size = size;
    }

    /** Continues until the budget is used up. Returns whether it is known if the field is short. */
    boolean collect(WorkBudget budget) {
        while (collected != null && !ended) {
            if (budget.isUsedUp()) {
                return false;
            }
            walk = walk == null ? walks.get() : walk;
            T element = walk.isDone() ? null : walk.next(budget);
            ended = walk.isDone();
            walk = ended ? null : walk;
            if (element != null) {
                int bytes = WorkBudget.KEY + size.applyAsInt(element);
                budget.spend(bytes);
                collected.add(element);
                if (!read.keeps(bytes)) {
                    collected = null;
                    walk = null;
                }
            }
        }
        return true;
    }

    /**
     * Returns the response with this field.
     *
     * @param head the fields before it
     * @param complete adds the elements of a short field, and what follows them, to {@code head}
     * @param tail gives what follows a long field, at the end of each pass
     */
    RpcResponse response(
            Message.Builder head,
            int field,
            Consumer<List<T>> complete,
            Supplier<@Nullable Message> tail) {
        if (collected != null) {
            complete.accept(collected);
            return new Small(head.build());
        }
        return new LargeMessage(head.build(), field, () -> {
            Walk<T> pass = walks.get();
            return new LargeMessage.Elements() {
                @Override
                public @Nullable Object next(WorkBudget budget) {
                    T element = pass.next(budget);
                    budget.spendCopying(element == null ? 0 : size.applyAsInt(element));
                    return element;
                }

                @Override
                public boolean isDone() {
                    return pass.isDone();
                }

                @Override
                public @Nullable Message tail() {
                    return tail.get();
                }
            };
        });
    }
}
