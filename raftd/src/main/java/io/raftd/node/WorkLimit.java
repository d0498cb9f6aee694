package io.raftd.node;

/**
 * Limits the work of the commands that wait to be applied, so that a new command, such as the
 * renewal of a lease, never waits long behind them. Costly and cheap commands have a limit each, so
 * that the former cannot lock the latter out.
 */
final class WorkLimit {
    /** The keys that the pending commands of one kind may visit. That takes up to half a second. */
    static final long MAX_VISITS = 1_000_000;

    private static final long CHEAP_VISITS = 1000;

    private long cheap;
    private long costly;

    /** Returns whether a command fits. One of any cost does if no other of its kind is pending. */
    boolean admits(long visits) {
        long pending = visits > CHEAP_VISITS ? costly : cheap;
        return pending == 0 || pending + visits <= MAX_VISITS;
    }

    /** Adds the visits of a command, or takes them away if they are negative. */
    void add(long visits) {
        if (Math.abs(visits) > CHEAP_VISITS) {
            costly += visits;
        } else {
            cheap += visits;
        }
    }
}
