package io.raftd.host;

import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Protection;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.config.SettingsInEffect;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.OldestRelease;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The other process that has locked a data directory. The kernel names it, because a stored process
 * id may be stale, or be one of a container.
 *
 * @param displaced whether the lock is no longer in the directory, which was deleted or moved
 * @param process null if it is hidden from this process
 * @param state null if it has noted none
 */
record DirectoryHolder(
        Path data,
        Path lock,
        boolean displaced,
        @Nullable LocalProcess process,
        @Nullable RunState state) {
    /** Returns the holder, or null if the directory is free or absent. */
    static @Nullable DirectoryHolder of(Path data) throws IOException {
        for (Path file : DirectoryLock.files(data)) {
            Optional<LocalProcess> owner = FileLocks.owner(file);
            if (owner.isEmpty() && !FileLocks.isLocked(file)) {
                continue;
            }
            DirectoryLock.Content content = DirectoryLock.read(file);
            if (owner.isEmpty()) {
                // The lock may be newer than the first look.
                owner = FileLocks.areListed()
                        ? FileLocks.owner(file)
                        : ProcessHandle.of(content.pid()).map(LocalProcess::new);
            }
            if (owner.isPresent() && isCopy(file, owner.get())) {
                throw new ExitException(
                        ExitCode.IN_USE,
                        data + " shares hard-linked files with the data directory of "
                                + owner.get(),
                        "set --data to that process's directory, or copy the directory without"
                                + " hard links");
            }
            RunState state = owner.isEmpty() ? null : stateOf(owner.get(), content);
            return new DirectoryHolder(data, file, false, owner.orElse(null), state);
        }
        return null;
    }

    /** Returns a node with the directory that it has locked, or null if it has none. */
    static @Nullable DirectoryHolder of(LocalProcess node) throws IOException {
        Optional<Path> descriptor = node.descriptor(open -> isLock(LocalProcess.target(open)));
        if (descriptor.isEmpty()) {
            if (!node.isInspectable() && node.isNode()) {
                throw new AccessDeniedException(node.toString());
            }
            return null;
        }
        Path file = LocalProcess.target(descriptor.get());
        boolean displaced = !Files.exists(file) || !Files.isSameFile(file, descriptor.get());
        Path lock = displaced ? descriptor.get() : file;
        RunState state = stateOf(node, DirectoryLock.read(lock));
        return new DirectoryHolder(
                Objects.requireNonNull(file.getParent()), lock, displaced, node, state);
    }

    /** Returns null if the note is not the owner's, but was left by an earlier process. */
    private static @Nullable RunState stateOf(LocalProcess owner, DirectoryLock.Content content) {
        return owner.ownPid() == content.pid() ? RunState.parse(content.note()) : null;
    }

    private static boolean isLock(Path file) {
        return file.getParent() != null
                && DirectoryLock.files(file.getParent()).getFirst().equals(file);
    }

    /** Returns the node that ran on a directory before that was moved or deleted, or null. */
    static @Nullable DirectoryHolder formerOf(Path data) throws IOException {
        Path real = data.toFile().getCanonicalFile().toPath();
        for (LocalProcess owner : FileLocks.owners()) {
            Optional<Path> lock = owner.isNode()
                    ? owner.descriptor(open -> wasLockOf(real, open) && owner.hasOurRoot())
                    : Optional.empty();
            if (lock.isPresent()) {
                return new DirectoryHolder(data, lock.get(), true, owner, noteOf(lock.get()));
            }
        }
        return null;
    }

    private static boolean wasLockOf(Path directory, Path descriptor) throws IOException {
        Path lock = DirectoryLock.files(directory).getFirst();
        Path target = LocalProcess.target(descriptor);
        RunState state = target.endsWith(directory.relativize(lock)) ? noteOf(descriptor) : null;
        return target.equals(lock)
                || state != null && state.directory().equals(RunState.nameOf(directory));
    }

    private static @Nullable RunState noteOf(Path lock) throws IOException {
        return RunState.parse(DirectoryLock.read(lock).note());
    }

    /** Returns whether the owner has opened this lock in another directory, as after cp -al. */
    private static boolean isCopy(Path lock, LocalProcess owner) throws IOException {
        return (int) Files.getAttribute(lock, "unix:nlink") > 1
                && owner.hasOpen(open -> Files.isSameFile(open, lock)
                        && !Files.isSameFile(owner.directoryOf(open), lock.resolveSibling(".")));
    }

    @Nullable
    NodeCommandLine commandLine() {
        return process == null ? null : NodeCommandLine.of(process);
    }

    /**
     * Returns what to tell the operator if the node is less protected than wanted, or too old to
     * tell. Otherwise returns null.
     */
    @Nullable
    Advice lacking(Protection wanted) {
        if (state == null) {
            return null;
        }
        if (state.settings() == null) {
            return OldestRelease.refusal(state.id());
        }
        List<String> missing = wanted.missingIn(state.settings().protection());
        return missing.isEmpty() ? null : Protection.notInEffect(state.id(), missing, data);
    }

    /** Returns the wanted settings that only a restart can apply, or null if that is unknown. */
    @Nullable
    List<String> needsRestart(SettingValues wanted) {
        if (state == null || state.settings() == null) {
            return null;
        }
        NodeCommandLine node = commandLine();
        return wanted.needRestart(
                state.settings().values(),
                node == null || node.hasHiddenFile() ? null : node.settingsWith(Map.of()));
    }

    /**
     * Returns the addresses at which the node listens. If it has noted none, its command line
     * stands in for them, or else {@code presumed}.
     */
    List<Endpoint> ports(SettingValues presumed) {
        SettingsInEffect settings = state == null ? null : state.settings();
        if (settings == null) {
            NodeCommandLine node = commandLine();
            settings = SettingsInEffect.of(
                    node == null || node.hasHiddenFile() ? presumed : node.settingsWith(Map.of()),
                    "");
        }
        String listen =
                state == null ? settings.value(Setting.LISTEN) : state.listen().toString();
        return Stream.of(listen, settings.value(Setting.METRICS_LISTEN))
                .filter(address -> !address.isEmpty())
                .map(Endpoint::parse)
                .toList();
    }

    boolean is(RunState.Phase phase) {
        return state != null && state.phase() == phase;
    }

    /** Throws ExitException if the holder is frozen, because waiting for it would never end. */
    void requireAwake() {
        if (process != null && process.isFrozen()) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    process + " has locked " + data + ", but is suspended by a signal",
                    "to resume it: kill -CONT " + process.pid(),
                    "to end it: kill -KILL " + process.pid());
        }
    }
}
