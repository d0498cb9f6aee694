package io.raftctl.lab.playground;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftd.client.Login;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code --dir} option, which selects a playground (a local cluster). The playground commands
 * also use this class to open the playground and print their results.
 */
public final class DirectoryOption {
    private static final Duration UP_TIMEOUT = Duration.ofSeconds(60);
    private static final String DEFAULT_NAME = "playground";

    private final Supplier<Globals> globals;

    private final Option<Path> path;

    public DirectoryOption(Syntax syntax, Supplier<Globals> globals) {
        this.globals = globals;
        path = syntax.path("--dir DIR", """
                directory of the playground (default $XDG_STATE_HOME/raftctl/playground)
                """).inherited();
    }

    Path path() {
        if (path.get() != null) {
            return path.get().toAbsolutePath().normalize();
        }
        Path state = globals.get().console().stateDirectory();
        if (state == null) {
            throw Failure.usage("no default directory: XDG_STATE_HOME and HOME are not set")
                    .withNext("add --dir DIR");
        }
        return state.resolve(DEFAULT_NAME);
    }

    /** Returns the words that select this playground, which are none for the default one. */
    public static List<String> selecting(Playground playground, Globals globals) {
        Path state = globals.console().stateDirectory();
        return state != null && state.resolve(DEFAULT_NAME).equals(playground.dir())
                ? List.of()
                : List.of("--dir", playground.dir().toString());
    }

    /** Opens the playground, or fails if the directory has none. */
    public Playground open() {
        return Playground.in(path());
    }

    /**
     * Returns a playground command for the user to type. The command includes {@code --dir} if the
     * user gave that option.
     */
    String command(String words) {
        return path.get() == null
                ? "raftctl playground " + words
                : Playground.command(path(), words);
    }

    /** Prints {@code result} if something changed. Otherwise prints "unchanged" and the reason. */
    void print(boolean changed, String result, String reason) {
        print(changed, result);
        if (!changed) {
            globals.get().say(reason);
        }
    }

    /** Prints {@code result} if something changed, and otherwise "unchanged". */
    void print(boolean changed, String result) {
        if (changed) {
            globals.get().invocation().changed();
        }
        globals.get()
                .output()
                .print(changed ? result : "unchanged", json -> json.put("changed", changed));
    }

    FaultInjector injector() {
        return new FaultInjector(open(), globals.get().timeout(Globals.REQUEST_TIMEOUT), login());
    }

    /** Returns the user's login for this playground. A new playground needs none. */
    @Nullable
    Login login() {
        return Playground.exists(path())
                ? globals.get().connection().loginAt(open().endpoints())
                : null;
    }

    NodeLauncher.Settings settings() {
        return new NodeLauncher.Settings(
                PlaygroundCommand.daemon(),
                globals.get().timeout(UP_TIMEOUT),
                !globals.get().hasTimeout(),
                globals.get()::say,
                Map.of(),
                Set.of());
    }
}
