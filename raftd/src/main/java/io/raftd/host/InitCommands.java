package io.raftd.host;

import io.raftd.files.FileProblem;
import io.raftd.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftd status} and {@code raftd reload}. Init scripts call them, so their exit
 * codes are those of the Linux Standard Base.
 */
public final class InitCommands {
    private static final int DEAD_WITH_PID_FILE = 1;
    private static final int NOT_RUNNING = 3;
    public static final int UNKNOWN = 4;

    private static final int RELOAD_FAILED = 1;
    private static final int NO_PERMISSION = 4;
    public static final int NOT_CONFIGURED = 6;
    private static final int NOTHING_TO_RELOAD = 7;

    private final Path data;

    /** An exit code, and the text that explains it. */
    public record Outcome(int exit, String text) {}

    public InitCommands(Path data) {
        this.data = data;
    }

    /** Says whether a node runs on the directory. That is no word on its cluster. */
    public Outcome status(@Nullable Path pidFile) {
        try {
            DirectoryHolder holder = holder();
            if (holder == null) {
                return pidFile != null && Files.exists(pidFile)
                        ? new Outcome(DEAD_WITH_PID_FILE, nobody() + ", but " + pidFile + " exists")
                        : new Outcome(NOT_RUNNING, nobody());
            }
            String doubt = doubt(holder);
            RunState state = holder.state();
            if (doubt != null || state == null) {
                return doubt != null
                        ? new Outcome(UNKNOWN, doubt)
                        : new Outcome(0, "a node runs on " + data + " as " + holder.process());
            }
            String activity = switch (state.phase()) {
                case STARTING -> " is starting as ";
                case READY -> " runs as ";
                case STOPPING -> " is stopping as ";
            };
            return new Outcome(0, state.node() + activity + holder.process());
        } catch (IOException e) {
            return new Outcome(UNKNOWN, unreadable(e));
        }
    }

    /** Sends the node SIGHUP, and waits until it has noted the result in its lock. */
    public Outcome reload(Duration timeout) throws InterruptedException {
        try {
            DirectoryHolder holder = holder();
            if (holder == null) {
                return new Outcome(NOTHING_TO_RELOAD, nobody());
            }
            String doubt = doubt(holder);
            LocalProcess process = holder.process();
            if (doubt != null || process == null) {
                return new Outcome(RELOAD_FAILED, String.valueOf(doubt));
            }
            if (!process.hangUp()) {
                return new Outcome(
                        NO_PERMISSION,
                        "cannot signal " + process
                                + "\n  next: run this command as the node's user, or as root");
            }
            RunState before = holder.state();
            return before == null || before.reload() == null
                    ? new Outcome(0, "sent SIGHUP to " + process + "; its messages show the result")
                    : await(holder, before.reload(), new Polling(timeout));
        } catch (IOException e) {
            return new Outcome(NO_PERMISSION, unreadable(e));
        }
    }

    private static Outcome await(DirectoryHolder holder, RunState.Reload before, Polling polling)
            throws IOException {
        do {
            RunState now = DirectoryHolder.noteOf(holder.lock());
            RunState.Reload reload = now == null ? null : now.reload();
            if (reload != null && reload.count() > before.count()) {
                return reload.failed()
                        ? new Outcome(
                                NOT_CONFIGURED, reload.text() + "\n  The node goes on running.")
                        : new Outcome(0, reload.text());
            }
        } while (polling.pause());
        return new Outcome(
                RELOAD_FAILED,
                holder.process() + " has not reloaded in time\n  next: read its messages");
    }

    /** A node goes on after its directory was deleted or moved. */
    private @Nullable DirectoryHolder holder() throws IOException {
        DirectoryHolder holder = DirectoryHolder.of(data);
        return holder == null ? DirectoryHolder.formerOf(data) : holder;
    }

    /** Returns why the holder is not known to be a working node, or null. */
    private @Nullable String doubt(DirectoryHolder holder) {
        LocalProcess process = holder.process();
        if (process == null) {
            return data + " is held by a process that cannot be seen from here"
                    + "\n  next: run this command in the node's container, and as its user";
        }
        if (process.isFrozen()) {
            return process + " holds " + data + ", but is frozen by a signal"
                    + "\n  next: kill -CONT " + process.pid();
        }
        return process.isNode() ? null : process + " holds " + data + ", and is not raftd";
    }

    private String nobody() {
        return "no node runs on " + data + (Files.exists(data) ? "" : ", which does not exist");
    }

    private String unreadable(IOException cause) {
        return "cannot look for a node in " + ShellWord.of(data) + ": " + FileProblem.reason(cause)
                + "\n  next: run this command as the node's user, or as root";
    }
}
