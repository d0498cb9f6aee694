package io.raftd.tls;

import io.raftd.text.Advice;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reports an unusable or rejected certificate. The message is one line that names the certificate,
 * the problem and the remedy. The message never contains key material.
 */
public final class TlsException extends IOException {
    private final Advice advice;

    public TlsException(String problem, String remedy) {
        super(Advice.join(problem, remedy));
        advice = Advice.of(problem, remedy);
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
