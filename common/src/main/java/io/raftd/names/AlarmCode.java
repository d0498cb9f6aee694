package io.raftd.names;

import org.jspecify.annotations.Nullable;

/** A problem that a node reports about itself. */
public enum AlarmCode implements Named {
    NO_SPACE("disk full"),
    DIVERGED("diverged"),
    CERTIFICATE_EXPIRES("cert expires"),
    CERTIFICATE_UNUSABLE("cert unusable"),
    ACCEPTS_PLAIN("accepts plain"),
    ACCEPTS_ANONYMOUS("open to all"),
    RELOAD_FAILED("reload failed"),
    RULE_MATCHES_NOTHING("useless rule"),
    DISK_STALLED("disk stalled"),
    SNAPSHOT_DAMAGED("bad snapshot"),
    FILES_LOST("files lost"),
    DIRECTORY_LOST("no directory"),
    UNKNOWN("alarm");

    /** A few words for a table cell. */
    public final String state;

    AlarmCode(String state) {
        this.state = state;
    }

    /** Returns whether the node has stopped doing its work. */
    public boolean isCritical() {
        return this == NO_SPACE
                || this == DIVERGED
                || this == DISK_STALLED
                || this == DIRECTORY_LOST;
    }

    /** Returns the code under which raftctl and the metrics report this alarm. */
    public String findingCode() {
        return this == NO_SPACE || this == UNKNOWN ? "ALARM" : name();
    }

    @Override
    public String word() {
        return name();
    }

    public static AlarmCode of(@Nullable String word) {
        return Named.find(values(), word, UNKNOWN);
    }
}
