package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.files.FileProblem;
import io.raftd.storage.Identity;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node that {@code raftd stop}, {@code status} or {@code reload} is meant for.
 *
 * <p>{@code --pid} and {@code --data} name it directly. Otherwise it is the node that runs on the
 * directory in the configuration file. But that file may have been edited or deleted since the
 * start, so a value that cannot be used counts as absent, and if there is no such node, it is the
 * one that was started with the file. If it is unclear which is meant, the command touches none.
 */
public final class NodeLookup {
    static final String AS_OWNER = "run this command as the node's user, or as root";

    /** The flags in which nodes differ that share a file, unless they have their own --data. */
    private static final List<Setting> IDENTIFYING = List.of(Setting.ID, Setting.LISTEN);

    private final Flags.Invocation invocation;
    private final Map<Setting, String> flags;

    /** The command's settings, without those of its file if that cannot be read. */
    private SettingValues options;

    private @Nullable ExitException fileProblem;

    /** Uses settings that were already read, because a file may be readable only once. */
    NodeLookup(Flags.Invocation invocation, SettingValues options) {
        this.invocation = invocation;
        this.flags = invocation.flags();
        this.options = options;
    }

    public NodeLookup(Flags.Invocation invocation) {
        this.invocation = invocation;
        flags = invocation.flags();
        try {
            options = SettingValues.of(flags, Map.of(), invocation.config());
        } catch (ExitException e) {
            options = SettingValues.of(flags, Map.of(), null);
            fileProblem = e;
        }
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
        return file == null || flags.containsKey(Setting.DATA) ? on(data()) : withFile(file);
    }

    /** A node goes on after its directory was deleted or moved. */
    private static @Nullable DirectoryHolder on(Path data) throws IOException {
        DirectoryHolder holder = DirectoryHolder.of(data);
        return holder == null ? DirectoryHolder.formerOf(data) : holder;
    }

    private @Nullable DirectoryHolder withFile(Path file) throws IOException {
        Path data = usable(Setting.DATA, DaemonConfig::data);
        DirectoryHolder named = data == null ? null : on(data);
        if (named != null && !hasOtherId(named)) {
            return named;
        }
        List<DirectoryHolder> candidates = startedWith(file);
        if (candidates.size() == 1 && repeatsIdentity(candidates.getFirst().commandLine())) {
            return candidates.getFirst();
        }
        if (!candidates.isEmpty()) {
            throw ExitException.usage(
                    Phrases.count(candidates.size(), "node was", "nodes were") + " started with "
                            + file + ", but that file no longer identifies a single running node",
                    "specify the node that you mean: "
                            + Phrases.or(candidates.stream()
                                    .map(node -> "--data " + ShellWord.of(node.data()))
                                    .toList()));
        }
        if (named == null) {
            return on(data());
        }
        // The file's id has been edited, or a flag of the node overrides it.
        NodeCommandLine node = named.commandLine();
        if (node != null && file.equals(node.file()) && !flags.containsKey(Setting.ID)) {
            return named;
        }
        String running = Objects.requireNonNull(named.state()).id();
        throw new ExitException(
                ExitCode.IN_USE,
                "the options specify node " + id() + ", but the node running on " + named.data()
                        + " is " + running,
                "correct " + file + ", or if you mean " + running + ", use --data "
                        + ShellWord.of(named.data()));
    }

    /** Returns the nodes that were started with the file, without those that are clearly others. */
    private List<DirectoryHolder> startedWith(Path file) throws IOException {
        List<DirectoryHolder> found = new ArrayList<>();
        for (NodeCommandLine node : mayBeMeant()) {
            DirectoryHolder holder = file.equals(node.file()) && node.process().sees(file)
                    ? DirectoryHolder.of(node.process())
                    : null;
            if (holder != null && !hasOtherId(holder)) {
                found.add(holder);
            }
        }
        return found;
    }

