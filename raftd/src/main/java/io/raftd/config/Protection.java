package io.raftd.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.security.AccessPolicy;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import io.raftd.tls.TlsFiles;
import io.raftd.units.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings that protect a node. A setting is left out if it has its most permissive value, so a
 * node is protected as wanted if it has all the wanted entries.
 *
 * @param entries the value of each, by its key in the configuration file
 */
public record Protection(Map<String, String> entries) {
    private static final String ON = "on";

    public static Protection of(SettingValues options) {
        Map<String, String> entries = new LinkedHashMap<>();
        boolean tls = TlsConfig.isOn(options);
        boolean plain = !tls || options.isOn(Setting.ACCEPT_PLAIN);
        boolean anonymous = !tls || TlsConfig.acceptsAnonymous(options);
        if (tls) {
            entries.put(Setting.TLS.key(), ON);
            addFiles(entries, options);
            addRules(entries, options.policy());
            if (options.get(Setting.TLS_MIN_VERSION, TlsConfig::versionsFrom).size() == 1) {
                entries.put(Setting.TLS_MIN_VERSION.key(), ON);
            }
        }
        addIf(entries, Setting.ACCEPT_PLAIN, !plain);
        addIf(entries, Setting.CLIENT_CERTS, !anonymous);
        addIf(entries, Setting.INSECURE, !options.isOn(Setting.INSECURE) || !plain && !anonymous);
        addIf(entries, Setting.ETCD, !options.isOn(Setting.ETCD));
        addIf(
                entries,
                Setting.ENABLE_FAULT_INJECTION,
                !options.isOn(Setting.ENABLE_FAULT_INJECTION));
        long ttlMs = options.get(Setting.TOKEN_TTL, Quantities::duration).toMillis();
        if (ttlMs > 0) {
            entries.put(Setting.TOKEN_TTL.key(), Long.toString(ttlMs));
        }
        return new Protection(entries);
    }

    private static void addIf(Map<String, String> entries, Setting setting, boolean protects) {
        if (protects) {
            entries.put(setting.key(), ON);
        }
    }

    private static void addFiles(Map<String, String> entries, SettingValues options) {
        Path directory = TlsConfig.path(options, Setting.TLS);
        addFile(entries, options, Setting.CACERT, Setting.PEER_CACERT, directory, TlsFiles.CA);
        addFile(entries, options, Setting.CERT, Setting.PEER_CERT, directory, TlsFiles.CERTIFICATE);
        addFile(entries, options, Setting.KEY, Setting.PEER_KEY, directory, TlsFiles.KEY);
    }

    private static void addFile(
            Map<String, String> entries,
            SettingValues options,
            Setting forClients,
            Setting forPeers,
            @Nullable Path directory,
            String standardName) {
        String standard =
                directory == null ? "" : directory.resolve(standardName).toString();
        String shared = Objects.toString(TlsConfig.path(options, forClients), standard);
        entries.put(forClients.key(), shared);
        entries.put(forPeers.key(), Objects.toString(TlsConfig.path(options, forPeers), shared));
    }

    private static void addRules(Map<String, String> entries, AccessPolicy policy) {
        entries.put("roles", digest(policy.roles().entrySet()));
        if (!policy.denied().isEmpty()) {
            entries.put("deny", digest(policy.denied()));
        }
    }

    private static String digest(Collection<?> rules) {
        String all = rules.stream().map(String::valueOf).sorted().collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
    }

    public boolean hasTls() {
        return entries.containsKey(Setting.TLS.key());
    }

    /** Returns the keys of the entries that a running node lacks, or has with another value. */
    public List<String> missingIn(Protection running) {
        if (hasTls() && !running.hasTls()) {
            return List.of(Setting.TLS.key());
        }
        List<String> missing = entries.keySet().stream()
                .filter(key -> !isSame(entries.get(key), running.entries.get(key)))
                .toList();
        return missing.stream()
                .filter(key -> !key.startsWith("peer-") || !missing.contains(key.substring(5)))
                .toList();
    }

    /** Explains the result of {@link #missingIn}. */
    public static Advice notInEffect(String node, List<String> missing, Path data) {
        return Advice.of(
                node + " still runs without the new setting for " + Phrases.and(missing),
                List.of("deny", "roles").containsAll(missing)
                        ? "raftd reload --data " + ShellWord.of(data)
                        : "run raftd restart with the new settings, or restart the service");
    }

    /** A file may have been named through different links. */
    private static boolean isSame(@Nullable String wanted, @Nullable String actual) {
        try {
            return wanted != null
                    && actual != null
                    && (wanted.equals(actual)
                            || wanted.startsWith("/")
                                    && Files.isSameFile(Path.of(wanted), Path.of(actual)));
        } catch (IOException oneIsAbsent) {
            return false;
        }
    }
}
