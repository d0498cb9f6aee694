package io.raftctl.dashboard;

import io.raftctl.cli.Console;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.VerbThread;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.io.Closeable;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out dashboard actions by running the equivalent raftctl commands, on background threads.
 * {@link #plan} runs the command with {@code --dry-run}. If a command exceeds the timeout, this
 * class interrupts it. The command then reports how far it got.
 */
final class VerbActionRunner implements ActionRunner, Closeable {
    private static final int MAX_QUEUED = 8;

    /** The second thread lets {@code doctor} run during a long change. */
    private static final int THREADS = 2;

    /** The results of the command that follows, or null if none is wanted. */
    private volatile @Nullable VerbRun followed;

    /** The thread of the latest change, or null. */
    private volatile @Nullable VerbThread change;

    /** The options of the latest plan, so that its change goes to no other cluster. */
    private Globals planner;

    private final Globals globals;
    private final UiEventQueue answers;
    private final Duration timeout;
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_QUEUED),
            VerbActionRunner::thread);

    /** Creates a runner that gives each command {@code timeout} to finish. */
    VerbActionRunner(Globals globals, UiEventQueue answers, Duration timeout) {
        this.globals = globals;
        planner = globals;
        this.answers = answers;
        this.timeout = timeout;
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "actions");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void plan(Action action) {
        if (action instanceof Action.Report) {
            submit(globals, action, true);
        } else {
            planner = globals.pinned();
            submit(planner, action, true);
        }
    }

    @Override
    public void perform(Action action) {
        submit(planner, action, false);
    }

    @Override
    public @Nullable String production() {
        return globals.connection().production();
    }

    @Override
    public void stopFollowing() {
        followed = null;
    }

    /** Returns whether a change that the operator has confirmed is still running. */
    boolean isChanging() {
        VerbThread verb = change;
        return verb != null && verb.isAlive();
    }

    private void submit(Globals parent, Action action, boolean planned) {
        VerbRun results = new VerbRun(
                action instanceof Action.Messages ? VerbRun.FOLLOWED_BYTES : Integer.MAX_VALUE);
        if (lastsWhileWanted(action, planned)) {
            followed = results;
        }
        try {
            executor.execute(() -> run(parent, action, planned, results));
        } catch (RejectedExecutionException e) {
            Answer busy = new Answer(
                    action,
                    planned,
                    ErrorCode.BUSY.exit(),
                    List.of(),
                    List.of(),
                    null,
                    new Problem(ErrorCode.BUSY.cause(), List.of()));
            answers.offer(new UiEvent.Answered(busy));
        }
    }

    /** Returns whether a command has no timeout, and ends with {@link #stopFollowing}. */
    private static boolean lastsWhileWanted(Action action, boolean planned) {
        return action instanceof Action.Messages || action instanceof Action.Undo && planned;
    }

    private void run(Globals parent, Action action, boolean planned, VerbRun results) {
        String[] words = words(action, planned).toArray(String[]::new);
        Console console = results.console(globals, InputStream.nullInputStream(), Map.of());
        VerbThread verb =
                new VerbThread(() -> globals.runner().runObserved(parent, console, results, words));
        if (!planned) {
            change = verb;
        }
        verb.start();
        try {
            if (lastsWhileWanted(action, planned) && follow(action, verb, results)) {
                VerbRun.abort(verb);
                return;
            }
            // An undo takes longer the older its entry is, and gives up by itself if it stalls.
            verb.join(action instanceof Action.Undo ? 0 : timeout.toMillis());
            if (verb.isAlive()) {
                verb.interrupt();
                verb.join(VerbRun.EXIT_TIMEOUT.toMillis());
            }
            int exit = verb.isAlive() ? ErrorCode.UNKNOWN_OUTCOME.exit() : verb.exit();
            answers.put(new UiEvent.Answered(results.answer(action, planned, exit)));
        } catch (InterruptedException leaving) {
            VerbRun.abort(verb);
            if (!planned) {
                results.output.lines().forEach(globals::say);
                results.error().forEach(globals::say);
            }
        }
    }

    /** Passes on messages as they come. Returns false if the command ends while it is wanted. */
    private boolean follow(Action action, VerbThread verb, VerbRun results)
            throws InterruptedException {
        for (long shown = 0;
                results.equals(followed) && verb.isAlive();
                verb.join(VerbRun.FOLLOW_MS)) {
            if (action instanceof Action.Messages && results.output.written() != shown) {
                shown = results.output.written();
                answers.put(new UiEvent.Answered(results.answer(action, true, 0)));
            }
        }
        return !results.equals(followed);
    }

    /** Returns the raftctl arguments for an action. */
    static List<String> words(Action action, boolean planned) {
        List<String> words = new ArrayList<>();
        List<String> names = new ArrayList<>();
        switch (action) {
            case Action.TransferLeadership transfer -> {
                words.addAll(List.of("leader", "transfer"));
                if (transfer.target() != null) {
                    names.add(transfer.target());
                }
            }
            case Action.TakeSnapshot take -> {
                words.addAll(List.of("snapshot", "take"));
                words.addAll(
                        take.node() == null ? List.of("--all") : List.of("--node", take.node()));
            }
            case Action.InstallSnapshot install -> {
                words.addAll(List.of("snapshot", "install", "--force"));
                names.add(install.node());
            }
            case Action.Add add -> {
                words.addAll(List.of("member", "add"));
                names.addAll(List.of(add.id(), add.address()));
                if (add.learner()) {
                    words.add("--learner");
                }
            }
            case Action.Replace replace -> {
                words.addAll(List.of("member", "replace"));
                names.addAll(List.of(replace.old(), replace.id(), replace.address()));
            }
            case Action.Remove remove -> {
                words.addAll(List.of("member", "remove"));
                names.add(remove.id());
            }
            case Action.Undo undo ->
                words.addAll(List.of("undo", "--index", Long.toString(undo.index())));
            case Action.Report report -> {
                return Stream.concat(
                                words(report).stream(),
                                Stream.of("-o", "table", "--color", "never"))
                        .toList();
            }
        }
        words.addAll(List.of("-o", "table", "--color", "never"));
        // An install asks only if it doubts the leader's data, and the dialog must not answer that.
        if (planned || !(action instanceof Action.InstallSnapshot)) {
            words.add(planned ? "--dry-run" : "--yes");
        }
        if (!names.isEmpty()) {
            words.add("--");
            words.addAll(names);
        }
        return words;
    }

    private static List<String> words(Action.Report report) {
        if (report instanceof Action.Messages messages) {
            return List.of("member", "messages", "--follow", "--node=" + messages.address());
        }
        return report instanceof Action.Settings settings
                ? List.of("member", "settings", "--node=" + settings.address())
                : List.of("doctor");
    }

    @Override
    public void close() {
        executor.shutdownNow();
        try {
            boolean ended = executor.awaitTermination(
                    2 * VerbRun.EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (!ended) {
                Step status = SuggestedCommands.of(globals).address(Step.run("status"));
                globals.say("The change may still take effect; check with " + status);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
