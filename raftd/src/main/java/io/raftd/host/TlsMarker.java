package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.config.TlsConfig;
import io.raftd.files.FileProblem;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in the data directory that a node has required TLS, so that a start which forgets the
 * option does not open the keys to everybody.
 */
public final class TlsMarker {
    private static final Logger log = LoggerFactory.getLogger(TlsMarker.class);

    private TlsMarker() {}

    /** Throws ExitException if the node would drop TLS without having been asked to. */
    public static void check(DaemonConfig config, SettingValues options) {
        if (config.tls() == null
                && !options.isOn(Setting.INSECURE)
                && Files.exists(config.data().resolve(DirectoryLayout.HAD_TLS))
                && Files.exists(config.data().resolve(Identity.FILE))) {
            throw ExitException.usage(
                    "the node in " + config.data()
                            + " has run with TLS before; starting it without TLS would leave its"
                            + " data unprotected",
                    "add --tls DIR",
                    "to run without TLS, add --insecure");
        }
    }

    /**
     * Marks the directory if the node requires TLS. An emptied directory loses its mark. A failure
     * only warns, because a node must be able to start on a full disk.
     */
    public static void update(DaemonConfig config, DataFiles directory) {
        TlsConfig tls = config.tls();
        try (DataFiles files = directory.forAnotherThread()) {
            boolean marked = files.stat(DirectoryLayout.HAD_TLS) != null;
            if (!marked && tls != null && !tls.acceptsPlain()) {
                files.create(DirectoryLayout.HAD_TLS);
                files.fsync(DirectoryLayout.HAD_TLS);
                files.fsyncDirectory("");
            } else if (marked && tls == null && files.stat(Identity.FILE) == null) {
                files.delete(DirectoryLayout.HAD_TLS);
            }
        } catch (IOException e) {
            log.warn(
                    "cannot update {} in the data directory: {}",
                    DirectoryLayout.HAD_TLS,
                    FileProblem.reason(e));
        }
    }
}
