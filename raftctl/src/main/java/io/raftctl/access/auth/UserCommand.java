package io.raftctl.access.auth;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl user} groups the verbs that manage users. */
public final class UserCommand extends VerbGroup {
    public UserCommand() {
        super("""
                Manage users and their passwords
                A user has the permissions of all its roles. Passwords are required only after you
                run 'raftctl auth enable'.
                $ raftctl user add app
                $ raftctl user grant-role app writer
                $ raftctl user list
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new UserListCommand();
        if (name.is("get")) return new UserGetCommand();
        if (name.is("add")) return new UserAddCommand();
        if (name.is("delete")) return new UserDeleteCommand();
        if (name.is("passwd")) return new UserPasswdCommand();
        if (name.is("grant-role")) return new UserGrantRoleCommand();
        if (name.is("revoke-role")) return new UserRevokeRoleCommand();
        return null;
    }
}
