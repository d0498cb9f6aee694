package io.raftd.config;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.raftd.logging.DaemonThreads;
import io.raftd.protocol.Endpoint;
import io.raftd.security.AccessPolicy;
import io.raftd.security.AuditTrail;
import io.raftd.security.NodeCertificate;
import io.raftd.security.NodeTls;
import io.raftd.security.PeerAdmission;
import io.raftd.text.InvalidInputException;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The TLS part of the daemon's configuration.
 *
 * @param certificate the node's certificate, already loaded and checked
 * @param acceptsPlain whether connections without TLS are allowed too
 */
public record TlsConfig(NodeCertificate certificate, AccessPolicy policy, boolean acceptsPlain) {
    private static final long RELOAD_SECONDS = 10;

    /** Returns whether the settings turn TLS on. */
    static boolean isOn(SettingValues options) {
        return options.has(Setting.TLS)
                || options.has(Setting.CACERT)
                || options.has(Setting.CERT)
                || options.has(Setting.KEY);
    }

    /** Returns null if TLS is off. Throws ExitException if a setting or a file is unusable. */
    static @Nullable TlsConfig of(SettingValues options, String id, Endpoint address) {
        boolean acceptsPlain = options.isOn(Setting.ACCEPT_PLAIN);
        if (!isOn(options)) {
            if (acceptsPlain || !options.policy().isEmpty()) {
                throw ExitException.usage(
                        (acceptsPlain ? "--accept-plain has" : "deny and [roles] have")
                                + " no effect without TLS",
                        "add --tls DIR");
            }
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
            return new TlsConfig(
                    new NodeCertificate(files, id, address.host()), options.policy(), acceptsPlain);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e);
        } catch (TlsException e) {
            throw ExitException.usage(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the configured paths of the TLS directory and files. Each key of the map is the name
     * of a setting, such as {@code cacert}.
     */
    static Map<String, Path> paths(SettingValues options) {
        Map<String, Path> paths = new TreeMap<>();
        for (Setting setting : List.of(Setting.TLS, Setting.CACERT, Setting.CERT, Setting.KEY)) {
            Path path = path(options, setting);
            if (path != null) {
                paths.put(setting.key(), path);
            }
        }
        return paths;
    }

    private static @Nullable Path path(SettingValues options, Setting setting) {
        return options.find(setting, text -> {
            if (text.contains("-----")) {
                throw new InvalidInputException(
                        "the value is the content of a PEM file", "give the path of the file");
            }
            return FileNames.parse(text).toAbsolutePath();
        });
    }

    /**
     * Starts the node's TLS layer, and a timer that rereads the files and flushes the audit trail.
     */
    public NodeTls start(DaemonConfig.Seeds seeds, AuditTrail audit, Consumer<Throwable> fatal) {
        Map<String, String> bootstrap = new HashMap<>();
        seeds.bootstrap()
                .forEach(node -> bootstrap.put(
                        node.node(), Endpoint.parse(node.address()).host()));
        PeerAdmission peers = new PeerAdmission(
                bootstrap, seeds.join().stream().map(Endpoint::host).toList());
        NodeTls tls = new NodeTls(
                certificate,
                policy,
                acceptsPlain,
                peers,
                audit,
                Executors.newSingleThreadExecutor(DaemonThreads.named("raftd-tls")));
        new DefaultEventExecutor(DaemonThreads.named("raftd-tls-files"))
                .scheduleAtFixedRate(
                        () -> {
                            audit.endPeriod();
                            tls.reloadFiles();
                        },
                        RELOAD_SECONDS,
                        RELOAD_SECONDS,
                        TimeUnit.SECONDS)
                .addListener(ended -> fatal.accept(ended.cause()));
        return tls;
    }
}
