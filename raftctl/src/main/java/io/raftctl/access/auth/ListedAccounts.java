package io.raftctl.access.auth;

import io.raftctl.cli.Failure;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.text.Step;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The users and roles that a node has sent. */
record ListedAccounts(AccountList list) {
    static final String ROOT = "root";

    /** The roles that need no {@code role add}, the weakest first. */
    static final List<String> BUILT_IN = List.of("monitor", "reader", "writer", "admin", ROOT);

    private static final int MAX_NAME_BYTES = 255;

    /** Parses the name of a user or a role. */
    static String name(String typed) {
        int bytes = typed.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > MAX_NAME_BYTES) {
            throw Failure.usage(
                            bytes == 0
                                    ? "the name is empty"
                                    : "the name is too long: " + bytes + " bytes")
                    .withNext("use a name of 1 to " + MAX_NAME_BYTES + " bytes");
        }
        return typed;
    }

    Optional<AccountList.User> findUser(String name) {
        return list.getUsersList().stream()
                .filter(user -> user.getName().equals(name))
                .findAny();
    }

    AccountList.User user(String name) {
        return findUser(name)
                .orElseThrow(() -> new Failure(ErrorCode.NOT_FOUND, "no user '" + name + "'")
                        .withNext(Step.run("user", "list")));
    }

    Optional<AccountList.Role> findStoredRole(String name) {
        return list.getRolesList().stream()
                .filter(role -> role.getName().equals(name))
                .findAny();
    }

    /** Returns a role whose permissions can be changed. */
    AccountList.Role storedRole(String name) {
        checkRole(name);
        return findStoredRole(name)
                .orElseThrow(() -> new Failure(
                                ErrorCode.REFUSED,
                                "the role '" + name + "' is built in, and cannot be"
                                        + " changed or deleted")
                        .withNext(
                                Step.of("add a role of your own:").command("role", "add", "NAME")));
    }

    void checkRole(String name) {
        if (!BUILT_IN.contains(name) && findStoredRole(name).isEmpty()) {
            throw new Failure(ErrorCode.NOT_FOUND, "no role '" + name + "'")
                    .withNext(Step.run("role", "list"));
        }
    }

    /** A stored role hides the built-in one of the same name, except for root. */
    boolean isBuiltIn(String role) {
        return role.equals(ROOT)
                || BUILT_IN.contains(role) && findStoredRole(role).isEmpty();
    }

    List<String> holders(String role) {
        return list.getUsersList().stream()
                .filter(user -> user.getRolesList().contains(role))
                .map(AccountList.User::getName)
                .toList();
    }

    /** Refuses a change that would leave a protected cluster without its root. */
    void checkKeepsRoot(boolean losesRoot) {
        if (losesRoot && list.getEnabled()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "while authentication is on, the user root must have the role root")
                    .unchanged()
                    .withNext(Step.run("auth", "disable"));
        }
    }
}
