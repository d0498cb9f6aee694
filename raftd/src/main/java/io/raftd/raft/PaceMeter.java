package io.raftd.raft;

/**
 * Measures a peer's {@link Pace} in rounds (Raft dissertation 4.2.1). A round ends when the peer
 * has stored what was committed at its start.
 */
final class PaceMeter {
    private long target;
    private long roundStart;
    private long lastRound = -1;
    private long stored;
    private long storedAt;

    PaceMeter(long lastIndex, long now) {
        target = lastIndex;
        roundStart = now;
        storedAt = now;
    }

    /**
     * Takes the peer's state at the end of a turn.
     *
     * @param snapshotBytes how much of a snapshot it has received
     * @param owes whether it answers, and lacks entries
     */
    void observe(long now, long match, long snapshotBytes, long commit, boolean owes) {
        if (!owes || match + snapshotBytes != stored) {
            stored = match + snapshotBytes;
            storedAt = now;
        }
        if (match > 0 && match >= Math.min(target, commit)) {
            lastRound = match >= commit ? 0 : now - roundStart;
            target = commit;
            roundStart = now;
        }
    }

    Pace pace(long now, long limit) {
        long lag = Math.max(lastRound, now - roundStart);
        return new Pace(lastRound < 0 && lag <= limit ? null : lag, now - storedAt, limit);
    }
}
