package io.raftctl.dashboard;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.Past;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Playback;
import io.raftctl.dashboard.model.Poll;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl dashboard}: checks the options and starts the terminal dashboard, on a live
 * cluster or on a recording. With {@code --once} it prints a single screen instead.
 */
public final class DashboardCommand extends Verb {
    private static final Duration MIN_REFRESH = Duration.ofMillis(100);
    private static final Duration MAX_REFRESH = Duration.ofMinutes(1);

    /** The pause between the two polls of {@code --once}. Two polls are needed to measure rates. */
    private static final Duration ONCE_INTERVAL = Duration.ofMillis(500);

    /** The file name that means standard input or standard output. */
    private static final String STREAM = "-";

    private final Flag readonly =
            syntax.flag("--readonly", "disable the shortcuts and commands that make changes");
    private final Value<Duration> refresh = SharedOptions.interval(
                    syntax, "--refresh", "time between polls, 100ms to 1m (default 1s)")
            .orElse(Duration.ofSeconds(1));
    private final Flag ascii = syntax.flag("--ascii", "draw only ASCII characters");
    private final Flag noMouse =
            syntax.flag("--no-mouse", "do not capture the mouse, so that you can select text");
    private final Flag once = syntax.flag("--once", "print one screen as text and exit");
    private final Value<StartView> view = syntax.option(
                    "--view VIEW", StartView.class, StartView::parse, """
            name or number of the view to start with (default overview)
            """)
            .orElse(StartView.OVERVIEW);
    private final Option<Path> record = syntax.path("--record FILE", """
            record the dashboard to a new file, for --replay. If FILE is -, the recording goes to
            stdout, and the dashboard is not shown
            """);
    private final Option<Path> replay = syntax.path("--replay FILE", """
            play a recording, which you can pause, step and speed up. If FILE is -, the recording is
            read from stdin, and you must also pass --once
            """).offline();

