package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftd.files.TypedPath;
import io.raftd.protocol.ErrorCode;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The global options that select the client's certificate: --tls, --cacert, --cert and --key. */
public final class TlsOptions {
    /** The value of {@code --tls} that selects plain connections. */
    public static final String OFF = "off";

    private static final int PEM_BYTES = 64 << 10;

    private final Console console;
    private final Invocation invocation;
    private final ConnectionOptions connection;
    private final Option<String> directory;
    private final Option<Path> ca;
    private final Option<Path> certificate;
    private final Option<Path> key;

    TlsOptions(
            Syntax syntax, Console console, Invocation invocation, ConnectionOptions connection) {
        this.console = console;
        this.invocation = invocation;
        this.connection = connection;
        directory = syntax.text("--tls DIR", "certificate directory, or 'off' for no TLS")
                .inherited();
        ca = syntax.path("--cacert FILE", "the trusted CA, instead of DIR/ca.crt")
                .inherited();
        certificate = syntax.path("--cert FILE", "your certificate, instead of DIR/tls.crt")
                .inherited();
        key = syntax.path("--key FILE", "your private key, instead of DIR/tls.key")
                .inherited();
    }

    /** Uses the options of an enclosing command, such as the shell, as defaults. */
    void inherit(TlsOptions outer) {
        directory.inherit(outer.directory.get());
        ca.inherit(outer.ca.get());
        certificate.inherit(outer.certificate.get());
        key.inherit(outer.key.get());
    }

    /** Returns the words of the TLS options that the user typed. */
    public List<String> typedWords() {
        List<String> words = new ArrayList<>();
        add(words, "--tls", directory.get());
        add(words, "--cacert", ca.get());
        add(words, "--cert", certificate.get());
        add(words, "--key", key.get());
        return words;
    }

