package io.raftd.node.port;

import io.raftd.capacity.MemoryPlan;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;

import java.io.Serial;

/** Thrown instead of building a state that cannot fit into this node's heap. */
public final class StateTooLarge extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final long bytes;

    /** {@code bytes} is the size of the state, as {@link StateMachine#heapBytes} counts it. */
    public StateTooLarge(long bytes) {
        super(advice(bytes).toString());
        this.bytes = bytes;
    }

    public Advice advice() {
        return advice(bytes);
    }

    private static Advice advice(long bytes) {
        return Advice.of(
                "the heap is too small for a state of at least " + Phrases.size(bytes),
                "start the node with " + MemoryPlan.settingFor(bytes));
    }
}
