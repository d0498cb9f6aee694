package io.raftd.etcd.server;

import com.google.protobuf.Message;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One pass over a {@link LargeMessage} and the large messages within it, which can pause. */
final class MessagePass {
    /** Receives the parts of a message in the order of their encoding. */
    interface Visitor {
        /** Begins a message. {@code parent} is null for the outermost one. */
        void begin(@Nullable LargeMessage parent, LargeMessage message);

        /** Takes an element of the message that was begun last, and returns the work done. */
        long element(LargeMessage parent, Object element);

        void end(@Nullable LargeMessage parent, @Nullable Message tail);
    }

    private record Open(
            @Nullable LargeMessage parent, LargeMessage message, LargeMessage.Elements elements) {}

    private final ArrayDeque<Open> open = new ArrayDeque<>(2);
    private final Visitor visitor;

    MessagePass(LargeMessage message, Visitor visitor) {
        this.visitor = visitor;
        begin(null, message);
    }

    /** Continues until the budget is used up. Returns whether the pass is complete. */
    boolean advance(WorkBudget budget) {
        while (!open.isEmpty() && !budget.isUsedUp()) {
            Open top = open.element();
            if (top.elements.isDone()) {
                open.pop();
                visitor.end(top.parent, top.elements.tail());
                continue;
            }
            Object element = top.elements.next(budget);
            if (element instanceof LargeMessage nested) {
                begin(top.message, nested);
            } else if (element != null) {
                budget.spend(visitor.element(top.message, element));
            }
        }
        return open.isEmpty();
    }

    private void begin(@Nullable LargeMessage parent, LargeMessage message) {
        open.push(new Open(parent, message, message.elements().get()));
        visitor.begin(parent, message);
    }
}