    /**
     * Returns the running nodes whose flags do not contradict those of the command. A node in a
     * container is left out, because the same path usually means another file there.
     */
    private List<NodeCommandLine> mayBeMeant() throws IOException {
        List<NodeCommandLine> nodes = new ArrayList<>();
        for (LocalProcess process : FileLocks.owners()) {
            NodeCommandLine node = NodeCommandLine.of(process);
            if (node != null
                    && isSamePath(flags.get(Setting.DATA), node.flags().get(Setting.DATA))
                    && IDENTIFYING.stream().noneMatch(setting -> differ(setting, node))
                    && (process.isInspectable()
                            ? process.sees(Path.of("/"))
                            : process.ownPid() == process.pid())) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    private boolean differ(Setting setting, NodeCommandLine node) {
        String theirs = node.flags().get(setting);
        if (setting == Setting.ID) {
            return theirs != null && id() != null && !theirs.equals(id());
        }
        return flags.containsKey(setting) && !flags.get(setting).equals(theirs);
    }

    private static boolean isSamePath(@Nullable Object one, @Nullable Object other) {
        return one == null || other == null
                ? one == null && other == null
                : Path.of(one.toString())
                        .normalize()
                        .equals(Path.of(other.toString()).normalize());
    }

    private boolean repeatsIdentity(@Nullable NodeCommandLine node) {
        return node != null
                && IDENTIFYING.stream()
                        .filter(node.flags()::containsKey)
                        .allMatch(flags::containsKey);
    }

    private boolean hasOtherId(DirectoryHolder holder) {
        return holder.state() != null && id() != null && !holder.state().id().equals(id());
    }

    private @Nullable String id() {
        return usable(Setting.ID, DaemonConfig::id);
    }

    @Nullable
    Path pidFile() {
        return usable(Setting.PID_FILE, DaemonConfig::pidFile);
    }

    /** Returns the value of the flag, or else that of the file if it can be used, or else null. */
    private <T> @Nullable T usable(Setting setting, Function<SettingValues, @Nullable T> parser) {
        try {
            return parser.apply(options);
        } catch (ExitException unusable) {
            if (flags.containsKey(setting)) {
                throw unusable;
            }
            return null;
        }
    }

    private Path data() {
        if (!options.has(Setting.DATA) && fileProblem != null) {
            throw ExitException.usage(fileProblem
                    .advice()
                    .then(Step.of("or specify the node by its directory: --data DIR")));
        }
        return DaemonConfig.data(options);
    }

    /** Says where {@link #find} has found no node. */
    String nobody() {
        if (invocation.pid() != null) {
            return "no node is running as process " + invocation.pid();
        }
        return "no node is running on " + data()
                + (Files.exists(data()) ? "" : ", which does not exist");
    }

    /**
     * Returns {@link #nobody}, with a next step if the words lead to no node's data, but a running
     * node was started with the same options. That node may be meant, or belong to another cluster.
     */
    Advice absence() throws IOException {
        if (invocation.pid() != null || Files.exists(data().resolve(Identity.FILE))) {
            return Advice.of(nobody());
        }
        boolean hasFile = NodeCommandLine.realFile(invocation.config()) != null;
        List<String> steps = new ArrayList<>();
        for (NodeCommandLine node : mayBeMeant()) {
            if (flags.containsKey(Setting.DATA)
                    || hasFile && isSamePath(invocation.config(), node.config())) {
                LocalProcess process = node.process();
                DirectoryHolder holder =
                        process.isInspectable() ? DirectoryHolder.of(process) : null;
                if (holder == null || !flags.containsKey(Setting.ID) || !hasOtherId(holder)) {
                    steps.add("if you mean " + process + ": --data "
                            + (holder == null ? "DIR" : ShellWord.of(holder.data())));
                }
            }
        }
        return steps.isEmpty()
                ? Advice.of(nobody())
                : Advice.of(
                        nobody() + "; however, a node that was started with the same options is"
                                + " still running",
                        steps.toArray(String[]::new));
    }

    /** Explains a failure to read a node's lock or process. */
    Advice unreadable(IOException cause) {
        Path data = usable(Setting.DATA, DaemonConfig::data);
        return Advice.of(
                "cannot check whether a node is running" + (data == null ? "" : " on " + data)
                        + ": " + FileProblem.reason(cause),
                cause instanceof AccessDeniedException
                        ? AS_OWNER
                        : "set --data to the node's directory");
    }
}
