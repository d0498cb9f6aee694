package io.raftctl.dashboard;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.TypedPasswords;
import io.raftctl.cli.VerbThread;
import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.shell.EmbeddedShell;
import io.raftd.text.InvalidInputException;
import io.raftd.text.ShellWord;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the commands that the operator types in the dashboard, as {@code raftctl shell} would. */
final class VerbShell implements CommandShell, Closeable {
    private final Globals globals;
    private final UiEventQueue events;
    private final boolean readonly;
    private final Runnable checkLeaving;
    private final LatestRequest completions;

    /** The problems with the history, which the next command shows. */
    private final List<String> notices = new ArrayList<>();

    /** Null until the operator first opens the command line. */
    private @Nullable EmbeddedShell shell;

    private @Nullable Running running;
    private volatile @Nullable Globals nextCluster;

    /** A command, its thread, and the thread that passes on its output. */
    private record Running(TypedRun run, VerbThread verb, Thread follower) {}

    /** {@code checkLeaving} throws a failure if the dashboard must stay with its cluster. */
    VerbShell(Globals globals, UiEventQueue events, boolean readonly, Runnable checkLeaving) {
        this.globals = globals;
        this.events = events;
        this.readonly = readonly;
        this.checkLeaving = checkLeaving;
        completions = new LatestRequest(events);
    }

    private EmbeddedShell shell() {
        if (shell == null) {
            shell = new EmbeddedShell(globals, notices::add);
        }
        return shell;
    }

    /** Returns the options of the context to which the operator has switched, or null. */
    @Nullable
    Globals nextCluster() {
        return nextCluster;
    }

    @Override
    public List<String> history() {
        return shell().history();
    }

    @Override
    public void complete(String text) {
        EmbeddedShell words = shell();
        completions.start(
                () -> {
                    EmbeddedShell.Completion found = words.complete(text);
                    return new UiEvent.Completed(text, found.text(), found.choices());
                },
                _ -> new UiEvent.Completed(text, text, Map.of()));
    }

    @Override
    public void run(String line, int columns) {
        EmbeddedShell.Request request = shell().enter(line);
        TypedRun run = new TypedRun(title(request), readonly, events);
        notices.forEach(notice -> run.output.print(notice + "\n"));
        notices.clear();
        Console console = run.console(globals, columns);
        // A question that is asked about one cluster must not be answered for another.
        Globals parent = globals.pinned();
        VerbThread verb = new VerbThread(() -> execute(request, parent, console, run));
        verb.start();
        running = new Running(
                run, verb, Thread.ofPlatform().daemon().name("command").start(() -> {
                    try {
                        run.follow(verb);
                        boolean leaves = request instanceof EmbeddedShell.Request.Exit
                                || nextCluster != null;
                        run.report(leaves ? Phase.LEAVING : Phase.ENDED, verb.exit());
                    } catch (InterruptedException closed) {
                        Thread.currentThread().interrupt();
                    }
                }));
    }

    private static String title(EmbeddedShell.Request request) {
        return switch (request) {
            case EmbeddedShell.Request.Run(List<String> words) ->
                TypedPasswords.omit(words).stream()
                        .map(ShellWord::of)
                        .collect(Collectors.joining(" "));
            case EmbeddedShell.Request.UseContext(String name) -> "context " + name;
            case EmbeddedShell.Request.Exit _ -> "exit";
            case EmbeddedShell.Request.Invalid _ -> "Invalid command";
        };
    }

    private int execute(
            EmbeddedShell.Request request, Globals parent, Console console, TypedRun run) {
        try {
            return switch (request) {
                case EmbeddedShell.Request.Run(List<String> words) ->
                    words.isEmpty()
                            ? 0
                            : globals.runner()
                                    .runObserved(
                                            parent, console, run, words.toArray(String[]::new));
                case EmbeddedShell.Request.UseContext(String name) -> use(name, console);
                case EmbeddedShell.Request.Exit _ -> 0;
                case EmbeddedShell.Request.Invalid(Failure error) -> throw error;
            };
        } catch (CodedException | InvalidInputException e) {
            Failure failure = Failure.of(e);
            run.failed(failure);
            return failure.code().exit();
        }
    }

    /** Reads the context's certificate and asks for its password, while a mistake costs nothing. */
    private int use(String name, Console console) {
        checkLeaving.run();
        Globals context = globals.withConsole(console).inContext(name);
        context.clients().reach(Globals.REQUEST_TIMEOUT);
        nextCluster = context.withConsole(globals.console());
        return 0;
    }

    @Override
    public void answer(@Nullable String line) {
        Objects.requireNonNull(running).run.reply(line);
    }

    @Override
    public void stop() {
        Objects.requireNonNull(running).verb.interrupt();
    }

    /** Stops a running command. If it may have changed something, prints how far it has come. */
    @Override
    public void close() {
        completions.cancel();
        if (running != null) {
            running.follower.interrupt();
            if (running.verb.isAlive()) {
                VerbRun.abort(running.verb);
                if (running.run.changes()) {
                    running.run.error().forEach(globals::say);
                    if (running.verb.isAlive()) {
                        globals.say(
                                "The command did not stop, so its change may still take effect");
                    }
                }
            }
        }
        if (shell != null) {
            shell.close();
        }
    }
}
