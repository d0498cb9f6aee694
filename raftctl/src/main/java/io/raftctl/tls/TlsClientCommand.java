package io.raftctl.tls;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftd.text.ShellWord;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl tls client}: issues a certificate for a client. The certificate grants a role, and
 * can restrict the client to keys with a given prefix.
 */
final class TlsClientCommand extends IssuingVerb {
    private static final int MAX_PREFIX = 256;

    private String name = "";
    private AccessRole role = AccessRole.MONITOR;
    private @Nullable String prefix;
    private boolean overwrite;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Create the certificate of a person or a program",
                "Writes DIR/NAME. The role determines what the client may do. A monitor"
                        + " sees status, health and events. A reader can also read keys, and"
                        + " save snapshots of a cluster without users."
                        + " A writer can also change keys. An admin can do"
                        + " everything.");
        describeDirectory(syntax, "the directory of the CA");
        syntax.parameter("NAME")
                .about("the name that audit events will show")
                .takes(String.class, text -> name = text);
        syntax.option("--role")
                .label("ROLE")
                .about("monitor, reader, writer or admin")
                .required()
                .takes(AccessRole.class, AccessRole::parse, chosen -> role = chosen);
        syntax.option("--prefix")
                .label("PREFIX")
                .about("allow only keys that start with PREFIX, and forbid saving snapshots")
                .takes(String.class, text -> prefix = text);
        syntax.option("--overwrite")
                .about("replace DIR/NAME; the old certificate stays valid")
                .flag(on -> overwrite = on);
        syntax.examples(
                "raftctl tls client pki backup --role reader",
                "raftctl tls client pki web --role writer --prefix web/");
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        if (prefix != null && role != AccessRole.READER && role != AccessRole.WRITER) {
            throw Failure.usage("--prefix does not apply to the role " + role)
                    .withNext("--role reader or --role writer");
        }
        if (prefix != null && prefix.length() > MAX_PREFIX) {
            throw Failure.usage("--prefix has " + prefix.length() + " characters")
                    .withNext("use 1 to " + MAX_PREFIX + ", or omit --prefix to allow all keys");
        }
        CertificateClaims claims = CertificateClaims.ofClient(role, prefix == null ? "" : prefix);
        Path directory = ca.holder(name);
        if (!overwrite && ca.has(name) && ca.claims(name).equals(claims)) {
            return IssueReport.UNCHANGED;
        }
        ca.add(name, claims, overwrite);
        return new IssueReport(
                "Created " + directory + " with the role " + role
                        + (prefix == null ? "" : " for keys that start with '" + prefix + "'"),
                List.of(directory),
                List.of("raftctl --tls " + ShellWord.of(directory) + " status"));
    }
}
