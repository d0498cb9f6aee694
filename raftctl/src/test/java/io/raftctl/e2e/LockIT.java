package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.CommandRunner;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cli.process.ProcessTree;
import io.raftctl.house.RequiredPrograms;
import io.raftctl.keys.lock.OnceCommand;
import io.raftd.client.api.RaftdClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the raftctl commands {@code lock}, {@code elect}, {@code once} and {@code locks} against
 * three real nodes.
 */
@Timeout(180)
@EnabledOnOs(OS.LINUX)
class LockIT {
    /**
     * The length of the cluster outage in seconds. If this property is set, the lock holder uses
     * the default time to live.
     */
    private static final int OUTAGE = Integer.getInteger("lock.outage", 0);

    private static final String SHORT = " --ttl 2500ms --grace 300ms";

    /**
     * Shell code that fails if a process of another lock holder is still alive. The code takes a
     * file lock, which all child processes of a holder inherit.
     */
    private static final String ALONE = "exec 9>exclusive; flock -n 9 || exit 99; ";

    private static final String STUBBORN = ALONE + "trap '' TERM; ";
    private static final String UNTIL_GO = "until [ -e go ]; do sleep 0.05; done; ";

    private static OperatedCluster cluster;

    @TempDir
    Path directory;

    private LockJobs jobs;
    private ProcessTree tree;

    @BeforeAll
    static void startCluster(@TempDir Path data) {
        cluster = OperatedCluster.ofThree(data.resolve("cluster"));
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        jobs = new LockJobs(cluster, directory);
        tree = new ProcessTree(directory);
    }

    @AfterEach
    void endJobs() throws IOException {
        tree.close();
        jobs.close();
    }

    private Process launchTree(String verb, String prelude) throws IOException {
        Process holder = jobs.launch(LockJobs.words(verb, tree.command(prelude)));
        tree.awaitStart();
        return holder;
    }

    private static void assertExit(CompletableFuture<Cli.Result> job, int exit) throws Exception {
        assertThat(job.get().exit()).as(job.get().err()).isEqualTo(exit);
    }

    private void go() throws IOException {
        Files.createFile(directory.resolve("go"));
    }

    @Test
    void messagesAndExitCodes() throws Exception {
        var holder = jobs.start("lock busy", "echo >up; exec sleep 300");
        jobs.awaitLines("up", 1);
        var waiter = jobs.start("lock busy", "exit 7");
        jobs.awaitWaiters("busy", 1);
        cluster.look("kv", "put", "/raftctl/locks/foreign/694d", "");
        GoldenTranscript transcript = new GoldenTranscript()
                .replacing("on \\S+ \\(pid \\d+", "on web1 (pid 41")
                .replacing("(\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\dZ", "03:00:00Z")
                .replacing("sh +\\S+ +\\d+ +(\\S+Z) +\\d+ *", "sh web1 41 $1 TOKEN ")
                .replacing("(\"token\":)\\d+", "$1812")
                .replacing("(?<=\\S)  +(?=[^# ])", " ")
                .replacing("(?m) +$", "");
        """
        lock free -- false
        lock free -- test -- = --
        lock free true
        lock free -- no-such-program
        lock free -- /dev/null
        lock free
        lock free ls -l
        lock free grep -q x
        lock -- nice true
        lock free --ttl 3s -- true
        lock free --tls /dev/null -- true
        lock busy --wait 0 -- true
        lock busy --wait 100ms -o json -- true
        once busy --per 1h -- false
        once job -- true
        once job --per 1h -- false
        once job --per 1h -- true
        once job --per 1h -- false
        once job --per 1h -q -- false
        once job --per 1ms -- false
        locks free
        locks busy
        locks foreign -o json
        locks break foreign
        locks break foreign -y
        locks break free -y
        locks break busy --dry-run
        locks break busy -y
        """.lines().forEach(line -> transcript.run(jobs.cli(), line.split(" ")));
        transcript.add("(the holder)", holder.get().exit(), "", holder.get().err());
        transcript.add("(the waiter)", waiter.get().exit(), "", "").verify("lock");
    }

