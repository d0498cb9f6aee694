package io.raftctl.access.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes certificates with openssl, as an operator's own PKI would. Each has the files NAME.crt and
 * NAME.key in the directory. No argument may contain a space.
 *
 * @param newKey the value of openssl's option -newkey
 */
public record OpenSslPki(Path directory, String newKey) {
    public static final String RSA = "rsa:2048";
    public static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";

    public void ca(String name, String... extensions) {
        create(name, "/CN=" + name, "-addext basicConstraints=critical,CA:TRUE", extensions);
    }

    public void issue(String name, String ca, String subject, String... extensions) {
        create(name, subject, "-CA " + ca + ".crt -CAkey " + ca + ".key", extensions);
    }

    private void create(String name, String subject, String options, String... extensions) {
        StringBuilder command = new StringBuilder("openssl req -x509 -config /dev/null -nodes")
                .append(" -days 365 -newkey " + newKey + " -subj " + subject + " " + options)
                .append(" -keyout " + name + ".key -out " + name + ".crt");
        for (String extension : extensions) {
            command.append(" -addext ").append(extension);
        }
        try {
            ExternalTool.run(Files.createDirectories(directory), command.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String file(String name) {
        return directory.resolve(name).toString();
    }

    /** Returns the options with which raftd, raftctl and curl use a certificate and trust a CA. */
    public List<String> options(String name, String ca) {
        return List.of(
                "--cacert",
                file(ca + ".crt"),
                "--cert",
                file(name + ".crt"),
                "--key",
                file(name + ".key"));
    }
}
