package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftctl.dashboard.model.ActionRunner.Problem;
import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.house.Sources;
import io.raftctl.keys.lock.LockOwner;
import io.raftctl.keys.lock.LockQueue;
import io.raftctl.keys.lock.LockSurvey;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Compares dashboard screens with the expected screens (golden files) in the test resources. */
class GoldenTest {
    private static final Path DIRECTORY =
            Sources.ROOT.resolve("raftctl/src/test/resources/io/raftctl/dashboard/ui");

    /** The command that regenerates the golden files. Review the changes before committing them. */
    private static final String COMMAND = "mvn -q -B -pl raftctl -am test -Dtest=GoldenTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dupdate";

    private static final List<String> VIEWS =
            List.of("overview", "elections", "network", "log", "events", "speed");

    private static final List<String> PLAN = List.of(
            "now:   3 voters, 2 needed, 3 reachable, 1 may fail",
            "after: 2 voters, 2 needed, 2 reachable, none may fail",
            "n3 has 0 entries to catch up with");

    private final Map<String, TestScreen> screens = new LinkedHashMap<>();

    @TestFactory
    Stream<DynamicTest> screensMatchGoldenFiles() {
        lockView();
        logSearch();
        snapshotsView();
        commandLine();
        edgeCases();
        popups();
        transferAndSnapshotDialogs();
        membershipDialogs();
        return screens.entrySet().stream()
                .map(screen -> dynamicTest(
                        screen.getKey(), () -> check(screen.getKey(), screen.getValue())));
    }

