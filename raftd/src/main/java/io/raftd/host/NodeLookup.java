package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.files.FileProblem;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node that {@code raftd stop}, {@code status} or {@code reload} is meant for.
 *
 * <p>{@code --pid} and {@code --data} name it directly. A configuration file may have been edited
 * or deleted since the start, so {@code --config} means the node that was started with that file.
 * Only if there is none does it mean the directory that the file names now.
 */
public final class NodeLookup {
    static final String AS_OWNER = "run this command as the node's user, or as root";

    private final Flags.Invocation invocation;

    /** The command's settings, without those of its file if that has a problem. */
    private final SettingValues options;

    private final @Nullable ExitException fileProblem;

    public NodeLookup(Flags.Invocation invocation) {
        this.invocation = invocation;
        SettingValues read;
        ExitException problem = null;
        try {
            read = SettingValues.of(invocation.flags(), Map.of(), invocation.config());
        } catch (ExitException e) {
            read = SettingValues.of(invocation.flags(), Map.of(), null);
            problem = e;
        }
        options = read;
        fileProblem = problem;
    }

    /** Returns the node, or null if none runs. Throws ExitException if it is unclear which. */
    @Nullable
    DirectoryHolder find() throws IOException {
        Long pid = invocation.pid();
        if (pid != null) {
            Optional<LocalProcess> node =
                    ProcessHandle.of(pid).map(LocalProcess::new).filter(LocalProcess::isNode);
            return node.isEmpty() ? null : DirectoryHolder.of(node.get());
        }
        Path file = NodeCommandLine.realFile(invocation.config());
        return file == null || invocation.flags().containsKey(Setting.DATA)
                ? onDirectory()
                : withFile(file);
    }

    private @Nullable DirectoryHolder withFile(Path file) throws IOException {
        List<DirectoryHolder> meant = new ArrayList<>();
        AccessDeniedException hidden = null;
        for (LocalProcess process : FileLocks.owners()) {
            NodeCommandLine node = NodeCommandLine.of(process);
            // A node with its own --data may share the file with others.
            if (node == null
                    || node.flags().containsKey(Setting.DATA)
                    || !file.equals(node.file())) {
                continue;
            }
            try {
                DirectoryHolder holder = process.sees(file) ? DirectoryHolder.of(process) : null;
                if (holder != null && isMeant(node, holder)) {
                    meant.add(holder);
                }
            } catch (AccessDeniedException e) {
                // In a container, the same path usually means another file.
                hidden = process.ownPid() == process.pid() ? e : hidden;
            }
        }
        if (!meant.isEmpty()) {
            return meant.size() == 1 ? meant.get(0) : oneOf(meant, file);
        }
        DirectoryHolder holder = onDirectory();
        if (holder != null) {
            requireSameId(holder, file);
        } else if (hidden != null) {
            throw hidden;
        }
        return holder;
    }

    /**
     * Returns false if the node may be another one that shares the file. Such nodes get their ids
     * or addresses as flags, and their data from a relative path in a working directory of their
     * own.
     */
    private boolean isMeant(NodeCommandLine node, DirectoryHolder holder) {
        if (invocation.flags().containsKey(Setting.ID)) {
            return holder.state() != null && holder.state().id().equals(DaemonConfig.id(options));
        }
        return !(node.flags().containsKey(Setting.ID) || node.flags().containsKey(Setting.LISTEN))
                || node.process()
                        .workingDirectory()
                        .filter(cwd -> cwd.getParent() != null && holder.data().startsWith(cwd))
                        .filter(cwd -> !cwd.equals(Path.of("").toAbsolutePath()))
                        .isEmpty();
    }

    /** Of several nodes that were started with the file, returns the one that it describes now. */
    private DirectoryHolder oneOf(List<DirectoryHolder> nodes, Path file) throws IOException {
        DirectoryHolder named = options.has(Setting.DATA) ? onDirectory() : null;
        if (named != null && nodes.stream().anyMatch(node -> node.isSameProcess(named))) {
            return named;
        }
        throw ExitException.usage(
                nodes.size() + " nodes were started with " + file,
                "name one: "
                        + Phrases.or(nodes.stream()
                                .map(node -> "--data " + ShellWord.of(node.data()))
                                .toList()));
    }

    /** Throws ExitException if the file names the directory of another node. */
    private void requireSameId(DirectoryHolder holder, Path file) {
        RunState state = holder.state();
        NodeCommandLine node = holder.commandLine();
        boolean overridesFile = node != null
                && file.equals(node.file())
                && !invocation.flags().containsKey(Setting.ID);
        if (state == null || overridesFile || !options.has(Setting.ID)) {
            return;
        }
        String id = DaemonConfig.id(options);
        if (!id.equals(state.id())) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    "this command is for " + id + ", but " + state.id() + " runs on "
                            + holder.data(),
                    "correct " + file + ", or for " + state.id() + ": --data "
                            + ShellWord.of(holder.data()));
        }
    }

    /** A node goes on after its directory was deleted or moved. */
    private @Nullable DirectoryHolder onDirectory() throws IOException {
        if (!options.has(Setting.DATA) && fileProblem != null) {
            throw ExitException.usage(fileProblem
                    .advice()
                    .then(Step.of("or name the node by its directory: --data DIR")));
        }
        Path data = DaemonConfig.data(options);
        DirectoryHolder holder = DirectoryHolder.of(data);
        return holder == null ? DirectoryHolder.formerOf(data) : holder;
    }

    @Nullable
    Path pidFile() {
        return DaemonConfig.pidFile(options);
    }

    /** Says where {@link #find} has found no node. */
    String nobody() {
        if (invocation.pid() != null) {
            return "no node runs as process " + invocation.pid();
        }
        Path data = DaemonConfig.data(options);
        return "no node runs on " + data + (Files.exists(data) ? "" : ", which does not exist");
    }

    /** Explains a failure to read a node's lock or process. */
    Advice unreadable(IOException cause) {
        String place = options.has(Setting.DATA) ? " in " + DaemonConfig.data(options) : "";
        return Advice.of(
                "cannot look for a node" + place + ": " + FileProblem.reason(cause),
                cause instanceof AccessDeniedException
                        ? AS_OWNER
                        : "give --data the node's directory");
    }
}
