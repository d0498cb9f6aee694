package io.raftd.tls;

import io.raftd.text.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The locations of the PEM files that one side of a connection uses. The certificate and the key
 * are null for a client that has none. Such a client can complete the handshake, but the node then
 * refuses the client and explains why.
 */
public record TlsFiles(
        Path ca, @Nullable Path certificate, @Nullable Path key) {
    /** The standard file names. They are the same as in a Kubernetes TLS secret. */
    public static final String CA = "ca.crt";

    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    /** Returns the files with the standard names in a directory. */
    public static TlsFiles in(Path directory) {
        return new TlsFiles(
                directory.resolve(CA), directory.resolve(CERTIFICATE), directory.resolve(KEY));
    }

    /**
     * Combines the options {@code --tls}, {@code --cacert}, {@code --cert} and {@code --key}.
     * {@code --tls} names a directory with all three files. Each of the other options overrides one
     * of those files. Returns null if no option is set.
     */
    public static @Nullable TlsFiles of(
            @Nullable Path directory,
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key) {
        if ((certificate == null) != (key == null)) {
            throw new InvalidInputException(
                    (key == null ? "--key" : "--cert") + " is missing",
                    "pass --cert and --key together");
        }
        if (directory != null) {
            if (key == null
                    && Files.exists(directory.resolve("ca.key"))
                    && !Files.exists(directory.resolve(KEY))) {
                throw new InvalidInputException(
                        directory + " is the directory of the CA, not of a node or client",
                        "--tls " + directory.resolve("NAME") + ", such as "
                                + directory.resolve("admin"));
            }
            TlsFiles standard = in(directory);
            return new TlsFiles(
                    ca == null ? standard.ca : ca,
                    key == null ? standard.certificate : certificate,
                    key == null ? standard.key : key);
        }
        if (ca == null && key != null) {
            throw new InvalidInputException(
                    "--cacert is missing", "add --cacert FILE, or use --tls DIR");
        }
        return ca == null ? null : new TlsFiles(ca, certificate, key);
    }
}
