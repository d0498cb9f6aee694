package io.raftctl.access.tls;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl tls}: groups the subcommands that manage certificates. */
public final class TlsCommand extends VerbGroup {
    public TlsCommand() {
        super("""
                Create and renew certificates
                These commands work on a directory, DIR. It holds the cluster's certificate
                authority (CA), and one directory for each node and client. Give each node only its
                own directory. Never copy all of DIR to a node, because DIR contains the CA's
                private key.
                $ raftctl tls init pki n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001
                $ raftctl tls client pki web --role writer --prefix web/
                $ raftctl tls show pki
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("init")) return new TlsInitCommand();
        if (name.is("node")) return new TlsNodeCommand();
        if (name.is("client")) return new TlsClientCommand();
        if (name.is("renew")) return new TlsRenewCommand();
        if (name.is("rotate-ca")) return new TlsRotateCaCommand();
        if (name.is("show")) return new TlsShowCommand();
        return null;
    }
}
