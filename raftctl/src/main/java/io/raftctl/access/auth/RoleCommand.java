package io.raftctl.access.auth;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl role} groups the verbs that manage roles. */
public final class RoleCommand extends VerbGroup {
    public RoleCommand() {
        super("""
                Manage roles, which grant access to keys
                The roles monitor, reader, writer, admin and root are built in.
                $ raftctl role add app
                $ raftctl role grant-permission app readwrite app/ --prefix
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new RoleListCommand();
        if (name.is("get")) return new RoleGetCommand();
        if (name.is("add")) return new RoleAddCommand();
        if (name.is("delete")) return new RoleDeleteCommand();
        if (name.is("grant-permission")) return new RoleGrantPermissionCommand();
        if (name.is("revoke-permission")) return new RoleRevokePermissionCommand();
        return null;
    }
}
