package io.raftd.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls and results of all clients in a test run, and checks them for linearizability.
 * This class is thread-safe. All times must be nanoseconds from the same monotonic clock.
 */
public final class History {
    /** The operations, indexed by id. The element is null for a {@link #refused} call. */
    private final List<@Nullable Operation> operations = new ArrayList<>();

    /**
     * Records the start of a call and returns its id. If no result is ever recorded, the call may
     * have taken effect at any later time, or never.
     */
    public synchronized int invoked(int client, Call call, long nanos) {
        operations.add(Operation.unknown(client, call, nanos));
        return operations.size() - 1;
    }

    /** Records the result of a call. */
    public synchronized void returned(int id, CallResult outcome, long nanos) {
        Operation asked = Objects.requireNonNull(operations.get(id));
        operations.set(
                id, new Operation(asked.client(), asked.call(), outcome, asked.invoked(), nanos));
    }

    /** Records that a call has not taken effect and never will. */
    public synchronized void refused(int id) {
        operations.set(id, null);
    }

    /** Returns the operations in invocation order, without the refused calls. */
    public synchronized List<Operation> operations() {
        List<Operation> all = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            if (operation != null) {
                all.add(operation);
            }
        }
        return all;
    }

    /**
     * Throws an AssertionError with the shortest failing prefix if the history is not linearizable.
     */
    public void check() {
        String flaw = Linearizability.flaw(operations());
        if (flaw != null) {
            throw new AssertionError(flaw);
        }
    }
}
