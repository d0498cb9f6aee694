package io.raftctl.access.auth;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl auth} groups the verbs that turn authentication on and off. */
public final class AuthCommand extends VerbGroup {
    public AuthCommand() {
        super("""
                Turn authentication on or off
                While authentication is on, a client needs a password or a certificate.
                $ raftctl auth status
                $ raftctl auth enable
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("status")) return new AuthStatusCommand();
        if (name.is("enable")) return new AuthEnableCommand();
        if (name.is("disable")) return new AuthDisableCommand();
        return null;
    }
}
