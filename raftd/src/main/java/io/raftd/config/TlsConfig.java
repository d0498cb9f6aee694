package io.raftd.config;

import io.raftd.protocol.Endpoint;
import io.raftd.security.AccessPolicy;
import io.raftd.security.LocalClient;
import io.raftd.security.NodeCertificate;
import io.raftd.security.NodeTls;
import io.raftd.text.InvalidInputException;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS part of the daemon's configuration.
 *
 * @param certificate the node's certificate, already loaded and checked
 */
public record TlsConfig(
        NodeCertificate certificate,
        AccessPolicy policy,
        NodeTls.Accepted accepted,
        LocalClient localClient) {
    private static final List<Setting> NEED_TLS = List.of(
            Setting.PEER_CACERT,
            Setting.PEER_CERT,
            Setting.PEER_KEY,
            Setting.LOCAL_TLS,
            Setting.CLIENT_CERTS,
            Setting.TLS_MIN_VERSION);

    private static final List<Setting> ADDRESSES =
            List.of(Setting.LISTEN, Setting.ADVERTISE, Setting.JOIN, Setting.BOOTSTRAP);

    /** Returns whether the settings turn TLS on. */
    static boolean isOn(SettingValues options) {
        return options.has(Setting.TLS)
                || options.has(Setting.CACERT)
                || options.has(Setting.CERT)
                || options.has(Setting.KEY);
    }

    /**
     * Returns null if TLS is off. Throws ExitException if a setting or a file is unusable.
     *
     * @param mayBeOpen whether the node may serve callers that do not say who they are
     */
    static @Nullable TlsConfig of(
            SettingValues options, String id, Endpoint address, boolean mayBeOpen) {
        if (!isOn(options)) {
            checkNoHttps(options);
            checkNothingNeedsTls(options);
            return null;
        }
        try {
            TlsFiles files = TlsFiles.of(
                    path(options, Setting.TLS),
                    path(options, Setting.CACERT),
                    path(options, Setting.CERT),
                    path(options, Setting.KEY));
            if (files == null || files.key() == null) {
                throw ExitException.usage(
                        "--cert and --key are missing", "add both, or use --tls DIR");
            }
            NodeTls.Accepted accepted = new NodeTls.Accepted(
                    options.isOn(Setting.ACCEPT_PLAIN),
                    acceptsAnonymous(options),
                    mayBeOpen || options.isOn(Setting.ACCEPT_PLAIN),
                    options.get(Setting.TLS_MIN_VERSION, TlsConfig::versionsFrom));
            NodeCertificate certificate =
                    new NodeCertificate(files, peerFiles(options, files), id, address.host());
            LocalClient localClient =
                    new LocalClient(path(options, Setting.LOCAL_TLS), options.hasBackupDirectory());
            return new TlsConfig(certificate, options.policy(), accepted, localClient);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e);
        } catch (TlsException e) {
            throw ExitException.usage(e.advice());
        }
    }

    static boolean acceptsAnonymous(SettingValues options) {
        return options.choice(Setting.CLIENT_CERTS, List.of("required", "optional"))
                .equals("optional");
    }

    private static void checkNoHttps(SettingValues options) {
        for (Setting setting : ADDRESSES) {
            if (Boolean.TRUE.equals(options.find(setting, Endpoint::mentionsHttps))) {
                throw ExitException.usage(
                        setting.flag() + " has an address with https://, but TLS is off",
                        "add --tls DIR, or omit https://");
            }
        }
    }

    private static void checkNothingNeedsTls(SettingValues options) {
        String useless = Stream.concat(
                        Stream.of(Setting.ACCEPT_PLAIN).filter(options::isOn),
                        NEED_TLS.stream().filter(options::has))
                .map(setting -> setting.flag() + " has")
                .findFirst()
                .orElse(options.policy().isEmpty() ? null : "the settings deny and [roles] have");
        if (useless != null) {
            throw ExitException.usage(useless + " no effect without TLS", "add --tls DIR");
        }
    }

    /** Returns the files for peers. What has no setting of its own is shared with the clients. */
    private static TlsFiles peerFiles(SettingValues options, TlsFiles shared) {
        Path ca = Objects.requireNonNullElse(path(options, Setting.PEER_CACERT), shared.ca());
        Path certificate = path(options, Setting.PEER_CERT);
        Path key = path(options, Setting.PEER_KEY);
        if ((certificate == null) != (key == null)) {
            throw ExitException.usage(
                    (key == null ? "--peer-key" : "--peer-cert") + " is missing",
                    "pass --peer-cert and --peer-key together");
        }
        return key == null
                ? new TlsFiles(ca, shared.certificate(), shared.key())
                : new TlsFiles(ca, certificate, key);
    }

    /** Parses the oldest version, also in the spellings of etcd and Java. */
    static List<String> versionsFrom(String oldest) {
        return switch (oldest.strip().replaceFirst("(?i)^TLS ?v?", "")) {
            case "1.2" -> List.of("TLSv1.3", "TLSv1.2");
            case "1.3" -> List.of("TLSv1.3");
            default ->
                throw new InvalidInputException(
                        "'" + oldest + "' is not a supported version of TLS", "1.2 or 1.3");
        };
    }

    public boolean acceptsPlain() {
        return accepted.plain();
    }

    /** Returns what the node will warn of when it runs. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(policy.flaws(certificate).values());
        warnings.addAll(certificate.nestedCas());
        return warnings;
    }

    /**
     * Returns the TLS directory and files for raftctl on this machine. Each key of the map is the
     * name of a setting, such as {@code cacert}.
     */
    static Map<String, Path> paths(SettingValues options) {
        Path local = path(options, Setting.LOCAL_TLS);
        if (local != null) {
            return Map.of(Setting.TLS.key(), local);
        }
        Map<String, Path> paths = new TreeMap<>();
        for (Setting setting : List.of(Setting.TLS, Setting.CACERT, Setting.CERT, Setting.KEY)) {
            Path path = path(options, setting);
            if (path != null) {
                paths.put(setting.key(), path);
            }
        }
        return paths;
    }

    static @Nullable Path path(SettingValues options, Setting setting) {
        return options.find(setting, text -> {
            if (text.contains("-----")) {
                throw new InvalidInputException(
                        "expected the path of a PEM file, but got its content",
                        "pass the path of the file");
            }
            return options.path(setting);
        });
    }
}
