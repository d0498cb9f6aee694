package io.raftctl.cli.config;

import io.raftd.files.FileProblem;
import io.raftd.files.TomlReader;
import io.raftd.files.TomlValue;
import io.raftd.files.TypedPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a TOML file of a raftd node on this machine, to learn the cluster's addresses, the TLS
 * settings and the backup settings. The file is either the node's configuration, or the file that
 * the node writes when it runs with {@code --endpoints-file}. This class ignores the keys that
 * raftctl does not need, and leaves their validation to raftd.
 */
public final class NodeFile {
    private static final long DEFAULT_KEEP = 7;

    private final Path path;
    private final TomlValue root;

    /** Reads the file. Throws InvalidInputException if it is unreadable or not TOML. */
    public NodeFile(Path path) {
        this.path = path;
        root = TomlReader.parse(path.toString(), TomlReader.textOf(path));
    }

    /**
     * Returns the settings for connecting to the node's cluster. The node's own address is the
     * first endpoint. Returns null if the file contains no address.
     */
    public @Nullable ClusterContext context() {
        Set<String> endpoints = new LinkedHashSet<>(ownAddress());
        endpoints.addAll(items("endpoints"));
        for (String member : items("bootstrap")) {
            endpoints.add(member.substring(member.indexOf('=') + 1));
        }
        endpoints.addAll(items("join"));
        Map<String, String> tls = tls();
        return endpoints.isEmpty()
                ? null
                : new ClusterContext(
                        null,
                        path,
                        new ArrayList<>(endpoints),
                        tls.isEmpty() ? Map.of("tls", "off") : tls,
                        tls.isEmpty() && isKnownToBePlain(),
                        null,
                        false,
                        null,
                        null);
    }

    /**
     * A running node lists {@code endpoints}, and all TLS files that it has. A configuration may
     * leave those to the node's command line, so it must say {@code insecure}.
     */
    private boolean isKnownToBePlain() {
        TomlValue insecure = root.get("insecure");
        return root.get("endpoints") != null
                || insecure != null && "true".equalsIgnoreCase(String.valueOf(insecure.content()));
    }

    /** Returns the files that the node has for raftctl, or else the node's own. */
    private Map<String, String> tls() {
        TomlValue local = root.get("local-tls");
        if (local != null) {
            return Map.of("tls", absolutePath(local));
        }
        Map<String, String> tls = new HashMap<>();
        for (String key : ClusterContext.TLS_KEYS) {
            TomlValue value = root.get(key);
            if (value != null) {
                tls.put(key, absolutePath(value));
            }
        }
        return tls;
    }

    private String absolutePath(TomlValue value) {
        try {
            return TypedPath.baseOf(path)
                    .resolve(TypedPath.parse(value.text(), "raftd"))
                    .toString();
        } catch (IOException e) {
            throw value.invalid(
                    "cannot be resolved: " + FileProblem.reason(e), TypedPath.FULL_PATH);
        }
    }

    /**
     * Returns the node's own address. The address that other nodes connect to is preferred over the
     * listening address, because the node's TLS certificate lists the host that other nodes use.
     */
    private List<String> ownAddress() {
        if (root.get("advertise") != null) {
            return items("advertise");
        }
        TomlValue id = root.get("id");
        for (String member : items("bootstrap")) {
            if (id != null && member.startsWith(id.content() + "=")) {
                return List.of(member.substring(member.indexOf('=') + 1));
            }
        }
        return items("listen");
    }

    public @Nullable String id() {
        TomlValue id = root.get("id");
        return id == null ? null : String.valueOf(id.content());
    }

    /** Returns the address at which other nodes reach this one, or null. */
    public @Nullable String address() {
        return ownAddress().stream().findFirst().orElse(null);
    }

    private List<String> items(String key) {
        TomlValue value = root.get(key);
        return value == null ? List.of() : value.items();
    }

    /**
     * Returns the setting {@code dir} of the table {@code [backup]}. Throws InvalidInputException
     * if it is not set.
     */
    public Path backupDirectory() {
        TomlValue dir = backup("dir");
        if (dir == null) {
            throw root.invalid(
                    "does not set a backup directory",
                    "add a [backup] section with dir = \"/var/backups/raftd\" to the end of"
                            + " the file");
        }
        return Path.of(absolutePath(dir));
    }

    /** Returns the setting {@code keep} of the table {@code [backup]}, or 7 if it is not set. */
    public long backupsToKeep() {
        TomlValue keep = backup("keep");
        return keep == null ? DEFAULT_KEEP : keep.count();
    }

    public boolean compressesBackups() {
        TomlValue compress = backup("compress");
        return compress != null && compress.flag();
    }

    private @Nullable TomlValue backup(String key) {
        TomlValue table = root.get("backup");
        if (table == null) {
            return null;
        }
        table.allowOnly(List.of("dir", "keep", "interval", "compress"));
        return table.get(key);
    }
}
