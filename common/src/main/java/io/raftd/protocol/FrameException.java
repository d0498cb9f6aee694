package io.raftd.protocol;

import io.raftd.text.Advice;

import java.io.IOException;

/**
 * Signals that the received bytes are not a valid or permitted frame. The connection must be
 * closed.
 */
public final class FrameException extends IOException {
    private final ErrorCode code;
    private final Advice advice;

    public FrameException(ErrorCode code, String message) {
        this(code, Advice.of(message));
    }

    public FrameException(ErrorCode code, Advice advice) {
        super(advice.toString());
        this.code = code;
        this.advice = advice;
    }

    /** Returns the parts of the message. */
    public Advice advice() {
        return advice;
    }

    /** Returns the code to send back in a REFUSED frame. */
    public ErrorCode code() {
        return code;
    }

    /**
     * Creates the exception for a wrong magic number. If the bytes look like TLS or HTTP, the
     * message says so.
     */
    static FrameException notAFrame(int word) {
        String guess = "";
        if (word >>> 16 == 0x1603) {
            guess = ", a TLS hello";
        } else if (isLetters(word)) {
            guess = ", perhaps HTTP";
        }
        return new FrameException(
                ErrorCode.INVALID, "not a raftd frame: begins with %08x%s".formatted(word, guess));
    }

    private static boolean isLetters(int word) {
        for (int shift = 24; shift >= 0; shift -= 8) {
            int c = word >>> shift & 0xff;
            if (c != ' ' && (c < 'A' || c > 'Z')) {
                return false;
            }
        }
        return true;
    }
}
