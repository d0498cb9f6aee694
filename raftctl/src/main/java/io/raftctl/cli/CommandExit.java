package io.raftctl.cli;

/** The exit codes of verbs that run a command. They leave the low codes to that command. */
public enum CommandExit {
    LOCK_LOST(123, "the lock was lost while CMD ran"),
    LOCK_HELD(124, "the lock was not obtained within --wait"),
    NOT_STARTED(125, "raftctl failed before CMD began"),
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
