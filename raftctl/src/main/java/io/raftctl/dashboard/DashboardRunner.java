package io.raftctl.dashboard;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.DashboardTerminal;
import io.raftctl.dashboard.terminal.TextRenderer;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.dashboard.ui.Dashboard;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.io.Closeable;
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

    /** Returns the name of the context that applies, or null. */
    static DashboardOptions.@Nullable Context context(Globals globals) {
        ClusterContext context = globals.connection().context();
        return context == null || context.name() == null
                ? null
                : new DashboardOptions.Context(context.name(), context.production());
    }

    /** The dashboard of one cluster or recording, with all that works for it in the background. */
    private final class Session implements Closeable {
        private final PollSource polls;
        private final VerbActionRunner actions;
        private final @Nullable ClusterKeyReader keys;
        private final @Nullable ClusterLogReader log;
        private final @Nullable VerbShell shell;
        private final Dashboard dashboard;

        Session(Globals cluster, PollSource polls, UiEventQueue queue) {
            this.polls = polls;
            boolean live = !options.replayed();
            actions = new VerbActionRunner(cluster, queue, ACTION_TIMEOUT);
            keys = live ? new ClusterKeyReader(cluster, queue) : null;
            log = live ? new ClusterLogReader(cluster, queue) : null;
            shell = live
                    ? new VerbShell(cluster, queue, options.readonly(), this::checkLeaving)
                    : null;
            dashboard = new Dashboard(
                    live ? options.in(context(cluster)) : options,
                    options.readonly() ? new ReportsOnly(actions) : actions,
                    keys,
                    log,
                    shell);
        }

        private void checkLeaving() {
            if (polls.isRecorded()) {
                throw new Failure(ErrorCode.REFUSED, "cannot switch clusters while recording")
                        .withNext("start another dashboard with --context");
            }
            if (actions.isChanging()) {
                throw new Failure(ErrorCode.REFUSED, "a change is still in progress")
                        .withNext("wait until it has finished");
            }
        }

        @Override
        public void close() {
            try (actions;
                    keys;
                    log;
                    shell) {
                polls.close();
            }
        }
    }

    /** Runs the dashboard on the terminal until the operator quits, and returns the exit code. */
    int live(PollSource source, boolean mouse) {
        Console console = globals.console();
        UiEventQueue queue = new UiEventQueue();
        Session session = new Session(globals, source, queue);
        try (DashboardTerminal terminal =
                DashboardTerminal.open(console.in(), console.out(), queue)) {
            int shown = view.index();
            boolean usesMouse = mouse;
            DashboardTerminal.ExitReason end;
            while (true) {
                session.dashboard.show(shown);
                if (!usesMouse) {
                    session.dashboard.toggleMouse();
                }
                session.polls.start(queue);
                end = terminal.run(
                        session.dashboard,
                        session.polls::nowMs,
                        Math.min(TICK_MS, options.refreshMs()));
                Globals next = session.shell == null ? null : session.shell.nextCluster();
                if (next == null || end != DashboardTerminal.ExitReason.QUIT) {
                    break;
                }
                shown = session.dashboard.view();
                usesMouse = session.dashboard.usesMouse();
                session.close();
                queue.keepOnlyKeys();
                session = new Session(
                        next,
                        new Poller(next, Duration.ofMillis(options.refreshMs()), null),
                        queue);
            }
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
        } finally {
            // The terminal is restored by now, so the last words of a running change stay visible.
            session.close();
        }
    }

    /** Feeds the poll results to a new dashboard and prints its screen to standard output. */
    void printOnce(Stream<Poll> polls, int columns, int rows) {
        UiEventQueue answers = new UiEventQueue();
        try (ClusterKeyReader keys = view == StartView.KEYS && !options.replayed()
                ? new ClusterKeyReader(globals, answers)
                : null) {
            Dashboard dashboard = new Dashboard(options, new NoActions(), keys, null);
            dashboard.show(view.index());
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
