package io.raftctl.dashboard;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.DashboardTerminal;
import io.raftctl.dashboard.terminal.TextRenderer;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.dashboard.ui.Dashboard;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a dashboard interactively on the terminal, or prints a single dashboard screen as text. */
final class DashboardRunner {
    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(2);
    private static final long TICK_MS = 1000;

    private final Globals globals;
    private final DashboardOptions options;
    private final StartView view;

    /** Creates a runner that starts on {@code view}. */
    DashboardRunner(Globals globals, DashboardOptions options, StartView view) {
        this.globals = globals;
        this.options = options;
        this.view = view;
    }

    /** Runs the dashboard on the terminal until the operator quits, and returns the exit code. */
    int live(PollSource source, boolean mouse) {
        Console console = globals.console();
        UiEventQueue queue = new UiEventQueue();
        try (VerbActionRunner actions = new VerbActionRunner(globals, queue, ACTION_TIMEOUT);
                ClusterKeyReader keys = keys(queue);
                ClusterLogReader log =
                        options.replayed() ? null : new ClusterLogReader(globals, queue);
                PollSource polls = source;
                DashboardTerminal terminal =
                        DashboardTerminal.open(console.in(), console.out(), queue)) {
            Dashboard dashboard =
                    dashboard(options.readonly() ? new ReportsOnly(actions) : actions, keys, log);
            if (!mouse) {
                dashboard.toggleMouse();
            }
            polls.start(queue);
            DashboardTerminal.ExitReason end =
                    terminal.run(dashboard, polls::nowMs, Math.min(TICK_MS, options.refreshMs()));
            return switch (end) {
                case QUIT -> 0;
                case INTERRUPTED -> ErrorCode.INTERRUPTED.exit();
                case DISCONNECTED ->
                    throw new Failure(ErrorCode.FAILED, "the terminal was closed")
                            .withNext("use tmux to keep the dashboard running");
            };
        } catch (IOException e) {
            throw new Failure(ErrorCode.FAILED, "cannot use the terminal: " + e.getMessage())
                    .withNext(Step.run("dashboard", "--once"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    /** Feeds the poll results to a new dashboard and prints its screen to standard output. */
    void printOnce(Stream<Poll> polls, int columns, int rows) {
        UiEventQueue answers = new UiEventQueue();
        try (ClusterKeyReader keys = view == StartView.KEYS ? keys(answers) : null) {
            Dashboard dashboard = dashboard(new NoActions(), keys, null);
            polls.forEach(each -> dashboard.on(new UiEvent.Polled(each)));
            if (keys != null) {
                answers.next(ACTION_TIMEOUT.toMillis()).forEach(dashboard::on);
            }
            globals.output().write(TextRenderer.of(dashboard, columns, rows, options.color()));
            globals.output().flush();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    private @Nullable ClusterKeyReader keys(UiEventQueue answers) {
        return options.replayed() ? null : new ClusterKeyReader(globals, answers);
    }

    private Dashboard dashboard(
            ActionRunner actions, @Nullable KeyReader keys, @Nullable LogReader log) {
        Dashboard dashboard = new Dashboard(options, actions, keys, log);
        dashboard.show(view.index());
        return dashboard;
    }

    /**
     * The {@link ActionRunner} of a read-only dashboard. It runs reports, which change nothing, and
     * throws an exception for every other request.
     */
    record ReportsOnly(ActionRunner actions) implements ActionRunner {
        @Override
        public void plan(Action action) {
            if (!(action instanceof Action.Report)) {
                throw unexpected(action);
            }
            actions.plan(action);
        }

        @Override
        public void stopFollowing() {
            actions.stopFollowing();
        }

        @Override
        public void perform(Action action) {
            throw unexpected(action);
        }
    }

    /** An {@link ActionRunner} that throws an exception for every request. */
    private record NoActions() implements ActionRunner {
        @Override
        public void plan(Action action) {
            throw unexpected(action);
        }

        @Override
        public void perform(Action action) {
            throw unexpected(action);
        }
    }

    private static IllegalStateException unexpected(Action action) {
        return new IllegalStateException("a read-only dashboard requested " + action);
    }
}
