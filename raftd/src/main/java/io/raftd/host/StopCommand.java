package io.raftd.host;

import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.files.FileProblem;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/** Implements {@code raftd stop}, which ends the node that holds a data directory. */
public final class StopCommand {
    private static final String AS_OWNER = "run this command as the node's user, or as root";

    private final Path data;
    private final Duration timeout;

    public StopCommand(Path data, Duration timeout) {
        this.data = data;
        this.timeout = timeout;
    }

    /**
     * Returns what was done, once no node runs on the directory. Otherwise throws ExitException.
     */
    public String run() {
        try {
            DirectoryHolder holder = DirectoryHolder.of(data);
            return holder == null ? withoutHolder() : stop(holder);
        } catch (IOException e) {
            throw ExitException.usage(
                    "cannot look for a node in " + data + ": " + FileProblem.reason(e),
                    e instanceof AccessDeniedException
                            ? AS_OWNER
                            : "give --data the node's directory");
        }
    }

    private String stop(DirectoryHolder holder) throws IOException {
        LocalProcess process = holder.process();
        if (process == null) {
            throw failure(
                    data + " is held by a process that cannot be seen from here",
                    "run this command in the node's container, and as its user");
        }
        holder.requireAwake(data);
        boolean isNode = process.isNode();
        // A second signal would cut a graceful stop short. So only one command sends it.
        try (FileChannel turn = holder.state() != null && Files.isWritable(holder.lock())
                ? FileChannel.open(holder.lock(), StandardOpenOption.WRITE)
                : null) {
            boolean first =
                    turn == null || turn.tryLock(DirectoryLock.LOCKED_BYTES, 1, false) != null;
            if (isNode && first && !holder.is(RunState.Phase.STOPPING)) {
                signal(process);
            }
            awaitEnd(holder, process, isNode);
        }
        return isNode ? "stopped " + process + " on " + data : "no node runs on " + data;
    }

    private static void signal(LocalProcess process) {
        if (!process.handle().destroy() && !process.isGone()) {
            String user = process.handle().info().user().orElse("another user");
            throw failure(
                    "no permission to signal " + process + ", which runs as " + user, AS_OWNER);
        }
    }

    private void awaitEnd(DirectoryHolder holder, LocalProcess process, boolean isNode) {
        Polling polling = new Polling(timeout);
        while (!process.isGone()) {
            holder.requireAwake(data);
            if (!polling.pause()) {
                throw late(process, isNode);
            }
        }
    }

    private ExitException late(LocalProcess process, boolean isNode) {
        String problem =
                process + " still holds " + data + " after " + Phrases.duration(timeout.toMillis());
        return isNode
                ? failure(
                        problem,
                        "read its messages; if it is writing lost files anew,"
                                + " run this command again",
                        "otherwise: kill -KILL " + process.pid())
                : failure(
                        problem + ", and is not raftd",
                        "to see what it is: ps -f -p " + process.pid());
    }

    /** A node whose directory was deleted may have the last copy of the data in its memory. */
    private String withoutHolder() throws IOException {
        for (Path lock : DirectoryLock.files(data.toFile().getCanonicalFile().toPath())) {
            Optional<LocalProcess> node =
                    FileLocks.ownerOfDeleted(lock).filter(LocalProcess::isNode);
            if (node.isPresent()) {
                throw failure(
                        node.get() + " still runs, but its files in " + data + " were deleted",
                        "ask raftctl doctor whether the data in its memory is needed",
                        "to stop it: kill " + node.get().pid());
            }
        }
        return "no node runs on " + data + (Files.exists(data) ? "" : ", which does not exist");
    }

    private static ExitException failure(String problem, String... next) {
        return new ExitException(ExitCode.IN_USE, problem, next);
    }
}