    /**
     * Returns the typed options as the settings of a context, with absolute paths. Fails if they
     * name no usable certificate.
     */
    public Map<String, Object> asSettings() {
        if (OFF.equalsIgnoreCase(directory.get())) {
            return Map.of("tls", OFF);
        }
        Path folder = directory.get() == null ? null : TypedPath.parse(directory.get(), "raftctl");
        TlsFiles files = TlsFiles.of(folder, ca.get(), certificate.get(), key.get());
        if (files != null) {
            load(files);
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        put(settings, "tls", folder);
        put(settings, "cacert", ca.get());
        put(settings, "cert", certificate.get());
        put(settings, "key", key.get());
        return settings;
    }

    private static void put(Map<String, Object> settings, String name, @Nullable Path file) {
        if (file != null) {
            settings.put(name, file.toAbsolutePath());
        }
    }

    private static void add(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option);
            words.add(value.toString());
        }
    }

    /**
     * For a verb with which people type {@code --key} and mean a key of the store. If the value
     * cannot be meant as a private key, forgets the option and returns the value as typed.
     */
    public @Nullable String takeStoreKey() {
        if (key.get() == null
                || certificate.get() != null
                || holdsPem(key.get())
                || key.get().toString().matches(".*\\.(key|pem)|/dev/.*")) {
            return null;
        }
        List<String> words = invocation.arguments();
        for (int i = 0; i < words.size(); i++) {
            boolean separate = words.get(i).equals("--key") && i + 1 < words.size();
            if (separate || words.get(i).startsWith("--key=")) {
                key.set(null);
                return separate ? words.get(i + 1) : words.get(i).substring("--key=".length());
            }
        }
        return null;
    }

    /** A file that cannot be read may be a private key. */
    private static boolean holdsPem(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(PEM_BYTES), StandardCharsets.ISO_8859_1)
                    .contains("-----BEGIN ");
        } catch (IOException unreadable) {
            return true;
        }
    }

    private boolean isOnCommandLine() {
        return directory.get() != null
                || ca.get() != null
                || certificate.get() != null
                || key.get() != null;
    }

    /** Returns the selected files, or null for plain connections. */
    public @Nullable TlsFiles files() {
        if ("".equals(directory.get())) {
            throw Failure.usage("--tls is empty").withNext("--tls DIR or --tls off");
        }
        if (!isTyped() && variable().isEmpty() && fileVariable("RAFTCTL_CACERT") != null) {
            return TlsFiles.of(
                    null,
                    fileVariable("RAFTCTL_CACERT"),
                    fileVariable("RAFTCTL_CERT"),
                    fileVariable("RAFTCTL_KEY_FILE"));
        }
        ClusterContext context = source();
        if (context != null) {
            return filesOf(context.tls());
        }
        String named = directory.get() != null ? directory.get() : variable();
        Path chosen = named.equalsIgnoreCase(OFF)
                ? null
                : named.isEmpty() ? defaultDirectory() : TypedPath.parse(named, "raftctl");
        boolean plain =
                OFF.equalsIgnoreCase(directory.get()) || chosen == null && !isOnCommandLine();
        return plain ? null : TlsFiles.of(chosen, ca.get(), certificate.get(), key.get());
    }

    /**
     * Returns whether the user has asked for connections without TLS, and not just left TLS out. On
     * a node, its own setting {@code insecure} asks for them too.
     */
    public boolean isOff() {
        if (directory.get() != null) {
            return OFF.equalsIgnoreCase(directory.get());
        }
        ClusterContext context = source();
        if (context == null) {
            return OFF.equalsIgnoreCase(variable());
        }
        return context.plainIsMeant() || context.name() == null && OFF.equalsIgnoreCase(variable());
    }

    /** Fails unless TLS is on, which an address with {@code https://} demands. */
    public void requireFor(String address) {
        if (files() == null) {
            throw Failure.usage("'" + address + "' requires TLS, but "
                            + (isOff() ? "TLS is off" : "no CA certificate was specified"))
                    .withNext("add --tls DIR or --cacert FILE, or leave out https://");
        }
    }

    private boolean isTyped() {
        return isOnCommandLine() || connection.contexts().isExplicit();
    }

    private @Nullable Path fileVariable(String name) {
        String value = console.environment().getOrDefault(name, "");
        return value.isEmpty() ? null : Path.of(value);
    }

    /**
     * Writes the selected TLS settings to a map of environment variables. A raftctl process that
     * starts with this environment then uses the same certificate files.
     */
    public void export(Map<String, String> variables) {
        if (!isTyped()) {
            return;
        }
        variables
                .keySet()
                .removeAll(List.of(
                        "RAFTCTL_TLS", "RAFTCTL_CACERT", "RAFTCTL_CERT", "RAFTCTL_KEY_FILE"));
        TlsFiles files = files();
        Path parent = files == null ? null : files.ca().getParent();
        if (files == null) {
            if (isOff()) {
                variables.put("RAFTCTL_TLS", OFF);
            }
        } else if (parent != null && files.equals(TlsFiles.in(parent))) {
            export(variables, "RAFTCTL_TLS", parent);
        } else {
            export(variables, "RAFTCTL_CACERT", files.ca());
            export(variables, "RAFTCTL_CERT", files.certificate());
            export(variables, "RAFTCTL_KEY_FILE", files.key());
        }
    }

    private static void export(Map<String, String> variables, String name, @Nullable Path file) {
        if (file != null) {
            variables.put(name, file.toAbsolutePath().toString());
        }
    }

    private String variable() {
        return console.environment().getOrDefault("RAFTCTL_TLS", "");
    }

    /**
     * Returns the context that supplies the TLS settings, or null if the settings come from
     * elsewhere. A context is a saved set of connection settings for one cluster.
     */
    private @Nullable ClusterContext source() {
        boolean explicit = connection.contexts().isExplicit();
        ClusterContext context =
                directory.get() == null && (explicit || variable().isEmpty())
                        ? connection.context()
                        : null;
        if (context == null || context.tls().isEmpty()) {
            return null;
        }
        // A context without a name comes from the files of a node on this machine, and has that
        // node's certificate. Prefer the user's own certificate, so that the audit trail names the
        // user instead of the node.
        boolean referenced =
                !explicit && context.name() == null && !OFF.equals(context.tls().get("tls"));
        return referenced && defaultDirectory() != null ? null : context;
    }

    private @Nullable TlsFiles filesOf(Map<String, String> settings) {
        boolean ownIdentity = certificate.get() != null || key.get() != null;
        return TlsFiles.of(
                path(settings.get("tls")),
                ca.get() != null ? ca.get() : path(settings.get("cacert")),
                ownIdentity ? certificate.get() : path(settings.get("cert")),
                ownIdentity ? key.get() : path(settings.get("key")));
    }

    private static @Nullable Path path(@Nullable String setting) {
        return setting == null || setting.equalsIgnoreCase(OFF) ? null : Path.of(setting);
    }

    private @Nullable Path defaultDirectory() {
        Path config = console.configDirectory();
        return config != null && config.resolve("tls").toFile().exists()
                ? config.resolve("tls")
                : null;
    }

    /** Loads the selected files. Returns null for plain connections. */
    public @Nullable TlsCredentials credentials() {
        TlsFiles files = files();
        if (files == null) {
            return null;
        }
        if (key.get() == null && files.key() != null && !files.key().toFile().canRead()) {
            ClusterContext context = source();
            if (context != null && context.name() == null) {
                throw new Failure(
                                ErrorCode.DENIED,
                                "the cluster requires a client certificate, but you cannot read "
                                        + files.key())
                        .withNext("use sudo, or put your own certificate in ~/.config/raftctl/tls");
            }
        }
        return load(files);
    }

    /** Loads certificate files, and throws a failure if they are unusable. */
    public static TlsCredentials load(TlsFiles files) {
        try {
            return TlsCredentials.load(files);
        } catch (IOException e) {
            throw new Failure(ErrorCode.DENIED, String.valueOf(e.getMessage()));
        }
    }
}
