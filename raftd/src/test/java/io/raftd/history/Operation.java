package io.raftd.history;

import org.jspecify.annotations.Nullable;

/**
 * One client call in a history, with its timing and its result.
 *
 * @param outcome the result, or null if it is unknown. Such a call may have taken effect at any
 *     time after its invocation, or never.
 * @param invoked the time in nanoseconds before the request was sent
 * @param returned the time in nanoseconds after the result arrived, or Long.MAX_VALUE if it never
 *     arrived
 */
public record Operation(
        int client, Call call, @Nullable CallResult outcome, long invoked, long returned) {
    /** Returns an operation with an unknown outcome. */
    public static Operation unknown(int client, Call call, long invoked) {
        return new Operation(client, call, null, invoked, Long.MAX_VALUE);
    }

    /** Returns whether the client received a result. */
    public boolean isKnown() {
        return outcome != null;
    }

    Operation withArgument(String argument) {
        Call other = new Call(call.kind(), call.key(), argument, call.expected());
        return new Operation(client, other, outcome, invoked, returned);
    }
}
