package io.raftd.history;

import org.jspecify.annotations.Nullable;

/**
 * One client call in a history, with its timing and its result.
 *
 * @param outcome the result, or null if it is unknown. A call with an unknown result may have taken
 *     effect at any time after its invocation, or never.
 * @param invoked a timestamp in nanoseconds, taken just before the request was sent
 * @param returned a timestamp in nanoseconds, taken just after the result arrived, or
 *     Long.MAX_VALUE if no result arrived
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
        Call other = new Call(call.kind(), call.key(), argument, call.expected(), call.others());
        return new Operation(client, other, outcome, invoked, returned);
    }
}
