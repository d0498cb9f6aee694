package io.raftd.kv.command;

import io.raftd.accounts.Accounts;

import java.util.Arrays;

/**
 * The payload of a COMMAND log entry: a command and its session stamp. The stamp lets the store
 * recognize a retry of the command. {@link CommandCodec} defines the encoding.
 *
 * @param caller who has sent the command, as UTF-8, or nothing. It is only for people to read.
 * @param checkedAt the revision of the users and roles that allowed the command
 */
public record Proposal(SessionStamp stamp, Command command, byte[] caller, long checkedAt) {
    static final byte[] NO_CALLER = {};

    /** A longer name is cut. */
    static final int MAX_CALLER_BYTES = 255;

    public Proposal {
        caller =
                caller.length > MAX_CALLER_BYTES ? Arrays.copyOf(caller, MAX_CALLER_BYTES) : caller;
    }

    public Proposal(SessionStamp stamp, Command command, byte[] caller) {
        this(stamp, command, caller, 0);
    }

    /** Returns a proposal that the leader makes itself, on the strength of these accounts. */
    public static Proposal checked(Command command, long checkedAt) {
        return new Proposal(SessionStamp.NONE, command, NO_CALLER, checkedAt);
    }

    /**
     * Returns whether a right was taken away after the command was allowed. The leader's own
     * maintenance needs no rights.
     */
    public boolean isOutdated(Accounts accounts) {
        return checkedAt < accounts.restrictedAt()
                && !(command instanceof MvccCommand.Expire
                        || command instanceof MvccCommand.LimitHistory
                        || command instanceof MvccCommand.TrimHistory);
    }

    public Proposal(SessionStamp stamp, Command command) {
        this(stamp, command, NO_CALLER);
    }

    /**
     * Returns whether the command belongs to a client session. If so, the store executes the
     * command at most once, even if the client retries it.
     */
    public boolean hasSession() {
        return !(command instanceof MvccCommand && stamp.equals(SessionStamp.NONE));
    }
}
