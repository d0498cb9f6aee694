package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.process.ChildCommand.Result;
import io.raftd.cluster.TestHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link ChildCommand} with real process trees. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class ChildCommandTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private volatile TimeLeft left = new TimeLeft(LONG, LONG);

    private static ChildCommand command(Duration grace, List<String> words) {
        return new ChildCommand(new Cli().with("PATH", "/usr/bin:/bin").globals(), words, grace);
    }

    private Result run(String script, byte[] input) {
        try (StopSignals signals = new StopSignals()) {
            return command(LONG, List.of("sh", "-c", "cd \"$0\"; " + script, directory.toString()))
                    .run(signals, input);
        }
    }

    private FutureTask<Result> start(Duration grace, List<String> words) {
        FutureTask<Result> task = new FutureTask<>(() -> {
            try (StopSignals signals = new StopSignals()) {
                return command(grace, words).run(signals, () -> left);
            }
        });
        new Thread(task).start();
        return task;
    }

    @Test
    void reportsTheStatusOrTheSignal() {
        assertThat(run("read code; exit $code", "7\n".getBytes(UTF_8)))
                .isEqualTo(new Result(7, false, false));
        assertThat(run("kill -9 $$", new byte[1 << 20]).status()).isEqualTo(137);
    }

    @Test
    void commandGetsItsArgumentsUnchanged() throws Exception {
        String script = "printf '%s|' \"$@\" >" + directory + "/words";
        String word = "-\\c7%\n";
        assertThat(start(LONG, List.of("sh", "-c", script, "-", word, "", "a\\n *"))
                        .get()
                        .status())
                .isZero();
        assertThat(Files.readString(directory.resolve("words"))).isEqualTo(word + "||a\\n *|");
    }

    @Test
    void commandStartsWithNoSignalBlocked() throws Exception {
        List<String> check = List.of("grep", "-Eq", "^SigBlk:\\s*0+$", "/proc/self/status");
        assertThat(start(LONG, check).get().status()).isZero();
    }

    @Test
    void commandDoesNotStartAfterItsDeadline() throws Exception {
        left = new TimeLeft(Duration.ZERO, LONG);
        assertThat(start(LONG, List.of("touch", directory + "/ran")).get())
                .isEqualTo(new Result(123, false, true));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void termReachesEveryDescendant() throws Exception {
        try (ProcessTree tree = new ProcessTree(directory)) {
            FutureTask<Result> run = start(LONG, tree.command(""));
            tree.awaitStart();
            left = new TimeLeft(Duration.ZERO, LONG);
            assertThat(run.get()).isEqualTo(new Result(143, false, true));
            assertThat(tree.running()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 600000", "600000, 0"})
    void killFollowsTheGracePeriodOrTheDeadline(long graceMs, long killMs) throws Exception {
        try (ProcessTree tree = new ProcessTree(directory)) {
            FutureTask<Result> run =
                    start(Duration.ofMillis(graceMs), tree.command("trap '' TERM"));
            tree.awaitStart();
            left = new TimeLeft(Duration.ZERO, Duration.ofMillis(killMs));
            assertThat(run.get()).isEqualTo(new Result(137, false, true));
            assertThat(tree.running()).isEmpty();
        }
    }

    @Test
    void failedSupervisionEndsOnlyAfterTheTreeIsGone() throws Exception {
        try (ProcessTree tree = new ProcessTree(directory)) {
            FutureTask<Result> run = start(Duration.ofMillis(300), tree.command("trap '' TERM"));
            tree.awaitStart();
            left = new TimeLeft(Duration.ofSeconds(Long.MAX_VALUE), LONG);
            assertThatThrownBy(run::get).hasCauseInstanceOf(ArithmeticException.class);
            assertThat(tree.running()).isEmpty();
        }
    }

    @Test
    void killedGuardIsReplaced() throws Exception {
        try (ProcessTree tree = new ProcessTree(directory)) {
            FutureTask<Result> run = start(LONG, tree.command(""));
            tree.awaitStart();
            ProcessHandle first = guards().get(0);
            first.destroyForcibly();
            await().atMost(ProcessTree.BOUND)
                    .until(ChildCommandTest::guards, now -> !now.isEmpty() && !now.contains(first));
            tree.awaitStart();
            left = new TimeLeft(Duration.ZERO, LONG);
            assertThat(run.get().expired()).isTrue();
            assertThat(tree.running()).isEmpty();
        }
    }

    private static List<ProcessHandle> guards() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("$GUARD"))
                .toList();
    }

    /** The second daemon has a launcher, which leads its session and outlasts the command. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "setsid sh -c 'echo $$ >up; exec sleep 300'",
                "(setsid sh -c 'echo $(sleep 300 >/dev/null & echo $!) >up; exec sleep 300'; :)"
            })
    void normalExitStopsBackgroundJobsButNotDaemons(String start) throws IOException {
        Result result = run(
                "sleep 300 & echo $! >job; mkfifo up; " + start + " & cat up >daemon", new byte[0]);
        List<ProcessHandle> daemons = ProcessTree.running(directory.resolve("daemon"));
        daemons.forEach(ProcessHandle::destroyForcibly);
        assertThat(result.status()).isZero();
        assertThat(daemons).hasSize(1);
        assertThat(ProcessTree.running(directory.resolve("job"))).isEmpty();
    }

    private static final String HIDDEN =
            "(env -i setsid sh -c 'echo $$ >>\"$0\"; exec sleep 300' \"$0\" &)";

    /** Starts a script that writes a process id to the file {@code $0}, and awaits that. */
    private FutureTask<Result> startAndAwait(String script, Path pids) throws IOException {
        Files.createFile(pids);
        FutureTask<Result> run = start(LONG, List.of("sh", "-c", script, pids.toString()));
        await().atMost(ProcessTree.BOUND).until(() -> Files.size(pids) > 0);
        return run;
    }

    @Test
    void killReachesAnOrphanWithoutAMarkButNoDaemonOfAnEarlierRun() throws Exception {
        Path daemon = directory.resolve("daemon");
        Path worker = directory.resolve("worker");
        try {
            startAndAwait(HIDDEN + "; until [ -s $0 ]; do sleep 0.01; done", daemon)
                    .get();
            FutureTask<Result> run = startAndAwait(HIDDEN + "; sleep 300", worker);
            left = new TimeLeft(Duration.ZERO, Duration.ZERO);
            assertThat(run.get().expired()).isTrue();
            assertThat(ProcessTree.running(worker)).isEmpty();
            assertThat(ProcessTree.running(daemon)).hasSize(1);
        } finally {
            ProcessTree.running(daemon).forEach(ProcessHandle::destroyForcibly);
            ProcessTree.running(worker).forEach(ProcessHandle::destroyForcibly);
        }
        awaitReaped(daemon);
    }

    private static void awaitReaped(Path pid) throws IOException {
        Path entry = Path.of("/proc", Files.readString(pid).strip());
        await().atMost(ProcessTree.BOUND).until(() -> Files.notExists(entry));
    }

    @Test
    void orphansThatExitAreReapedWhileTheCommandRuns() throws Exception {
        Path pid = directory.resolve("pid");
        FutureTask<Result> run = startAndAwait("(sleep 0.1 & echo $! >$0); sleep 300", pid);
        awaitReaped(pid);
        left = new TimeLeft(Duration.ZERO, LONG);
        assertThat(run.get().expired()).isTrue();
    }

    @Test
    void processWhoseMainThreadHasExitedIsStillKilled() throws Exception {
        TestHost.needs("python3", "-c", "import ctypes");
        Path pid = directory.resolve("pid");
        FutureTask<Result> run = startAndAwait("""
                python3 -c 'import ctypes, os, threading, time
                os.setsid()
                threading.Thread(target=time.sleep, args=[60]).start()
                ctypes.CDLL(None).pthread_exit(None)' &
                until grep -q ") Z" /proc/$!/stat; do sleep 0.01; done
                echo $! >$0; sleep 300""", pid);
        left = new TimeLeft(Duration.ZERO, Duration.ZERO);
        assertThat(run.get().expired()).isTrue();
        Path threads = Path.of("/proc", Files.readString(pid).strip(), "task");
        assertThat(threads.toFile().list())
                .satisfiesAnyOf(
                        list -> assertThat(list).isNull(),
                        list -> assertThat(list).hasSizeLessThan(2));
    }
}
