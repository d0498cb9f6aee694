package io.raftd.host;

import io.raftd.config.ConfigFile;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.files.FileKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options with which a running node was started. The kernel has them, so they are known for a
 * node of any release, and no edit of a file changes them.
 *
 * @param config the value of {@code --config}, which may be relative to the node's working
 *     directory
 * @param detached whether the launcher has put the node in the background
 */
record NodeCommandLine(
        LocalProcess process,
        Map<Setting, String> flags,
        @Nullable Path config,
        boolean detached) {
    /** Returns null if the process is not raftd, or if its options cannot be understood. */
    static @Nullable NodeCommandLine of(LocalProcess process) {
        List<String> arguments = process.nodeArguments();
        if (arguments == null) {
            return null;
        }
        try {
            Flags.Invocation started = new Flags("").parseRunning(arguments.toArray(String[]::new));
            return new NodeCommandLine(
                    process, started.flags(), started.config(), started.detach());
        } catch (ExitException ofAnotherRelease) {
            return null;
        }
    }

    /**
     * Returns the real path of a configuration file, which need not exist any more. Returns null
     * for standard input and other descriptors, whose names mean something else in each process.
     */
    static @Nullable Path realFile(@Nullable Path config) {
        try {
            return config == null
                            || config.equals(ConfigFile.STDIN)
                            || List.of(FileKind.STREAM, FileKind.CLOSED)
                                    .contains(FileKind.of(config))
                    ? null
                    : config.toFile().getCanonicalFile().toPath();
        } catch (IOException unreachable) {
            return null;
        }
    }

    /** Returns the {@link #realFile} that the node rereads, or null if that is none or unknown. */
    @Nullable
    Path file() {
        if (config == null || config.isAbsolute() || config.equals(ConfigFile.STDIN)) {
            return realFile(config);
        }
        Path cwd = process.workingDirectory().orElse(null);
        return cwd == null ? null : realFile(cwd.resolve(config));
    }

    /** Returns whether the node has a configuration file that this process cannot read again. */
    boolean hasHiddenFile() {
        return config != null && file() == null;
    }

    /** Returns the flags, with each path as the node's working directory makes it. */
    Map<Setting, String> resolvedFlags() {
        Map<Setting, String> resolved = new HashMap<>(flags);
        process.workingDirectory()
                .ifPresent(cwd -> resolved.replaceAll((setting, value) ->
                        setting.isPath() ? cwd.resolve(value).toString() : value));
        return resolved;
    }

    /** Returns the configuration file as the node names it, or null like {@link #file}. */
    @Nullable
    Path namedFile() {
        return config == null || file() == null
                ? null
                : process.workingDirectory().orElse(config).resolve(config);
    }

    /** Returns the settings that a reload would give the node if it also had these flags. */
    SettingValues settingsWith(Map<Setting, String> more) {
        Map<Setting, String> all = resolvedFlags();
        all.putAll(more);
        try {
            return SettingValues.of(all, process.environment(), namedFile());
        } catch (ExitException reportedByTheReload) {
            return SettingValues.of(all, process.environment(), null);
        }
    }
}
