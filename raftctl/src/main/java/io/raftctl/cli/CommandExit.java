package io.raftctl.cli;

/**
 * The exit codes with which {@code raftctl lock}, {@code elect} and {@code once} report their own
 * failures. These subcommands run a program for the user (CMD) and normally exit with that
 * program's exit code. The codes here start at 123, so that they do not collide with the low exit
 * codes that most programs use.
 */
public enum CommandExit {
    LOCK_LOST(123, "the lock was lost while CMD ran"),
    LOCK_HELD(124, "the lock was not acquired within --wait"),
    NOT_STARTED(125, "raftctl failed before CMD started"),
    CANNOT_EXECUTE(126, "CMD cannot be started"),
    NO_SUCH_COMMAND(127, "CMD was not found");

    private final int exit;
    private final String meaning;

    CommandExit(int exit, String meaning) {
        this.exit = exit;
        this.meaning = meaning;
    }

    public int exit() {
        return exit;
    }

    public String meaning() {
        return meaning;
    }
}
