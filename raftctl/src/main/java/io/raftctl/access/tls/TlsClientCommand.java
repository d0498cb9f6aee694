package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftd.text.ShellWord;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code raftctl tls client}: issues a certificate for a client. The certificate grants a role, and
 * can restrict the client to keys with a given prefix.
 */
final class TlsClientCommand extends IssuingVerb {
    private static final int MAX_PREFIX = 256;

    private final Value<String> name =
            syntax.text("NAME", "the client's name, as shown in audit events").required();
    private final Value<AccessRole> role = syntax.option(
                    "--role ROLE",
                    AccessRole.class,
                    AccessRole::parse,
                    "monitor, reader, writer or admin")
            .required();
    private final Option<String> prefix = syntax.text("--prefix PREFIX", """
            restrict the client to keys that start with PREFIX; it then cannot save snapshots
            """).narrowing();
    private final Flag overwrite =
            syntax.flag("--overwrite", "replace DIR/NAME; the old certificate stays valid");

    TlsClientCommand() {
        super(Effect.ADJUSTS_LOCAL, "the directory of the CA", """
                Create the certificate of a person or a program
                Writes DIR/NAME. The role determines what the client may do. A monitor sees status,
                health and events. A reader can also read keys, and can save snapshots if the
                cluster has no user accounts. A writer can also change keys. An admin can do
                everything.
                $ raftctl tls client pki backup --role reader
                $ raftctl tls client pki web --role writer --prefix web/
                """);
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        if (prefix.get() != null
                && role.get() != AccessRole.READER
                && role.get() != AccessRole.WRITER) {
            throw Failure.usage("--prefix does not apply to the role " + role.get())
                    .withNext("--role reader or --role writer");
        }
        if (prefix.get() != null && prefix.get().length() > MAX_PREFIX) {
            throw Failure.usage("--prefix has " + prefix.get().length() + " characters")
                    .withNext("use a prefix of at most " + MAX_PREFIX
                            + " characters, or omit --prefix to allow all keys");
        }
        CertificateClaims claims =
                CertificateClaims.ofClient(role.get(), prefix.get() == null ? "" : prefix.get());
        Path directory = ca.holder(name.get());
        boolean same = ca.has(name.get())
                && !overwrite.isSet()
                && ca.claims(name.get()).equals(claims);
        if (same && ca.isComplete(name.get())) {
            return IssueReport.UNCHANGED;
        }
        ca.add(name.get(), claims, same || overwrite.isSet());
        return new IssueReport(
                "Created a certificate in " + directory + " with the role " + role.get()
                        + (prefix.get() == null
                                ? ""
                                : ", limited to keys that start with '" + prefix.get() + "'"),
                List.of(directory),
                List.of("raftctl --tls " + ShellWord.of(directory) + " status"));
    }
}
