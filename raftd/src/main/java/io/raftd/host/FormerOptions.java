package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.text.ShellWord;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Tells an operator who names only the data directory how its node ran before. The node does not
 * start by these, because its directory does not record the other options, such as those for TLS.
 */
public final class FormerOptions {
    private FormerOptions() {}

    /** Throws ExitException if the id or the address is missing, and the directory knows them. */
    public static void require(SettingValues options, String verb) {
        if (!options.has(Setting.DATA) || options.has(Setting.ID) && options.has(Setting.LISTEN)) {
            return;
        }
        Path data = DaemonConfig.data(options);
        RunState last = lastRun(data);
        if (last != null) {
            throw ExitException.usage(
                    (options.has(Setting.ID) ? Setting.LISTEN : Setting.ID).flag() + " is missing",
                    "raftd " + verb + " --data " + ShellWord.of(data) + " " + last.options(),
                    "add the other options that it had, such as --tls");
        }
    }

    /** Returns what the last node on a directory has noted there, or null. */
    private static @Nullable RunState lastRun(Path data) {
        for (Path lock : DirectoryLock.files(data)) {
            try {
                RunState state = DirectoryHolder.noteOf(lock);
                if (state != null) {
                    return state;
                }
            } catch (IOException absentOrForeign) {
                return null;
            }
        }
        return null;
    }
}
