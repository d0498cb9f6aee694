package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftd.client.Login;
import io.raftd.files.TypedPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The global options that say as whom to log in: --user and --password-file. */
public final class LoginOptions {
    private static final String USER = "RAFTCTL_USER";
    private static final String PASSWORD = "RAFTCTL_PASSWORD";
    private static final String PASSWORD_FILE = "RAFTCTL_PASSWORD_FILE";

    private final Console console;
    private final ConnectionOptions connection;

    /** The passwords from prompts and pipes, which cannot be read again. */
    private final Map<Source, String> remembered = new HashMap<>();

    private final Option<String> user;
    private final Option<Path> passwordFile;
    private boolean prompts = true;

    /** A user, with its password or the file that has it. With neither, raftctl asks. */
    private record Source(
            String name,
            @Nullable String password,
            @Nullable Path file) {}

    LoginOptions(Syntax syntax, Console console, ConnectionOptions connection) {
        this.console = console;
        this.connection = connection;
        user = syntax.text("--user NAME", "log in as this user (RAFTCTL_USER)").inherited();
        passwordFile = syntax.path(
                        "--password-file FILE",
                        "read the password from this file instead of prompting")
                .inherited();
    }

    /** Uses the options and the password of an enclosing command, such as the shell. */
    void inherit(LoginOptions outer) {
        synchronized (outer) {
            user.inherit(outer.user.get());
            passwordFile.inherit(outer.file());
            remembered.putAll(outer.remembered);
        }
    }

    /** The file of an enclosing command is not for a user whom this line names. */
    private @Nullable Path file() {
        return user.isTyped() && !passwordFile.isTyped() ? null : passwordFile.get();
    }

    /** Makes a missing password an error even on a terminal. */
    public void neverPrompt() {
        prompts = false;
    }

    /** Returns the words of the options that the user typed, without any password. */
    List<String> typedWords() {
        List<String> words = new ArrayList<>();
        if (user.get() != null) {
            words.addAll(List.of("--user", TypedPasswords.name(user.get())));
        }
        if (file() != null && Files.isRegularFile(file())) {
            words.addAll(List.of("--password-file", file().toString()));
        }
        return words;
    }

    /** Returns the typed options as the settings of a context, which holds no password. */
    public Map<String, Object> asSettings() {
        if (user.get() == null || user.get().isEmpty()) {
            if (file() != null) {
                throw Failure.usage("a password was specified without a user name")
                        .withNext("--user NAME");
            }
            return Map.of();
        }
        if (TypedPasswords.password(user.get()) != null) {
            throw Failure.usage("a context cannot store a password")
                    .withNext("--user NAME --password-file FILE");
        }
        Map<String, Object> settings = new LinkedHashMap<>(Map.of("user", user.get()));
        if (file() != null) {
            if (!Files.isRegularFile(file())) {
                throw Failure.usage("--password-file " + file() + " is not a regular file")
                        .withNext("write the password to a file, and pass that file");
            }
            settings.put("password-file", file().toAbsolutePath());
        }
        return settings;
    }

    /** Returns the name of the user, or null if there is none. */
    public @Nullable String name() {
        String typed = typedUser();
        ClusterContext context = typed == null ? connection.context() : null;
        String name = typed != null
                ? TypedPasswords.name(typed)
                : context == null ? null : context.user();
        return name == null || name.isEmpty() ? null : name;
    }

    /** Returns the option or the variable that names the user, or null if a context may. */
    private @Nullable String typedUser() {
        if (user.get() != null) {
            return user.get();
        }
        ClusterContext context = explicitContext();
        return context != null && context.user() != null ? null : variable(USER);
    }

    private @Nullable ClusterContext explicitContext() {
        return connection.contexts().isExplicit() ? connection.context() : null;
    }

    private @Nullable String variable(String name) {
        String value = console.environment().getOrDefault(name, "");
        return value.isEmpty() ? null : value;
    }

    private Source source(String name) {
        String typed = typedUser();
        String inline = typed == null ? null : TypedPasswords.password(typed);
        Path chosen = file() != null || inline != null ? file() : fileOf(explicitContext(), name);
        if (chosen != null || inline != null) {
            return new Source(name, chosen == null ? inline : null, chosen);
        }
        if (areVariablesOf(name)) {
            String password = variable(PASSWORD);
            String path = variable(PASSWORD_FILE);
            if (password != null) {
                return new Source(name, password, null);
            } else if (path != null) {
                return new Source(name, null, TypedPath.parse(path, "raftctl"));
            }
        }
        return new Source(name, null, fileOf(connection.context(), name));
    }

    /** The password in the environment is not for another user than the one named there. */
    private boolean areVariablesOf(String name) {
        String owner = variable(USER);
        return owner == null || TypedPasswords.name(owner).equals(name);
    }

    private static @Nullable Path fileOf(@Nullable ClusterContext context, String name) {
        return context != null && name.equals(context.user()) ? context.passwordFile() : null;
    }

    /** Returns the login, or null if there is no user. Asks for the password at most once. */
    public synchronized @Nullable Login get() {
        String name = name();
        if (name == null) {
            if (user.get() == null ? file() != null : user.get().startsWith(":")) {
                throw Failure.usage("a password was specified without a user name")
                        .withNext("--user NAME");
            }
            return null;
        }
        Source source = source(name);
        if (source.password() != null) {
            return new Login(name, source.password());
        }
        if (source.file() != null && Files.isRegularFile(source.file())) {
            return new Login(name, PasswordInput.read(console, source.file()));
        }
        return new Login(name, remembered.computeIfAbsent(source, this::readOnce));
    }

    private String readOnce(Source source) {
        if (source.file() != null) {
            return PasswordInput.read(console, source.file());
        }
        String typed =
                prompts ? PasswordInput.ask(console, "Password of " + source.name() + ": ") : null;
        if (typed == null) {
            throw Failure.usage("there is no terminal to prompt for the password of '"
                            + source.name() + "'")
                    .withNext("add --password-file FILE, or set " + PASSWORD);
        }
        return typed;
    }

    /**
     * Writes the user and its password file to the environment of a user's command, so that a
     * raftctl in that command logs in as this one does. A typed password is not passed on.
     */
    public void export(Map<String, String> variables) {
        ClusterContext context = explicitContext();
        if (user.get() == null && file() == null && (context == null || context.user() == null)) {
            return;
        }
        String name = name();
        Source source = name == null ? null : source(name);
        if (source == null || source.file() != null || !areVariablesOf(source.name())) {
            variables.keySet().removeAll(List.of(USER, PASSWORD, PASSWORD_FILE));
        }
        if (source != null) {
            variables.putIfAbsent(USER, source.name());
            if (source.file() != null && Files.isRegularFile(source.file())) {
                variables.put(PASSWORD_FILE, source.file().toAbsolutePath().toString());
            }
        }
    }

    /** Returns the variables with which another raftctl logs in, including the password. */
    public Map<String, String> asVariables() {
        Login login = get();
        return login == null ? Map.of() : Map.of(USER, login.user(), PASSWORD, login.password());
    }
}