    @Test
    void everyGoldenFileIsUsed() throws IOException {
        lockView();
        logSearch();
        snapshotsView();
        commandLine();
        edgeCases();
        popups();
        transferAndSnapshotDialogs();
        membershipDialogs();
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(
                            screens.keySet().stream().map(name -> name + ".txt").toList());
        }
    }

    private static void check(String name, TestScreen screen) throws IOException {
        Path file = DIRECTORY.resolve(name + ".txt");
        String text = screen.text();
        if (TestRun.updates()) {
            Files.createDirectories(DIRECTORY);
            Files.writeString(file, text);
        }
        assertThat(text)
                .as("%s is out of date; regenerate it with: %s", file, COMMAND)
                .isEqualTo(Files.exists(file) ? Files.readString(file) : "");
    }

    /**
     * Gives the screen the results of 40 polls. They show a healthy three-node cluster under
     * varying load.
     */
    private static TestScreen busy(TestScreen screen) {
        PollFixture cluster = new PollFixture(3).elect().logs();
        for (int i = 0; i < 40; i++) {
            double ops = 1000 + 40 * (i * 7 % 23);
            long fsync = 700 + 90L * (i * 5 % 11);
            cluster.change("n1", status -> status.setOpsPerSecond(ops).setForceP99Us(fsync));
            cluster.change("n2", status -> status.setForceP99Us(2 * fsync));
            cluster.read(i == 20 ? null : (Long) (600 + 50L * (i * 3 % 17)));
            screen.on(cluster.pass(500).poll());
        }
        return screen;
    }

    private void logSearch() {
        for (int columns : List.of(60, 80, 160)) {
            FakeLogReader log = new FakeLogReader();
            TestScreen screen = log.open(new FakeActionRunner(), columns, columns == 60 ? 15 : 24);
            screens.put(
                    "log-found-" + columns,
                    log.answerAll(screen.type("/precious").press(KeyType.Enter)));
        }
        FakeLogReader log = new FakeLogReader();
        TestScreen searching = log.open(new FakeActionRunner(), 80, 24).type("/precious");
        screens.put("log-searching", log.answer(searching.press(KeyType.Enter), 3));
        screens.put(
                "log-go-to",
                log.answerAll(log.open(new FakeActionRunner(), 80, 24)
                        .type("@4000")
                        .press(KeyType.Enter)));
        screens.put(
                "undo",
                log.answerAll(log.open(new FakeActionRunner(), 80, 24)
                                .type("/precious")
                                .press(KeyType.Enter))
                        .type("U")
                        .on(LogViewTest.UNDO_PLAN));
    }

    private void snapshotsView() {
        for (int columns : List.of(60, 80, 160)) {
            TestScreen screen = plain(columns, columns == 60 ? 15 : 24);
            screens.put(
                    "snapshots-" + columns,
                    screen.on(SnapshotsViewTest.poll(SnapshotsViewTest.transferring()))
                            .type("0"));
        }
    }

    private void commandLine() {
        FakeCommandShell shell = new FakeCommandShell();
        screens.put(
                "command-choices",
                shell.open(TestScreen.plain(), 80, 24)
                        .type(":member r")
                        .on(new UiEvent.Completed(
                                "member r",
                                "member re",
                                new TreeMap<>(Map.of(
                                        "remove",
                                        "Remove a member",
                                        "replace",
                                        "Replace a voter")))));
        screens.put(
                "command-question",
                shell.open(TestScreen.plain(), 80, 24)
                        .type(":member remove n3")
                        .press(KeyType.Enter)
                        .on(FakeCommandShell.ran(
                                "member remove n3",
                                CommandShell.Phase.ASKING,
                                PLAN.get(0),
                                PLAN.get(1),
                                "Remove n3? [y/N] "))
                        .type("y"));
        screens.put(
                "command-failed-60x15",
                shell.open(TestScreen.plain(), 60, 15)
                        .type(":kv get a")
                        .press(KeyType.Enter)
                        .on(new UiEvent.CommandRan(new CommandShell.Progress(
                                "kv get a",
                                CommandShell.Phase.ENDED,
                                List.of(),
                                false,
                                List.of("raftctl: no key 'a'", "  next: raftctl kv scan"),
                                7))));
    }

    private void lockView() {
        LockOwner unknown = new LockOwner(null, null, null, null, null);
        List<LockQueue.Place> places = IntStream.range(1, 7)
                .mapToObj(i -> new LockQueue.Place(
                        new LockOwner(
                                "ops",
                                "web" + i,
                                4100L + i,
                                "deploy.sh",
                                PollFixture.NOON - 240_000 / i),
                        810 + i,
                        "3a" + i))
                .toList();
        LockSurvey locks = new LockSurvey(
                List.of(
                        new LockQueue("deploy", places.get(0), places.subList(1, 6)),
                        new LockQueue(
                                "etcd\033[2J",
                                new LockQueue.Place(unknown, 17, "694d"),
                                List.of())),
                false,
                null);
        screens.put("locks-none", plain(60, 15).on(polled(LockSurvey.NONE)).type("7"));
        screens.put("locks", plain(80, 24).on(polled(locks)).type("7"));
        screens.put(
                "locks-60x15",
                plain(60, 15)
                        .on(polled(locks))
                        .on(polled(LockSurvey.failed("the cluster is not serving reads")))
                        .type("7"));
        screens.put("details-lock", plain(80, 24).on(polled(locks)).type("7").press(KeyType.Enter));
    }

    private static UiEvent polled(LockSurvey locks) {
        return new UiEvent.Polled(new PollFixture(3).poll().poll().with(locks));
    }

    private void edgeCases() {
        screens.put("overview-200x50", busy(plain(200, 50)));
        screens.put("waiting", small(TestScreen.plain()));
        screens.put("stale-59x14", stale(plain(59, 14)));
        screens.put("stale-40x5", stale(plain(40, 5)));
        screens.put(
                "seven-60x15",
                plain(60, 15)
                        .on(new PollFixture(7)
                                .silence("n2", "connection refused")
                                .poll()));
        screens.put("dead-60x15", dead(plain(60, 15)));
        screens.put("stale-60x15", stale(plain(60, 15)));
        screens.put("transfer-60x15", stale(plain(60, 15)).type("T"));
        screens.put("help-60x15", stale(plain(60, 15)).type("?"));
        screens.put(
                "unreachable-from-the-start",
                small(TestScreen.plain())
                        .on(new PollFixture(3).silenceAll().poll())
                        .on(new UiEvent.Ticked(PollFixture.NOON + 4000)));
        screens.put("stale", stale(small(TestScreen.plain())));
        screens.put("stale-120x40", stale(plain(120, 40)));
        screens.put("stale-network", stale(small(TestScreen.plain())).type("3"));
        screens.put("stale-speed", stale(small(TestScreen.plain())).type("6"));
        screens.put("dead", dead(small(TestScreen.plain())));
        screens.put("dead-120x40", dead(plain(120, 40)));
        screens.put("no-leader", small(TestScreen.plain()).on(leaderless().poll()));
        screens.put(
                "split-network", small(TestScreen.plain()).on(split().poll()).type("3"));
        screens.put("conflict", small(TestScreen.plain()).on(forked(121).poll()).type("4"));
        screens.put("diverged", small(TestScreen.plain()).on(forked(115).poll()).type("4"));
        screens.put("conflict-200x50", plain(200, 50).on(forked(121).poll()).type("4"));
        screens.put("seven", small(TestScreen.plain()).on(new PollFixture(7).poll()));
        screens.put(
                "seven-network",
                small(TestScreen.plain()).on(new PollFixture(7).poll()).type("3"));
        screens.put("seven-120x40", plain(120, 40).on(new PollFixture(7).poll()));
        screens.put(
                "paused",
                busy(small(new DashboardOptions(true, false, true, null, 500, null)))
                        .type("p"));
        screens.put(
                "replayed",
                busy(small(new DashboardOptions(true, false, true, new FakePlayback(), 500, null)))
                        .on(new UiEvent.Ended())
                        .type("T"));
        for (int view = 1; view <= VIEWS.size(); view++) {
            screens.put(
                    "ascii-" + VIEWS.get(view - 1),
                    stale(small(new DashboardOptions(false, true, false, null, 500, null)))
                            .type(String.valueOf(view)));
        }
    }

    private static TestScreen plain(int columns, int rows) {
        return new TestScreen(TestScreen.plain(), new FakeActionRunner(), columns, rows);
    }

    private static TestScreen small(DashboardOptions options) {
        return new TestScreen(options, new FakeActionRunner(), 80, 24);
    }

    private static TestScreen stale(TestScreen screen) {
        PollFixture cluster = new PollFixture(3).elect().logs();
        screen.on(cluster.poll());
        cluster.silence("n3", "connection refused").log("n1", 92, 124, 123).log("n2", 92, 124, 122);
        return screen.on(cluster.pass(12_400).poll());
    }

    private static TestScreen dead(TestScreen screen) {
        PollFixture cluster = new PollFixture(3).elect();
        screen.on(cluster.poll());
        screen.on(cluster.silenceAll().pass(500).poll());
        return screen.on(new UiEvent.Ticked(cluster.pass(31_000).now()));
    }

    private static PollFixture leaderless() {
        PollFixture cluster = new PollFixture(3).silence("n1", "connection refused");
        for (String node : List.of("n2", "n3")) {
            cluster.change(
                    node,
                    status -> status.clearLeader()
                            .setTerm(4)
                            .setRole("precandidate")
                            .clearVotedFor());
        }
        return cluster;
    }

    private static PollFixture split() {
        return new PollFixture(5)
                .change(
                        "n4",
                        status -> status.setTerm(4)
                                .setLeader("n5")
                                .setVotedFor("n5")
                                .addProblems("n1: connection timed out"))
                .change(
                        "n5",
                        status -> status.setTerm(4)
                                .setLeader("n5")
                                .setRole("leader")
                                .addProblems("n1: connection timed out"));
    }

    private static PollFixture forked(long from) {
        return new PollFixture(3)
                .log("n1", 105, 124, 120)
                .log("n2", 105, 123, 120)
                .log("n3", 105, 122, 120)
                .fork("n3", from, 2);
    }

    private void popups() {
        screens.put("help", busy(small(TestScreen.plain())).type("?"));
        screens.put("filter", busy(small(TestScreen.plain())).type("5/vote"));
        screens.put("filtered", busy(small(TestScreen.plain())).type("2/n3").press(KeyType.Enter));
        screens.put("details-node", busy(small(TestScreen.plain())).type("j").press(KeyType.Enter));
        screens.put("details-node-120x40", busy(plain(120, 40)).press(KeyType.Enter));
        screens.put(
                "details-event", busy(small(TestScreen.plain())).type("5kkk").press(KeyType.Enter));
        screens.put(
                "details-election",
                busy(small(TestScreen.plain())).type("2kkk").press(KeyType.Enter));
        screens.put(
                "details-entry",
                small(TestScreen.plain()).on(forked(121).poll()).type("4k").press(KeyType.Enter));
    }

    private void transferAndSnapshotDialogs() {
        Action transfer = new Action.TransferLeadership("n2");
        Action snapshot = new Action.TakeSnapshot("n1");
        String plan = "n1 leads term 3; n2 would lead";
        screens.put("transfer-planning", busy(small(TestScreen.plain())).type("jT"));
        screens.put(
                "transfer",
                busy(small(TestScreen.plain()))
                        .type("jT")
                        .on(answer(transfer, true, 0, List.of(plan, "n2 is 0 entries behind"))));
        screens.put(
                "transfer-done",
                busy(small(TestScreen.plain()))
                        .type("jT")
                        .on(answer(transfer, true, 0, List.of(plan)))
                        .press(KeyType.Tab, KeyType.Enter)
                        .on(answer(transfer, false, 10, List.of("no answer within 5s"))));
        screens.put(
                "snapshot",
                busy(small(TestScreen.plain()))
                        .type("S")
                        .on(answer(snapshot, true, 0, List.of("n1: at index 120"))));
    }

    private void membershipDialogs() {
        String refusal = "of the 2 voters that stay 1 is reachable, and 2 are needed";
        screens.put(
                "remove",
                busy(small(TestScreen.plain()))
                        .type("jjR")
                        .on(answer(new Action.Remove("n3"), true, 0, PLAN)));
        screens.put(
                "remove-not-agreed",
                busy(small(TestScreen.plain()))
                        .type("jjR")
                        .on(answer(new Action.Remove("n3"), true, 0, PLAN))
                        .press(KeyType.ArrowRight, KeyType.Enter));
        screens.put(
                "remove-refused",
                busy(small(TestScreen.plain()))
                        .type("jjR")
                        .on(answer(
                                new Action.Remove("n3"),
                                true,
                                6,
                                List.of(refusal, "start n2 first"))));
        screens.put(
                "add-asking",
                busy(small(TestScreen.plain()))
                        .type("An4")
                        .press(KeyType.Tab)
                        .type("127.0.0.1:70"));
        screens.put(
                "add",
                busy(small(TestScreen.plain()))
                        .type("An4")
                        .press(KeyType.Tab)
                        .type("127.0.0.1:7004")
                        .press(KeyType.Tab, KeyType.ArrowDown, KeyType.Enter, KeyType.Enter)
                        .on(answer(new Action.Add("n4", "127.0.0.1:7004", true), true, 0, PLAN)));
    }

    private static UiEvent answer(Action action, boolean planned, int exit, List<String> lines) {
        return new UiEvent.Answered(
                exit == 0
                        ? new Answer(action, planned, 0, lines, List.of(), null, null)
                        : new Answer(
                                action,
                                planned,
                                exit,
                                List.of(),
                                List.of(),
                                null,
                                new Problem(lines.get(0), lines.subList(1, lines.size()))));
    }
}
