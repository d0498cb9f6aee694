package io.raftd.host;

import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Protection;
import io.raftd.config.SettingValues;
import io.raftd.logging.SystemdJournal;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.Advice;
import io.raftd.text.TerminalText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Implements {@code raftd status} and {@code raftd reload}. Init scripts call them, so their exit
 * codes are those of the Linux Standard Base.
 */
public final class InitCommands {
    private static final int DEAD_WITH_PID_FILE = 1;
    private static final int NOT_RUNNING = 3;
    private static final int UNKNOWN = 4;

    private static final int RELOAD_FAILED = 1;
    private static final int INVALID_ARGUMENT = 2;
    private static final int NO_PERMISSION = 4;
    private static final int NOT_CONFIGURED = 6;
    private static final int NOTHING_TO_RELOAD = 7;

    private final Flags.Invocation invocation;
    private final NodeLookup lookup;
    private final VerbOutput answer;

    /** An exit code, and the text that explains it. */
    private record Outcome(int exit, String text) {}

    public InitCommands(Flags.Invocation invocation, VerbOutput answer) {
        this.invocation = invocation;
        this.lookup = new NodeLookup(invocation);
        this.answer = answer;
    }

    /** Says whether the node runs, which is no word on its cluster. Returns the exit code. */
    public int status() {
        Outcome outcome = look();
        answer.print(outcome.exit, outcome.text);
        answer.warnOfRestart();
        return outcome.exit;
    }

    /** Makes the node reload, and says how that went. Returns the exit code. */
    public int reload() throws InterruptedException {
        Outcome outcome = tryReload();
        if (outcome.exit == 0) {
            answer.print(0, outcome.text);
        } else {
            String lines = outcome.text
                    .lines()
                    .map(line -> TerminalText.escape(line) + "\n")
                    .collect(Collectors.joining());
            System.err.print(SystemdJournal.STDERR.mark(Level.ERROR, "raftd: " + lines));
            answer.failed(outcome.exit, outcome.text);
        }
        return outcome.exit;
    }

    /** Finds the node, and notes it in the answer. */
    private @Nullable DirectoryHolder find() throws IOException {
        DirectoryHolder holder = lookup.find();
        if (holder == null) {
            answer.foundNone();
        } else {
            answer.found(holder, wanted(holder.commandLine()));
        }
        return holder;
    }

    /** A node runs even if its file has become unreadable or invalid. */
    private @Nullable SettingValues wanted(@Nullable NodeCommandLine node) {
        try {
            return node == null ? null : new ReloadOptions(invocation, node).wanted();
        } catch (IOException | ExitException reportedByAReload) {
            return null;
        }
    }

    private Outcome look() {
        try {
            DirectoryHolder holder = find();
            if (holder == null) {
                Path pidFile = lookup.pidFile();
                return pidFile != null && Files.exists(pidFile)
                        ? new Outcome(
                                DEAD_WITH_PID_FILE,
                                lookup.nobody() + ", but " + pidFile + " exists")
                        : new Outcome(NOT_RUNNING, lookup.absence().text());
            }
            String doubt = doubt(holder);
            RunState state = holder.state();
            if (doubt != null || state == null) {
                return doubt != null
                        ? new Outcome(UNKNOWN, doubt)
                        : new Outcome(
                                0,
                                "a node is running on " + holder.data() + " as "
                                        + holder.process());
            }
            String activity = switch (state.phase()) {
                case STARTING -> " is starting as ";
                case READY -> " runs as ";
                case STOPPING -> " is stopping as ";
            };
            return new Outcome(0, state.node() + activity + holder.process());
        } catch (IOException e) {
            return new Outcome(UNKNOWN, lookup.unreadable(e).text());
        } catch (ExitException e) {
            return new Outcome(UNKNOWN, e.advice().text());
        }
    }

    /** Sends the node SIGHUP, and waits until it has noted the result in its lock. */
    private Outcome tryReload() throws InterruptedException {
        try {
            DirectoryHolder holder = find();
            if (holder == null) {
                return new Outcome(NOTHING_TO_RELOAD, lookup.absence().text());
            }
            String doubt = doubt(holder);
            LocalProcess process = holder.process();
            if (doubt != null || process == null) {
                return new Outcome(RELOAD_FAILED, String.valueOf(doubt));
            }
            NodeCommandLine node = holder.commandLine();
            ReloadOptions options = node == null ? null : new ReloadOptions(invocation, node);
            Advice refusal = options == null ? null : options.refusal();
            if (refusal != null) {
                return new Outcome(INVALID_ARGUMENT, refusal.text());
            }
            Outcome outcome = hangUp(holder, process, options == null ? "" : options.remark());
            DirectoryHolder reloaded = find();
            if (reloaded != null && !hasSameSettings(holder.state(), reloaded.state())) {
                answer.changed();
            }
            Protection wanted =
                    options == null || outcome.exit != 0 ? null : options.wantedProtection();
            Advice lacking = wanted == null || reloaded == null ? null : reloaded.lacking(wanted);
            return lacking == null ? outcome : new Outcome(NOT_CONFIGURED, lacking.text());
        } catch (IOException e) {
            return new Outcome(NO_PERMISSION, lookup.unreadable(e).text());
        } catch (ExitException e) {
            return new Outcome(NOT_CONFIGURED, e.advice().text());
        }
    }

    /** If the node has noted no state, its settings may have changed. */
    private static boolean hasSameSettings(@Nullable RunState before, @Nullable RunState after) {
        return before != null
                && after != null
                && Objects.equals(before.settings(), after.settings());
    }

    private Outcome hangUp(DirectoryHolder holder, LocalProcess process, String remark)
            throws IOException, InterruptedException {
        try (FileChannel lock = FileChannel.open(holder.lock())) {
            RunState.Reload before = holder.state() == null ? null : lastReload(lock);
            if (!process.hangUp()) {
                return new Outcome(
                        NO_PERMISSION,
                        Advice.of("cannot signal " + process, NodeLookup.AS_OWNER)
                                .text());
            }
            if (before == null) {
                return new Outcome(
                        0,
                        "sent SIGHUP to " + process + "; check the node's messages for the result"
                                + remark);
            }
            Polling polling = new Polling(invocation.timeout());
            do {
                RunState.Reload reload = lastReload(lock);
                if (reload != null && reload.count() > before.count()) {
                    return reload.failed()
                            ? new Outcome(
                                    NOT_CONFIGURED, reload.text() + "\n  The node keeps running.")
                            : new Outcome(0, reload.text() + remark);
                }
            } while (!process.isGone() && polling.pause());
        }
        String problem = process.isGone() ? " exited during the reload" : " did not reload in time";
        return new Outcome(
                RELOAD_FAILED,
                Advice.of(process + problem, "check the node's messages").text());
    }

    private static RunState.@Nullable Reload lastReload(FileChannel lock) throws IOException {
        RunState state = RunState.parse(DirectoryLock.read(lock).note());
        return state == null ? null : state.reload();
    }

    /** Returns why the holder is not known to be a working node, or null. */
    private static @Nullable String doubt(DirectoryHolder holder) {
        Path data = holder.data();
        LocalProcess process = holder.process();
        if (process == null) {
            return data
                    + " is locked by a process that is not visible from here\n  next: run this"
                    + " command in the node's container, as the node's user";
        }
        if (process.isFrozen()) {
            return process + " has locked " + data
                    + ", but is suspended by a signal\n  next: kill -CONT " + process.pid();
        }
        return process.isNode()
                ? null
                : process + " has locked " + data + ", but is not a raftd process";
    }
}
