package io.raftd.tls;

import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reports an unusable or rejected certificate. The message is one line that names the certificate,
 * the problem and the remedy. The message never contains key material.
 */
public final class TlsException extends IOException {
    private final Advice advice;

    public TlsException(String problem, String remedy) {
        this(problem, Step.of(remedy));
    }

    public TlsException(String problem, Step remedy) {
        this(Advice.of(problem, remedy));
    }

    private TlsException(Advice advice) {
        super(advice.toString());
        this.advice = advice;
    }

    public Advice advice() {
        return advice;
    }

    /** Returns the TlsException among the causes of a failed handshake, or null. */
    public static @Nullable TlsException within(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TlsException found) {
                return found;
            }
        }
        return null;
    }
}
