package io.raftd.names;

import org.jspecify.annotations.Nullable;

/** A problem that a node reports about itself. */
public enum AlarmCode implements Named {
    NO_SPACE,
    DIVERGED,
    CERTIFICATE_EXPIRES,
    CERTIFICATE_UNUSABLE,
    ACCEPTS_PLAIN,
    CERTIFICATE_CONSTRAINT,
    RELOAD_FAILED,
    RULE_MATCHES_NOTHING,
    UNKNOWN;

    @Override
    public String word() {
        return name();
    }

    public static AlarmCode of(@Nullable String word) {
        return Named.find(values(), word, UNKNOWN);
    }
}
