package io.raftd.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.config.ExitException;
import io.raftd.config.SettingsInEffect;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Fills the {@link LastStartFile} of a directory that 2.0.0 has used last. That release notes the
 * values of its settings in its lock. Only its process knows its heap and its configuration file.
 */
public final class Release200Settings {
    private Release200Settings() {}

    /** Saves what can be saved of the lock's note, before a node replaces that. */
    public static void preserve(Path data) throws IOException {
        Path lock = data.resolve(DirectoryLock.HIDDEN);
        if (Files.isRegularFile(lock) && isOlder(new String(Files.readAllBytes(lock), UTF_8))) {
            LastStartFile file = new LastStartFile(data);
            try {
                adopt(file, file.readOwn(DirectoryLock.HIDDEN));
            } catch (ExitException unusable) {
                file.delete();
            }
        }
    }

    /** Returns whether a lock with this content was last used by an older release. */
    static boolean isOlder(String lock) {
        return !lock.contains(DirectoryLock.REMEMBERS);
    }

    /**
     * Stores and returns the settings in the lock. Throws ExitException if it has none, because the
     * file may then be out of date.
     */
    static LastStart adopt(LastStartFile file, String lock) throws IOException {
        Path data = file.data();
        String pid = lock.substring(0, lock.indexOf('\n') + 1);
        RunState state = RunState.parse(lock.substring(pid.length()));
        SettingsInEffect noted = state == null ? null : state.settings();
        if (state == null || noted == null || state.phase() == RunState.Phase.STARTING) {
            throw ShortStart.unknown(data);
        }
        if (!state.directory().equals(RunState.nameOf(data.toRealPath()))) {
            throw ShortStart.copied(data);
        }
        String origin =
                UUID.nameUUIDFromBytes((pid + noted.line()).getBytes(UTF_8)).toString();
        LastStart last = ofProcess(data, origin, noted);
        if (last == null) {
            last = file.read();
        }
        if (last == null || !last.origin().equals(origin)) {
            last = ofNote(data, origin, noted);
        }
        file.write(last);
        return last;
    }

    private static @Nullable LastStart ofProcess(Path data, String origin, SettingsInEffect noted)
            throws IOException {
        DirectoryHolder holder = DirectoryHolder.of(data);
        NodeCommandLine node =
                holder == null || holder.state() == null ? null : holder.commandLine();
        Path directory = node == null ? null : node.process().workingDirectory().orElse(null);
        return node == null || directory == null
                ? null
                : LastStart.of(
                        node.flags(),
                        node.config(),
                        node.process().environment(),
                        directory,
                        origin,
                        noted.protection().hasTls());
    }

    private static LastStart ofNote(Path data, String origin, SettingsInEffect noted) {
        List<String> lost = noted.beyondFlags();
        if (!lost.isEmpty()) {
            throw ExitException.usage(
                    "raftd 2.0.0 did not store these settings of the node: " + Phrases.and(lost),
                    "start the node once with --config FILE and all its other options");
        }
        LastStart last = LastStart.of(
                noted.flags(), null, Map.of(), data, origin, noted.protection().hasTls());
        return new LastStart(last.options(), Map.of(), data, origin, last.tls());
    }
}