    @Test
    void commandGetsTheCallersEnvironmentAndStreams() throws Exception {
        jobs.assertExit(jobs.execute("sh", "-ec", """
            big=$(printf %0100000d 0)
            with() {
                env name=a root=b LC_ALL=POSIX CLASSPATH=c a.b=d "raw=$(printf '\\377')" \\
                    one="$big" two="$big" "$@"
            }
            with env >direct
            with raftctl lock env --no-fence -- env >locked
            nodes=$RAFTCTL_ENDPOINTS
            export RAFTCTL_ENDPOINTS=not:an:address
            printf hello | raftctl -e "$nodes" lock env -- raftctl kv put piped -
            """), 0);
        List<String> locked = new ArrayList<>(jobs.lines("locked"));
        assertThat(locked).containsAll(jobs.lines("direct"));
        locked.removeAll(jobs.lines("direct"));
        assertThat(locked)
                .map(line -> line.split("=", 2)[0])
                .containsExactlyInAnyOrder("RAFTCTL_LOCK", "RAFTCTL_LOCK_TOKEN", "RAFTCTL_JOB");
        assertThat(cluster.inside("kv", "get", "piped").out()).startsWith("hello");
    }

    @Test
    void commandLearnsTheAddressesOfAllMembers() throws Exception {
        String verb = "lock places -e " + cluster.get("n1").address();
        assertExit(jobs.start(verb, "echo $RAFTCTL_LOCK_PLACES | tr , '\\n' >places"), 0);
        assertThat(jobs.lines("places"))
                .containsExactlyInAnyOrder(cluster.endpoints().split(","));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv put -- k %s", "lock %s -- true", "lock k -- echo %s"})
    void argumentThatIsNotUtf8IsRefused(String line) throws Exception {
        String command = "raftctl " + line.formatted("\"$(printf 'a\\377')\"") + " 2>refusal";
        jobs.assertExit(jobs.execute("sh", "-c", command), 2);
        assertThat(jobs.lines("refusal").get(0)).contains("an argument is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"TERM, 143", "HUP, 129", "INT, 130"})
    void signalEndsTheTreeAndReleasesTheLock(String signal, int exit) throws Exception {
        Process holder = launchTree("lock signalled", "");
        jobs.signal(signal, List.of(holder.toHandle()));
        jobs.assertExit(holder, exit);
        assertThat(tree.running()).isEmpty();
        assertThat(cluster.inside("locks", "signalled").exit()).isEqualTo(7);
    }

    @Test
    void killedRaftctlEndsTheTreeAndAnotherMachineTakesOver() throws Exception {
        Process holder = launchTree("once killed --per 1h" + SHORT, STUBBORN);
        var second = jobs.start("once killed --per 1h --takeover", ALONE + "echo >>runs");
        var third = jobs.start("once killed --per 1h --takeover", ALONE + "echo >>runs");
        jobs.awaitWaiters("killed", 2);
        holder.destroyForcibly();
        assertExit(second, 0);
        assertExit(third, 0);
        assertThat(jobs.lines("runs")).hasSize(1);
        assertThat(tree.running()).isEmpty();
    }

    @Test
    void commandDiesInTimeWhileOnlyRaftctlIsStopped() throws Exception {
        Process holder = launchTree("lock stalled" + SHORT, STUBBORN);
        jobs.signal("STOP", List.of(holder.toHandle()));
        assertExit(jobs.start("lock stalled", ALONE), 0);
        jobs.signal("CONT", List.of(holder.toHandle()));
        jobs.assertExit(holder, 123);
    }

    @Test
    void shortLockLastsLongerToLeaveTimeForTheKill() throws Exception {
        jobs.start("lock short --ttl 10s", "echo >up; exec sleep 300");
        jobs.awaitLines("up", 1);
        assertThat(cluster.inside("leases", "-o", "json").out()).contains("\"ttlMs\":10250,");
    }

    @Test
    void suspendedHolderIsKilledOnWakingAndItsWritesAreRefused() throws Exception {
        Process holder = launchTree("lock suspended" + SHORT, STUBBORN + "env >variables");
        List<ProcessHandle> machine = new ArrayList<>(tree.running());
        machine.add(holder.toHandle());
        holder.descendants().forEach(machine::add);
        jobs.signal("STOP", machine);
        assertExit(jobs.start("lock suspended", "true"), 0);
        assertThat(tree.running()).isNotEmpty();
        long woken = System.nanoTime();
        jobs.signal("CONT", machine);
        tree.awaitEnd();
        System.out.println("dead " + (System.nanoTime() - woken) / 1_000_000 + " ms after CONT");
        jobs.assertExit(holder, 123);
        Cli inside = new Cli();
        jobs.lines("variables").stream()
                .map(line -> line.split("=", 2))
                .forEach(pair -> inside.with(pair[0], pair[1]));
        assertThat(inside.run("kv", "put", "late", "x").exit()).isEqualTo(7);
    }

    @Test
    void outageKillsTheCommandAndElectStandsAgain() throws Exception {
        String times = OUTAGE > 0 ? "" : SHORT;
        var service = jobs.start(
                "elect service" + times,
                "echo $RAFTCTL_LOCK_TOKEN >>terms; " + UNTIL_GO + "exit 3");
        jobs.awaitLines("terms", 1);
        Process holder = launchTree("lock outage" + times, STUBBORN);
        var waiter = jobs.start("lock outage", ALONE);
        jobs.awaitWaiters("outage", 1);
        List<String> paused = cluster.othersThan(cluster.awaitLeader());
        paused.forEach(node -> cluster.get(node).pause());
        long start = System.nanoTime();
        try {
            tree.awaitEnd();
            System.out.println(
                    "dead " + (System.nanoTime() - start) / 1_000_000 + " ms into the outage");
            jobs.assertExit(holder, 123);
            await().forever()
                    .until(() -> Duration.ofNanos(System.nanoTime() - start).toSeconds() >= OUTAGE);
            assertThat(waiter).isNotDone();
        } finally {
            paused.forEach(node -> cluster.get(node).resume());
        }
        assertExit(waiter, 0);
        assertThat(jobs.awaitLines("terms", 2))
                .map(Long::valueOf)
                .isSorted()
                .doesNotHaveDuplicates();
        go();
        assertExit(service, 3);
    }

    @Test
    void tenWaitersRunInOrderAfterTheLeaderIsKilled() throws Exception {
        List<CompletableFuture<Cli.Result>> all = new ArrayList<>();
        for (int i = 0; i <= 10; i++) {
            all.add(jobs.start(
                    "lock queue --ttl 15s --grace 9s",
                    ALONE + "echo " + i + " >>order; echo $RAFTCTL_LOCK_TOKEN >>tokens; "
                            + UNTIL_GO));
            jobs.awaitWaiters("queue", i);
        }
        assertThat(cluster.inside("dashboard", "--once", "--view", "7").out())
                .containsPattern("queue +sh .* 10 ");
        String leader = cluster.awaitLeader();
        cluster.get(leader).kill();
        try (RaftdClient client = RaftdClient.connect(cluster.reach(ProcessCluster.BOUND))) {
            long lease = client.lockQueue("queue").get(0).lease();
            AtomicLong left = new AtomicLong(Long.MAX_VALUE);
            await("a renewal by the new leader").atMost(ProcessCluster.BOUND).until(() -> {
                long now = client.timeToLive(lease).orElseThrow().toMillis();
                return now > left.getAndSet(now);
            });
            go();
            for (var job : all) {
                assertExit(job, 0);
            }
        } finally {
            cluster.get(leader).start();
            cluster.awaitHealthy();
        }
        assertThat(jobs.lines("order")).map(Long::valueOf).hasSize(11).isSorted();
        assertThat(jobs.lines("tokens")).map(Long::valueOf).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void brokenLockRefusesWritesAndDelaysTheNextCommand() throws Exception {
        var holder = jobs.start(
                "lock broken --ttl 10m --grace 2m",
                ALONE + "trap 'raftctl kv put k v 2>error; echo $? >put' TERM; echo >up;"
                        + " exec 2>/dev/null; " + UNTIL_GO);
        jobs.awaitLines("up", 1);
        var waiter = jobs.start("lock broken", ALONE);
        jobs.awaitWaiters("broken", 1);
        var breaker = jobs.start(() -> jobs.cli().run("locks", "break", "broken", "-y"));
        List<String> put = jobs.awaitLines("put", 1);
        go();
        assertExit(holder, 123);
        assertExit(waiter, 0);
        assertExit(breaker, 0);
        assertThat(put).containsExactly("7");
    }

    @Test
    void forceFreesTheLockOfADeadHolder() throws Exception {
        launchTree("lock dead --ttl 10m", "").destroyForcibly();
        tree.awaitEnd();
        var waiter = jobs.start("lock dead", "true");
        assertThat(cluster.inside("locks", "break", "dead", "-y", "--timeout", "1s")
                        .exit())
                .isEqualTo(11);
        assertThat(waiter).isNotDone();
        cluster.look("locks", "break", "dead", "-y", "--force");
        assertExit(waiter, 0);
    }

    @Test
    void machinesWithDifferentClocksRunTheJobOnce() throws Exception {
        List<Integer> offsets = List.of(-40, 0, 40);
        for (var together : offsets.stream().map(this::once).toList()) {
            assertThat(together.get()).isZero();
        }
        for (int offset : offsets) {
            assertThat(once(offset).get()).isZero();
        }
        assertThat(jobs.lines("runs")).hasSize(1);
        assertThat(once(86_400).get()).as("the next night").isZero();
        assertThat(once(0).get()).as("a success in the future").isEqualTo(125);
        assertThat(jobs.lines("runs")).hasSize(2);
    }

    private CompletableFuture<Integer> once(int offsetSeconds) {
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(offsetSeconds));
        return jobs.start(() -> new CommandRunner(() -> new OnceCommand(clock))
                .run(
                        jobs.cli().globals().console(),
                        jobs.words("nightly --per 12h", "echo >>runs")));
    }

    @Test
    void commandInTheShellReadsTheTerminalAndGetsCtrlCOnce() throws IOException {
        RequiredPrograms.needs("tmux");
        Files.writeString(directory.resolve("job"), """
            trap 'echo >>interrupts' INT
            echo asking; read -r answer </dev/tty; echo "got $answer"
            while :; do sleep 0.05; done
            """);
        try (Tmux terminal = new Tmux(directory, jobs.environment())) {
            terminal.line("env --default-signal " + LockJobs.RAFTCTL + " shell --no-history");
            terminal.await(screen -> screen.strip().endsWith(">"));
            terminal.line("lock typed --grace 500ms -- sh job");
            terminal.await(screen -> screen.contains("asking"));
            terminal.line("secret");
            terminal.await(screen -> screen.contains("got secret"));
            terminal.press("C-c");
            terminal.await(screen -> screen.strip().endsWith(">"));
            terminal.line("locks typed");
            terminal.await(screen -> screen.contains("nobody holds"));
        }
        assertThat(jobs.lines("interrupts")).hasSize(1);
    }

    @Test
    void documentedCronLineRunsOnceAndQuietly() throws Exception {
        String script =
                example("0 3 * * *").replace("0 3 * * * root ", "").replace("PATH=", "PATH=$PATH:");
        runReportOnTwoMachines(script);
        assertThat(jobs.lines("output")).isEmpty();
    }

    @Test
    void documentedUnitsAreValidAndRunOnce() throws Exception {
        RequiredPrograms.needs("systemd-analyze");
        String service = example("[Service]").replace("=raftctl", "=" + LockJobs.RAFTCTL);
        Files.writeString(directory.resolve("report.service"), service);
        Files.writeString(directory.resolve("report.timer"), example("[Timer]"));
        jobs.assertExit(
                jobs.execute("systemd-analyze", "verify", "./report.service", "./report.timer"), 0);
        assertThat(jobs.lines("output")).noneMatch(line -> line.contains("report."));
        runReportOnTwoMachines(service.replaceAll("(?m)^(Environment=|ExecStart=|.*)", ""));
    }

    private void runReportOnTwoMachines(String script) throws Exception {
        cluster.look("kv", "del", "/raftctl/once/report");
        install("send-report", "#!/bin/sh\necho >>runs");
        for (Process machine :
                List.of(jobs.execute("sh", "-c", script), jobs.execute("sh", "-c", script))) {
            jobs.assertExit(machine, 0);
        }
        assertThat(jobs.lines("runs")).hasSize(1);
    }

    @Test
    void documentedDeployScriptTakesTurns() throws Exception {
        install("deploy", example("install-release"));
        install("install-release", "#!/bin/sh\n" + ALONE + UNTIL_GO + "echo $1 >>releases");
        List<Process> both =
                List.of(jobs.execute("./deploy", "v1"), jobs.execute("./deploy", "v2"));
        jobs.awaitWaiters("deploy", 1);
        go();
        for (Process deploy : both) {
            jobs.assertExit(deploy, 0);
        }
        assertThat(cluster.inside("kv", "get", "release/current").out())
                .startsWith(jobs.lines("releases").get(1));
    }

    /**
     * Returns the code block in locks.md that contains {@code text}. The block's addresses and
     * paths are replaced with those of this test.
     */
    private String example(String text) throws IOException {
        return Pattern.compile("(?s)```\\w+\n(.*?)```")
                .matcher(Files.readString(Launchers.ROOT.resolve("raftctl/docs/locks.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow()
                .replace("db1:7001,db2:7001,db3:7001", cluster.endpoints())
                .replace("/usr/local/bin", directory.toString());
    }

    private void install(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), script),
                PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    @Tag("smoke")
    void userSignalsReachTheCommandAndStopNothing() throws Exception {
        Process holder = jobs.launch(jobs.words(
                "lock notices --grace 0s",
                "trap 'echo 1 >>got' USR1; trap 'echo 2 >>got' USR2; echo up >>got; " + UNTIL_GO));
        jobs.awaitLines("got", 1);
        jobs.signal("USR1", List.of(holder.toHandle()));
        jobs.awaitLines("got", 2);
        jobs.signal("USR2", List.of(holder.toHandle()));
        assertThat(jobs.awaitLines("got", 3)).containsExactly("up", "1", "2");
        Files.createFile(directory.resolve("go"));
        jobs.assertExit(holder, 0);
    }

    /** The standby runs from copies of the jars and of Java, which are deleted while it waits. */
    @Test
    void standbyStartsItsCommandAfterItsInstallationIsGone() throws Exception {
        CompletableFuture<?> holder = jobs.start("lock upgrade", "echo up >held; " + UNTIL_GO);
        jobs.awaitLines("held", 1);
        String copy = "mkdir -p opt/java; cp -RL \"$1\" opt/lib; cd \"$2\";"
                + " cp -RL bin conf lib \"$OLDPWD/opt/java\"; cd \"$OLDPWD\"; shift 2;"
                + " exec opt/java/bin/java -cp 'opt/lib/*' io.raftctl.Main \"$@\"";
        String jars = Launchers.ROOT.resolve("raftctl/target/stage/lib").toString();
        String java = System.getProperty("java.home");
        Process standby = jobs.execute(
                "sh", "-c", copy, "-", jars, java, "lock", "upgrade", "--", "sh", "-c", "exit 42");
        jobs.awaitWaiters("upgrade", 1);
        jobs.assertExit(jobs.execute("rm", "-r", "opt"), 0);
        Files.createFile(directory.resolve("go"));
        holder.get();
        jobs.assertExit(standby, 42);
    }

    @Test
    void commandKeepsTheCallersLimitOfOpenFiles() throws Exception {
        String script = "ulimit -Sn 200; raftctl lock files -- sh -c 'ulimit -Sn' >limit";
        jobs.assertExit(jobs.execute("sh", "-c", script), 0);
        assertThat(jobs.lines("limit")).containsExactly("200");
    }
}
