package io.raftd.raft.model;

/** The kind of payload in a log entry. The codes are stored on disk and must never be reused. */
public enum EntryType {
    /**
     * A new leader's first entry. Committing it also commits the entries left by earlier terms
     * (Raft dissertation 6.4). Its payload is an {@link ElectionResult}.
     */
    NOOP(1),
    /** A cluster configuration, encoded by {@link ConfigurationCodec}. */
    CONFIGURATION(2),
    /** A state machine command. The consensus core does not interpret it. */
    COMMAND(3);

    private static final EntryType[] BY_CODE = {null, NOOP, CONFIGURATION, COMMAND};

    private final byte code;

    EntryType(int code) {
        this.code = (byte) code;
    }

    public byte code() {
        return code;
    }

    static boolean isKnown(byte code) {
        return code > 0 && code < BY_CODE.length;
    }

    public static EntryType of(byte code) {
        if (!isKnown(code)) {
            throw new IllegalArgumentException(
                    "entry type " + code + " is not supported by this release");
        }
        return BY_CODE[code];
    }
}
