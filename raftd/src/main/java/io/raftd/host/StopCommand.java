package io.raftd.host;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftd stop}, which ends the node that holds a data directory.
 *
 * <p>Unless it is forced, the command holds {@link DirectoryLock#SAFE_STOP_BYTE} while it sends
 * SIGTERM. The node then checks its files first. If they lack data that it has in memory, it goes
 * on running, and notes an objection in its {@link RunState}.
 */
public final class StopCommand {
    private final NodeLookup lookup;
    private final Duration timeout;
    private final boolean force;
    private final VerbOutput answer;

    public StopCommand(NodeLookup lookup, Flags.Invocation invocation, VerbOutput answer) {
        this.lookup = lookup;
        this.timeout = invocation.timeout();
        this.force = invocation.force();
        this.answer = answer;
    }

    /** Returns what was done, once the node no longer runs. Otherwise throws ExitException. */
    public String run() {
        try {
            DirectoryHolder holder = lookup.find();
            if (holder != null) {
                answer.found(holder, null);
                return stop(holder);
            }
            answer.foundNone();
            Advice absence = lookup.absence();
            if (!absence.steps().isEmpty()) {
                throw ExitException.usage(absence);
            }
            return absence.problem();
        } catch (IOException e) {
            throw ExitException.usage(lookup.unreadable(e));
        }
    }

    private String stop(DirectoryHolder holder) throws IOException {
        Path data = holder.data();
        if (holder.displaced() && !force && holder.state() == null) {
            throw refusal(
                    String.valueOf(holder.process()),
                    null,
                    "its files in " + data + " were deleted or moved");
        }
        LocalProcess process = holder.process();
        if (process == null) {
            throw failure(
                    data + " is locked by a process that is not visible from here",
                    "run this command in the node's container, as the node's user");
        }
        holder.requireAwake();
        boolean isNode = process.isNode();
        boolean takesTurns = holder.state() != null && Files.isWritable(holder.lock());
        try (FileChannel lock =
                FileChannel.open(holder.lock(), takesTurns ? Set.of(READ, WRITE) : Set.of(READ))) {
            if (!force && holder.state() != null) {
                lock.lock(DirectoryLock.SAFE_STOP_BYTE, 1, true);
            }
            // A second signal would cut a graceful stop short. So only one command sends it.
            boolean first =
                    !takesTurns || lock.tryLock(DirectoryLock.LOCKED_BYTES, 1, false) != null;
            if (isNode && first && !holder.is(RunState.Phase.STOPPING)) {
                signal(process);
            }
            Polling polling = new Polling(timeout);
            while (!process.isGone()) {
                holder.requireAwake();
                requireNoObjection(holder.state(), lock);
                if (!polling.pause()) {
                    throw late(process, data, isNode);
                }
            }
            answer.foundNone();
            if (isNode) {
                answer.changed();
            }
            requireNoObjection(holder.state(), lock);
        }
        return isNode ? "stopped " + process + " on " + data : "no node is running on " + data;
    }

    private static void signal(LocalProcess process) {
        if (!process.handle().destroy() && !process.isGone()) {
            String user = process.handle().info().user().orElse("another user");
            throw failure(
                    "no permission to signal " + process + ", which runs as " + user,
                    NodeLookup.AS_OWNER);
        }
    }

    private void requireNoObjection(@Nullable RunState before, FileChannel lock)
            throws IOException {
        RunState now = RunState.parse(DirectoryLock.read(lock).note());
        if (force || before == null || now == null || now.objections() <= before.objections()) {
            return;
        }
        throw now.phase() == RunState.Phase.STOPPING
                ? ExitException.incomplete(now.loss())
                : refusal(now.node(), now, now.loss());
    }

    private static ExitException refusal(String node, @Nullable RunState state, String loss) {
        String raftctl = "raftctl " + (state == null ? "" : "-e " + state.address() + " ");
        return failure(
                node + " was not stopped, because its memory may hold the last copy of the data: "
                        + loss,
                "save that copy: " + raftctl + "snapshot save rescue.snap --stale",
                "to see how to recover: " + raftctl + "doctor",
                "to stop the node anyway, add --force");
    }

    private ExitException late(LocalProcess process, Path data, boolean isNode) {
        String problem =
                process + " still holds " + data + " after " + Phrases.duration(timeout.toMillis());
        return isNode
                ? failure(
                        problem,
                        "if the node's messages say that it is rewriting lost files, wait and run"
                                + " this command again",
                        "otherwise: kill -KILL " + process.pid())
                : failure(
                        problem + ", but is not a raftd process",
                        "to see what it is: ps -f -p " + process.pid());
    }

    private static ExitException failure(String problem, String... next) {
        return new ExitException(ExitCode.IN_USE, problem, next);
    }
}
