package io.raftd.sim;

import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;

import org.jspecify.annotations.Nullable;

/** Records the reply to a request so that a test can inspect it. A second reply fails the test. */
public final class CapturedReply<T> implements Reply<T> {
    private @Nullable T value;
    private @Nullable Refusal refusal;

    @Override
    public void done(T answer) {
        checkUnanswered();
        value = answer;
    }

    @Override
    public void refused(Refusal reason) {
        checkUnanswered();
        refusal = reason;
    }

    private void checkUnanswered() {
        Violation.unless(
                !isAnswered(),
                "a request was answered twice. The first answer had value %s and refusal %s",
                value,
                refusal);
    }

    @Override
    public boolean isAnswered() {
        return value != null || refusal != null;
    }

    /** Returns the result, or null if the request is pending or was refused. */
    @Nullable
    T value() {
        return value;
    }

    /** Returns the text of the refusal, or null if the request was not refused. */
    @Nullable
    String message() {
        return refusal == null ? null : refusal.message();
    }

    /** Returns the reason for the refusal, or null if the request was not refused. */
    public Refusal.@Nullable Reason refusal() {
        return refusal == null ? null : refusal.reason();
    }
}
