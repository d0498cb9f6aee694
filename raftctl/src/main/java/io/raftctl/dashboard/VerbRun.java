package io.raftctl.dashboard;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Invocation;
import io.raftctl.cli.VerbThread;
import io.raftctl.cli.output.TextPage;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftd.text.TerminalText;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One command that the dashboard runs on a thread of its own, and what it prints and reports. */
class VerbRun implements Invocation.Listener {
    /** How long to wait for an interrupted command to exit. */
    static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

    /** How often a running command is checked for more output, in ms. */
    static final long FOLLOW_MS = 200;

    /** How much is kept of an output that may never end. */
    static final int FOLLOWED_BYTES = 256 << 10;

    final OutputTail output;
    private List<TextPage.Line> page = List.of();
    private @Nullable String question;
    private @Nullable Failure failure;

    VerbRun(int keptBytes) {
        output = new OutputTail(keptBytes);
    }

    /** Returns streams that are no terminal, unless {@code variables} say so. */
    final Console console(Globals parent, InputStream in, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(parent.console().environment());
        environment.keySet().removeIf(name -> name.matches("RAFTCTL_(STDIN|STDOUT|STDERR)_TTY"));
        environment.putAll(variables);
        return new Console(
                in, output, new PrintStream(output, true, StandardCharsets.UTF_8), environment);
    }

    /** Interrupts a command and waits for it. */
    static void abort(VerbThread verb) {
        verb.interrupt();
        try {
            verb.join(EXIT_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void starting(boolean changes, boolean needsTerminal) {
        if (needsTerminal) {
            throw Failure.usage("this command needs exclusive use of the terminal")
                    .withNext("run it outside the dashboard");
        }
    }

    @Override
    public boolean showsProgress() {
        return false;
    }

    @Override
    public final synchronized void printed(TextPage printed) {
        page = printed.lines();
    }

    @Override
    public final synchronized void planned(ChangePlan plan) {
        question = plan.question();
    }

    @Override
    public final synchronized void failed(Failure reported) {
        failure = reported;
    }

    final synchronized ActionRunner.Answer answer(Action action, boolean planned, int exit) {
        ActionRunner.Problem problem = failure == null
                ? null
                : new ActionRunner.Problem(
                        TerminalText.escape(failure.reason()),
                        failure.reword(GeneralSteps.RUN_AGAIN, "try again").explanation());
        return new ActionRunner.Answer(
                action, planned, exit, output.lines(), page, question, problem);
    }

    /** Returns the error as a terminal would show it, or no lines. */
    final synchronized List<String> error() {
        return failure == null ? List.of() : failure.text().lines().toList();
    }
}
