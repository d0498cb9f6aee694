package io.raftctl.dashboard;

import io.raftctl.cli.Console;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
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
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs a dashboard, either interactively on the terminal or once to print a screen as text. */
final class DashboardRunner {
    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(2);
    private static final long TICK_MS = 1000;

    private final Globals globals;
    private final DashboardOptions manner;
    private final int view;

    /** Creates a runner that starts on view number {@code view}, counting from 1. */
    DashboardRunner(Globals globals, DashboardOptions manner, int view) {
        this.globals = globals;
        this.manner = manner;
        this.view = view;
    }

    /** Runs the dashboard on the terminal until the operator quits, and returns the exit code. */
    int live(PollSource source) {
        Console console = globals.console();
        UiEventQueue occasions = new UiEventQueue();
        try (VerbActionRunner deeds = new VerbActionRunner(globals, occasions, ACTION_TIMEOUT);
                PollSource looks = source;
                DashboardTerminal stage =
                        DashboardTerminal.open(console.in(), console.out(), occasions)) {
            Dashboard dashboard = dashboard(manner.readonly() ? new NoActions() : deeds);
            looks.start(occasions);
            DashboardTerminal.End end =
                    stage.play(dashboard, looks::nowMs, Math.min(TICK_MS, manner.refreshMs()));
            return switch (end) {
                case LEFT -> 0;
                case INTERRUPTED -> ErrorCode.INTERRUPTED.exit();
                case CUT_OFF -> throw new Failure(ErrorCode.FAILED, "the terminal is gone");
            };
        } catch (IOException e) {
            throw new Failure(ErrorCode.FAILED, "can't use the terminal: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    /** Applies the polls and prints the resulting screen to standard output. */
    void still(List<Poll> polls, int columns, int rows) {
        Dashboard dashboard = dashboard(new NoActions());
        polls.forEach(each -> dashboard.on(new UiEvent.Looked(each)));
        globals.output().write(TextRenderer.of(dashboard, columns, rows, manner.color()));
        globals.output().flush();
    }

    private Dashboard dashboard(ActionRunner deeds) {
        Dashboard dashboard = new Dashboard(manner, deeds);
        dashboard.show(view - 1);
        return dashboard;
    }

    /** The runner for a read-only dashboard, where requesting an action is a bug. */
    private record NoActions() implements ActionRunner {
        @Override
        public void plan(Action deed) {
            throw new IllegalStateException("asked for " + deed + ", though nothing may be done");
        }

        @Override
        public void perform(Action deed) {
            plan(deed);
        }
    }
}