    public DashboardCommand() {
        super(Effect.READS_CLUSTER, """
                Watch the cluster live
                The first line says whether all is well and how many more voters can fail. Ten
                views show the nodes, elections, network, log, events, speed, locks, keys, clients
                and snapshots. Press ? to list the keyboard shortcuts, and q to quit.
                In the Log view, press / to search the whole log. Seven shortcuts change the
                cluster: T transfers leadership, S takes a snapshot, I installs one, A adds a
                member, R removes one, X replaces one, and U undoes a write. Before each change, the
                dashboard shows the expected effect and asks for confirmation.
                Press ':' to type any other command, as in raftctl shell. For example, 'context
                NAME' switches to another cluster. Press B to save a backup.

                A node counts as unreachable if it does not answer within --timeout (default 2s).

                With --once, the dashboard prints one screen and needs no terminal. It then exits
                with code 3 if no node answers. The variables COLUMNS and LINES set the size of the
                screen (default 80 by 24).
                $ raftctl dashboard
                $ raftctl -e 10.0.0.1:7001 dashboard --readonly --interval 500ms
                $ raftctl dashboard --once --view elections
                $ raftctl dashboard --record incident.jsonl
                $ raftctl dashboard --replay incident.jsonl
                """);
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected boolean needsTerminal() {
        return !once.isSet();
    }

    @Override
    protected void run() {
        checkOptions();
        if (isStream(record.get())) {
            recordToStdout();
            return;
        }
        if (!once.isSet()) {
            checkTerminal();
        }
        exitWith(replay.get() == null ? showCluster() : showRecording(replay.get()));
    }

    private static boolean isStream(@Nullable Path file) {
        return file != null && file.toString().equals(STREAM);
    }

    private void checkOptions() {
        if (refresh.get().compareTo(MIN_REFRESH) < 0 || refresh.get().compareTo(MAX_REFRESH) > 0) {
            throw Failure.usage("--interval " + Text.exactly(refresh.get().toMillis())
                            + " is out of range: it must be between 100ms and 1m")
                    .withNext("--interval 1s");
        }
        if (replay.get() != null
                && (record.get() != null || globals().connection().hasEndpoints())) {
            String other = record.get() != null ? "--record" : "--endpoints";
            throw Failure.usage("--replay cannot be used with " + other).withNext("omit " + other);
        }
        if (once.isSet() && record.get() != null) {
            throw Failure.usage("--once cannot be used with --record").withNext("omit --once");
        }
        if (isStream(replay.get()) && !once.isSet()) {
            throw Failure.usage("stdin cannot supply both the recording and keyboard input")
                    .withNext("add --once, or save the recording to a file");
        }
    }

    private void checkTerminal() {
        if (globals().invocation().isNested()) {
            throw Failure.usage("the dashboard cannot run inside raftctl shell")
                    .withNext("run 'dashboard --once' instead, or leave the shell first");
        }
        Step next = replay.get() == null ? Step.run("dashboard", "--once") : Step.of("add --once");
        if (!globals().console().isTerminal("STDIN") || !globals().console().isTerminal("STDOUT")) {
            throw Failure.usage("the dashboard needs a terminal").withNext(next);
        }
        if (!terminal().canDraw()) {
            throw Failure.usage("the dashboard cannot draw because TERM is 'dumb' or not set")
                    .withNext("export TERM=xterm, or " + next);
        }
    }

    private TerminalEnvironment terminal() {
        return new TerminalEnvironment(globals().console().environment());
    }

    private DashboardRunner runner(@Nullable Playback playback, long refreshMs) {

        DashboardOptions options = new DashboardOptions(
                readonly.isSet() || playback != null,
                ascii.isSet() || !terminal().isUtf8(),
                globals().colors("STDOUT"),
                playback,
                refreshMs,
                playback == null ? DashboardRunner.context(globals()) : null);
        return new DashboardRunner(globals(), options, view.get());
    }

    private int showCluster() {
        globals().connection().endpoints();
        // Any prompt must come before the dashboard takes the terminal.
        globals().connection().login().get();
        DashboardRunner runner = runner(null, refresh.get().toMillis());
        if (once.isSet()) {
            return printOnce(runner);
        }
        if (record.get() == null) {
            return runner.live(new Poller(globals(), refresh.get(), null), !noMouse.isSet());
        }
        try (RecordingWriter recorder = RecordingWriter.create(record.get(), refresh.get())) {
            int exit =
                    runner.live(new Poller(globals(), refresh.get(), recorder), !noMouse.isSet());
            if (recorder.error() != null) {
                globals().say("raftctl: the recording stopped early: " + recorder.error());
            }
            return exit;
        }
    }

    private int printOnce(DashboardRunner runner) {
        List<Poll> polls = new ArrayList<>();
        try (DashboardProbe probe = new DashboardProbe(globals())) {
            polls.add(probe.whole(globals().timeout(Globals.REQUEST_TIMEOUT)));
            boolean answered = polls.getFirst().cluster().isAnswered();
            if (answered) {
                globals()
                        .pause(
                                Assessment.isInDoubt(polls.getFirst().cluster())
                                        ? Past.SPAN
                                        : ONCE_INTERVAL);
                polls.add(probe.whole());
            }
            runner.printOnce(polls.stream(), terminal().columns(), terminal().rows());
            return answered ? 0 : ErrorCode.UNREACHABLE.exit();
        }
    }

    private int showRecording(Path file) {
        try (RecordingReader recording = isStream(file)
                ? RecordingReader.open(globals().console().in(), "stdin")
                : RecordingReader.open(file)) {
            RecordingPlayer player = new RecordingPlayer(recording);
            DashboardRunner runner = runner(player, recording.refreshMs());
            int exit = 0;
            if (once.isSet()) {
                Stream<Poll> polls = Stream.generate(recording::next).takeWhile(Objects::nonNull);
                runner.printOnce(polls, terminal().columns(), terminal().rows());
            } else {
                exit = runner.live(player, !noMouse.isSet());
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

    /** Writes a recording to standard output until the command is interrupted. */
    private void recordToStdout() {
        RecordingCodec codec = new RecordingCodec();
        try (DashboardProbe probe = new DashboardProbe(globals())) {
            globals().say("Recording to stdout; press Ctrl-C to stop");
            globals().output().write(RecordingWriter.header(refresh.get()) + "\n");
            for (long due = System.nanoTime(); ; ) {
                globals().output().write(codec.write(probe.next(refresh.get())) + "\n");
                globals().output().flush();
                due = Math.max(due + refresh.get().toNanos(), System.nanoTime());
                globals().pause(Duration.ofNanos(Math.max(0, due - System.nanoTime())));
            }
        }
    }
}
