package io.raftd.text;

import org.jspecify.annotations.Nullable;

/** Recognizes errors of the operating system, which Java reports only by the system's own text. */
public final class SystemErrors {
    private SystemErrors() {}

    /** Returns whether the error is ECONNREFUSED: the host is up, but nothing has that port. */
    public static boolean isRefused(@Nullable String error) {
        return "connection refused".equalsIgnoreCase(error);
    }
}
