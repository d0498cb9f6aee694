package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftd.protocol.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl dashboard}: checks the options and starts the terminal dashboard, on a live
 * cluster or on a recording. With {@code --once} it prints a single screen instead.
 */
public final class DashboardCommand extends Verb implements Callable<Integer> {
    private static final Duration MIN_REFRESH = Duration.ofMillis(100);
    private static final Duration MAX_REFRESH = Duration.ofMinutes(1);

    /** The pause between the two polls of {@code --once}. Two polls are needed to measure rates. */
    private static final Duration ONCE_INTERVAL = Duration.ofMillis(500);

    /** With {@code --once}, the screen is drawn from this many polls at the end of a recording. */
    private static final int HISTORY = 600;

    private static final int VIEWS = 6;

    private boolean readonly;

    private Duration refresh = Duration.ofSeconds(1);

    private boolean ascii;
    private boolean once;
    private int view = 1;
    private @Nullable Path record;
    private @Nullable Path replay;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Shows the cluster live: its nodes, elections, logs and events, with"
                        + " what an operator "
                        + "may do about them.",
                "On a terminal; ? shows the keys, q leaves. Whatever it is to change, it shows the "
                        + "plan of first, and asks.",
                "With --once it prints one view, of COLUMNS and LINES in the"
                        + " environment or 80 by 24, "
                        + "and needs no terminal; exit code 3 when no node answers.");
        syntax.option("--readonly")
                .about("offer nothing that changes the cluster")
                .flag(on -> readonly = on);
        syntax.option("--refresh")
                .label("DURATION")
                .about("between two looks, 100ms to 1m (default 1s)")
                .takes(Duration.class, value -> refresh = value);
        syntax.option("--ascii").about("no characters beyond ASCII").flag(on -> ascii = on);
        syntax.option("--once").about("print one view as text, and end").flag(on -> once = on);
        syntax.option("--view")
                .label("N")
                .about("the view to begin with, 1 to 6 (default 1)")
                .takes(Integer.class, value -> view = value);
        syntax.option("--record")
                .label("FILE")
                .about("write down what is seen, to a new file")
                .takes(Path.class, value -> record = value);
        syntax.option("--replay")
                .label("FILE")
                .about("show what was recorded, at its own pace, without any cluster")
                .takes(Path.class, value -> replay = value);
        syntax.examples(
                "raftctl dashboard",
                "raftctl -e 10.0.0.1:7001 dashboard --readonly --refresh 500ms",
                "raftctl dashboard --once --view 2",
                "raftctl dashboard --record incident.jsonl",
                "raftctl dashboard --replay incident.jsonl");
    }

    @Override
    public Integer call() {
        checkOptions();
        if (!once) {
            checkTerminal();
        }
        return replay == null ? showCluster() : showRecording(replay);
    }

    private void checkOptions() {
        if (refresh.compareTo(MIN_REFRESH) < 0 || refresh.compareTo(MAX_REFRESH) > 0) {
            throw Failure.usage("--refresh is not within 100ms and 1m");
        }
        if (view < 1 || view > VIEWS) {
            throw Failure.usage("--view " + view + " is not within 1 and " + VIEWS);
        }
        if (replay != null && (record != null || globals().hasEndpoints())) {
            throw Failure.usage("--replay and --record or --endpoints exclude each other");
        }
        if (once && record != null) {
            throw Failure.usage("--once and --record exclude each other");
        }
    }

    private void checkTerminal() {
        if (globals().isNested()) {
            throw Failure.usage("within a shell there is no room for a dashboard: leave the shell,"
                    + " or use dashboard --once");
        }
        if (!globals().console().isTerminal("STDIN") || !globals().console().isTerminal("STDOUT")) {
            throw Failure.usage("a dashboard needs a terminal; without one there are raftctl "
                    + "dashboard --once and raftctl status --watch -o jsonl");
        }
        if (!terminal().canDraw()) {
            throw Failure.usage("TERM says that nothing can be drawn on this terminal; raftctl "
                    + "status --watch needs no more than it can");
        }
    }

    private TerminalEnvironment terminal() {
        return new TerminalEnvironment(globals().console().environment());
    }

    private DashboardRunner runner(boolean replayed, long refreshMs) {
        DashboardOptions options = new DashboardOptions(
                readonly || replayed,
                ascii || !terminal().isUtf8(),
                globals().colors("STDOUT"),
                replayed,
                refreshMs);
        return new DashboardRunner(globals(), options, view);
    }

    private int showCluster() {
        globals().endpoints();
        DashboardRunner runner = runner(false, refresh.toMillis());
        if (once) {
            return printOnce(runner);
        }
        if (record == null) {
            return runner.live(new Poller(globals(), refresh, null));
        }
        try (RecordingWriter recorder = RecordingWriter.create(record, refresh)) {
            int exit = runner.live(new Poller(globals(), refresh, recorder));
            if (recorder.error() != null) {
                globals().say("raftctl: the recording ended early: " + recorder.error());
            }
            return exit;
        }
    }

    private int printOnce(DashboardRunner runner) {
        List<Poll> polls = new ArrayList<>();
        try (DashboardProbe probe = new DashboardProbe(globals())) {
            polls.add(probe.poll(globals().timeout(Globals.REQUEST_TIMEOUT)));
            boolean answered = polls.get(0).cluster().isAnswered();
            if (answered) {
                globals().pause(ONCE_INTERVAL);
                polls.add(probe.poll());
            }
            runner.printOnce(polls, terminal().columns(), terminal().rows());
            return answered ? 0 : ErrorCode.UNREACHABLE.exit();
        }
    }

    private int showRecording(Path file) {
        try (RecordingReader recording = RecordingReader.open(file)) {
            DashboardRunner runner = runner(true, recording.refreshMs());
            int exit = 0;
            if (once) {
                printLastScreen(recording, runner);
            } else {
                exit = runner.live(new RecordingPlayer(recording));
            }
            if (recording.truncation() != null) {
                globals().say(recording.truncation());
            }
            if (recording.error() != null) {
                throw recording.error();
            }
            return exit;
        }
    }

    /** Prints the screen as it was at the end of the recording. */
    private void printLastScreen(RecordingReader recording, DashboardRunner runner) {
        Deque<Poll> polls = new ArrayDeque<>();
        for (Poll next = recording.next(); next != null; next = recording.next()) {
            polls.add(next);
            if (polls.size() > HISTORY) {
                polls.remove();
            }
        }
        runner.printOnce(List.copyOf(polls), terminal().columns(), terminal().rows());
    }
}
