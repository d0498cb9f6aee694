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
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node that {@code raftd stop}, {@code status} or {@code reload} is meant for.
 *
 * <p>{@code --pid} and {@code --data} name it directly. Otherwise it is the node that runs on the
 * directory in the configuration file. But that file may have been edited or deleted since the
 * start, so if there is no such node, it is the one that was started with the file. Several nodes
 * can share a file. If it is unclear which is meant, the command fails and touches none.
 */
public final class NodeLookup {
    static final String AS_OWNER = "run this command as the node's user, or as root";

    /** The flags in which nodes differ that share a file, unless they have their own --data. */
    private static final List<Setting> IDENTIFYING = List.of(Setting.ID, Setting.LISTEN);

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
        DirectoryHolder named = options.has(Setting.DATA) ? onDirectory() : null;
        if (named != null
                && !hasOtherId(named.state() == null ? null : named.state().id())) {
            return named;
        }
        List<Candidate> candidates = startedWith(file);
        if (candidates.size() == 1 && candidates.get(0).certain) {
            return candidates.get(0).holder;
        }
        if (!candidates.isEmpty()) {
            throw ExitException.usage(
                    Phrases.count(candidates.size(), "node was", "nodes were") + " started with "
                            + file + ", which no longer says where the data is",
                    "name the one that you mean: "
                            + Phrases.or(candidates.stream()
                                    .map(node -> "--data " + ShellWord.of(node.holder.data()))
                                    .toList()));
        }
        DirectoryHolder holder = named != null ? named : onDirectory();
        if (holder != null) {
            requireSameId(holder, file);
        }
        return holder;
    }

    /**
     * A running node that the command may be meant for.
     *
     * @param certain whether the command repeats the node's {@link #IDENTIFYING} flags, if any
     */
    private record Candidate(DirectoryHolder holder, boolean certain) {}

    /** Returns the nodes that were started with the file, without those that are clearly others. */
    private List<Candidate> startedWith(Path file) throws IOException {
        List<Candidate> found = new ArrayList<>();
        for (LocalProcess process : FileLocks.owners()) {
            NodeCommandLine node = NodeCommandLine.of(process);
            DirectoryHolder holder =
                    node != null && file.equals(node.file()) && !hasOtherFlags(node)
                            ? holderOf(process, file)
                            : null;
            if (node == null
                    || holder == null
                    || holder.state() != null && hasOtherId(holder.state().id())) {
                continue;
            }
            boolean certain = IDENTIFYING.stream()
                    .filter(node.flags()::containsKey)
                    .allMatch(invocation.flags()::containsKey);
            if (certain || !isStillDescribed(node, holder)) {
                found.add(new Candidate(holder, certain));
            }
        }
        return found;
    }

    /** Returns null for a node in a container, where the same path usually means another file. */
    private static @Nullable DirectoryHolder holderOf(LocalProcess process, Path file)
            throws IOException {
        try {
            return process.sees(file) ? DirectoryHolder.of(process) : null;
        } catch (AccessDeniedException e) {
            if (process.ownPid() == process.pid()) {
                throw e;
            }
            return null;
        }
    }

    private boolean hasOtherFlags(NodeCommandLine node) {
        String listen = invocation.flags().get(Setting.LISTEN);
        return node.flags().containsKey(Setting.DATA)
                || hasOtherId(node.flags().get(Setting.ID))
                || listen != null && !listen.equals(node.flags().get(Setting.LISTEN));
    }

    private boolean hasOtherId(@Nullable String id) {
        return id != null
                && options.has(Setting.ID)
                && !DaemonConfig.id(options).equals(id);
    }

    /**
     * Returns whether the file leads to the node's data from the node's own working directory. From
     * the command's, it has led elsewhere, so the command is for a node that works in this one.
     */
    private boolean isStillDescribed(NodeCommandLine node, DirectoryHolder holder)
            throws IOException {
        Path cwd = node.process().workingDirectory().orElse(null);
        Path data = cwd == null || !options.has(Setting.DATA)
                ? null
                : cwd.resolve(DaemonConfig.dataAsTyped(options));
        return data != null && Files.exists(data) && Files.isSameFile(data, holder.data());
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

    /**
     * Returns a remark to append to {@link #nobody}, or "". It names the nodes whose configuration
     * file has the same name as the command's. One of them may be meant, although nothing proves
     * it: its id may have been edited too, or its working directory be hidden from this user.
     */
    String namesakes() throws IOException {
        Path file = invocation.config();
        if (file == null
                || NodeCommandLine.realFile(file) == null
                || invocation.pid() != null
                || invocation.flags().containsKey(Setting.DATA)) {
            return "";
        }
        Path name = file.getFileName();
        List<String> nodes = new ArrayList<>();
        for (LocalProcess process : FileLocks.owners()) {
            NodeCommandLine node = NodeCommandLine.of(process);
            Path config = node == null ? null : node.config();
            if (config != null && Objects.equals(config.getFileName(), name)) {
                nodes.add(process.toString());
            }
        }
        return nodes.isEmpty()
                ? ""
                : "; if you mean " + Phrases.or(nodes) + ", started with a file named " + name
                        + ", give --data its directory";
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
