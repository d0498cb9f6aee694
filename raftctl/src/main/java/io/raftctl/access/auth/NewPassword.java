package io.raftctl.access.auth;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.PasswordInput;
import io.raftctl.cli.Syntax;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The options from which {@code user add} and {@code user passwd} get the password to set. */
final class NewPassword {
    private static final String VARIABLE = "RAFTCTL_NEW_PASSWORD";

    /** The limit of bcrypt. */
    private static final int MAX_BYTES = 72;

    private final Option<Path> file;
    private final Flag none;

    NewPassword(Syntax syntax) {
        file = syntax.path("--new-password-file FILE", """
                read the new password from FILE (- for stdin) instead of %s or a prompt
                """.formatted(VARIABLE));
        none = syntax.flag("--no-password", """
                set no password, so logging in requires a certificate issued in the user's name
                """);
    }

    /** Returns whether an option says where the password comes from. */
    boolean isChosen() {
        return none.isSet() || file.get() != null;
    }

    /** Returns whether {@link #read} would ask the user to type the password. */
    boolean needsPrompt(Console console) {
        return !isChosen() && console.environment().getOrDefault(VARIABLE, "").isEmpty();
    }

    boolean isNone() {
        if (none.isSet() && file.get() != null) {
            throw Failure.usage("--no-password cannot be used with --new-password-file")
                    .withNext("omit one of them");
        }
        return none.isSet();
    }

    /** Returns the password, which is empty with {@code --no-password}. */
    String read(Console console, String user) {
        if (isNone()) {
            return "";
        }
        String variable = console.environment().getOrDefault(VARIABLE, "");
        return checked(
                file.get() != null
                        ? PasswordInput.read(console, file.get())
                        : variable.isEmpty() ? askTwice(console, user) : variable);
    }

    private static String askTwice(Console console, String user) {
        String typed = PasswordInput.ask(console, "New password of " + user + ": ");
        if (typed == null) {
            throw Failure.usage("cannot prompt for the new password without a terminal")
                    .withNext("add --new-password-file FILE (- for stdin), or set " + VARIABLE);
        }
        if (!checked(typed).equals(PasswordInput.ask(console, "Type it again: "))) {
            throw Failure.usage("the passwords do not match").unchanged().withNext("run again");
        }
        return typed;
    }

    static String checked(String password) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > MAX_BYTES) {
            throw Failure.usage("the new password has an invalid length: " + bytes + " bytes")
                    .unchanged()
                    .withNext("use a password of 1 to " + MAX_BYTES + " bytes, or pass"
                            + " --no-password");
        }
        return password;
    }
}
