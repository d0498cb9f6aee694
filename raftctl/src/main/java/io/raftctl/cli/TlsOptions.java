package io.raftctl.cli;

import io.raftd.files.TypedPath;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ShellWord;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The global options that select the client's certificate: --tls, --cacert, --cert and --key. */
public final class TlsOptions {
    /** The value of {@code --tls} that selects plain connections. */
    public static final String OFF = "off";

    private final Map<String, String> environment;
    private @Nullable String directory;
    private @Nullable Path ca;
    private @Nullable Path certificate;
    private @Nullable Path key;

    TlsOptions(Map<String, String> environment) {
        this.environment = environment;
    }

    void describe(Syntax syntax) {
        syntax.option("--tls")
                .label("DIR")
                .about("certificate directory, or 'off' for no TLS")
                .inherited()
                .takes(String.class, text -> directory = text);
        syntax.option("--cacert")
                .label("FILE")
                .about("the trusted CA, instead of DIR/ca.crt")
                .inherited()
                .takes(Path.class, file -> ca = file);
        syntax.option("--cert")
                .label("FILE")
                .about("your certificate, instead of DIR/tls.crt")
                .inherited()
                .takes(Path.class, file -> certificate = file);
        syntax.option("--key")
                .label("FILE")
                .about("your private key, instead of DIR/tls.key")
                .inherited()
                .takes(Path.class, file -> key = file);
    }

    /** Uses the options of an enclosing command, such as the shell, as defaults. */
    void inherit(TlsOptions outer) {
        directory = outer.directory;
        ca = outer.ca;
        certificate = outer.certificate;
        key = outer.key;
    }

    /** Returns the options that were typed, each after a space, for use in a suggested command. */
    public String typed() {
        return typed("--tls", directory)
                + typed("--cacert", ca)
                + typed("--cert", certificate)
                + typed("--key", key);
    }

    private static String typed(String option, @Nullable Object value) {
        return value == null ? "" : " " + option + " " + ShellWord.of(value);
    }

    private boolean isOnCommandLine() {
        return directory != null || ca != null || certificate != null || key != null;
    }

    /** Returns the selected files, or null for plain connections. */
    public @Nullable TlsFiles files() {
        String named = directory != null ? directory : environment.getOrDefault("RAFTCTL_TLS", "");
        if ("".equals(directory)) {
            throw Failure.usage("--tls is empty").withNext("--tls DIR or --tls off");
        }
        Path chosen = named.equalsIgnoreCase(OFF)
                ? null
                : named.isEmpty() ? defaultDirectory() : TypedPath.parse(named, "raftctl");
        boolean plain = OFF.equalsIgnoreCase(directory) || chosen == null && !isOnCommandLine();
        return plain ? null : TlsFiles.of(chosen, ca, certificate, key);
    }

    private @Nullable Path defaultDirectory() {
        Path config = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", ""));
        Path base = config.isAbsolute()
                ? config
                : Path.of(environment.getOrDefault("HOME", ""), ".config");
        Path standard = base.resolve("raftctl/tls");
        return base.isAbsolute() && standard.toFile().exists() ? standard : null;
    }

    /** Loads the selected files. Returns null for plain connections. */
    public @Nullable TlsCredentials credentials() {
        TlsFiles files = files();
        return files == null ? null : load(files);
    }

    /** Loads certificate files, and throws a failure if they are unusable. */
    public static TlsCredentials load(TlsFiles files) {
        CurveWarmUp.start();
        try {
            return TlsCredentials.load(files);
        } catch (IOException e) {
            throw new Failure(ErrorCode.DENIED, String.valueOf(e.getMessage()));
        }
    }
}
