package io.raftctl.health.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.FakeSettings;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.protocol.wire.Request;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.journal.JournalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code raftctl elections} and {@code raftctl events}, with journals from a fake cluster and
 * from data directories.
 */
class ElectionsCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeJournals journals = new FakeJournals(cluster).election();

    @TempDir
    private Path temp;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result run(String... words) {
        return cli().run(words);
    }

    private Cli cli() {
        return cluster.cli().with("RAFTCTL_TIMEOUT", "20s");
    }

    private Result succeed(String... words) {
        Result result = run(words);
        assertThat(result.exit()).as(result.err()).isZero();
        return result;
    }

    private static List<JsonObject> objects(Result result) {
        return result.out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private static List<String> types(Result result) {
        return objects(result).stream().map(o -> o.get("type").getAsString()).toList();
    }

    @Test
    void historyPrintsOneRowPerChange() {
        Result result = succeed("elections", "history");
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .containsExactly(
                        "TIME                  TERM  LEADER  WHY                   NO-LEADER-FOR",
                        "2023-11-14 22:13:20Z  1     n1      first election        -",
                        "2023-11-14 22:13:25Z  2     n2      n1 stopped answering  1.4s")
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(succeed("elections", "history", "-o", "wide").out())
                .contains(
                        "2023-11-14T22:13:25.005Z",
                        "n2 won term 2 in 213 ms with the votes of n2"
                                + " and n3, after n1 was silent for 1.4 s\n");
    }

    @Test
    void historyNamesTheTimersIfTheyExplainASilentLeader() {
        FakeSettings.slowDown(cluster, "n1");
        assertThat(succeed("elections", "history").err())
                .contains("A likely cause: n2 has an --election-timeout of 1s", "3s on n1");
    }

    @Test
    void transferLastsAsLongInTheDashboardWhicheverJournalsEachHasRead() {
        journals.event(
                "n3", 9019, 3, "leader_elected", "leader=n3", "electionMs=19", "transfer=true");
        assertTransferLasted19Ms();
        journals.event("n2", 9012, 2, "stepped_down", "reason=handed_over", "to=n3");
        assertTransferLasted19Ms();
    }

    private void assertTransferLasted19Ms() {
        assertThat(succeed("elections", "history").out()).containsPattern("n2 handed over +19ms");
        assertThat(succeed("dashboard", "--once", "--view", "2").out())
                .containsPattern("n2 handed over +19 ms");
    }

    @Test
    void historySupportsJsonAndSince() {
        List<JsonObject> changes = objects(succeed("elections", "history", "-o", "jsonl"));
        assertThat(changes).hasSize(2);
        assertThat(changes.get(1).keySet())
                .containsExactly(
                        "schema",
                        "time",
                        "term",
                        "leader",
                        "votes",
                        "refusals",
                        "cause",
                        "electionMs",
                        "sentence",
                        "noLeaderMs");
        assertThat(changes.get(1).get("cause").getAsString()).isEqualTo("leader_silent");
        JsonArray all =
                succeed("elections", "history", "-o", "json").json().getAsJsonArray("changes");
        assertThat(all).hasSize(2);
        assertThat(objects(succeed(
                        "elections", "history", "-o", "jsonl", "--since", "2023-11-14T22:13:21Z")))
                .hasSize(1);
        Result none = succeed("elections", "history", "--since", "1h");
        assertThat(none.out()).isEmpty();
        assertThat(none.err()).contains("No leader change in this time range");
    }

    @Test
    void mergesEventsIntoOneTimeline() {
        Result result = succeed("events", "-o", "jsonl");
        assertThat(types(result))
                .containsExactly(
                        "started",
                        "leader_elected",
                        "leader_changed",
                        "election_timeout",
                        "vote_requested",
                        "vote",
                        "vote",
                        "leader_elected",
                        "leader_changed",
                        "config_changed");
        JsonObject timeout = objects(result).get(3);
        assertThat(timeout)
                .hasToString("{\"schema\":1,\"time\":\"2023-11-14T22:13:25.000Z\",\"node\":\"n2\","
                        + "\"seq\":2,\"type\":\"election_timeout\",\"term\":1,\"leader\":\"n1\","
                        + "\"silentMs\":1400,\"hindrance\":null}");
        assertThat(succeed("events").out().lines())
                .hasSize(11)
                .contains("2023-11-14 22:13:25.000Z  n2    election_timeout  n1 silent for 1.4 s")
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void filtersEventsByTypeAndTime() {
        assertThat(types(succeed(
                        "events", "-o", "jsonl", "--type", "leader_elected,config_changed")))
                .containsExactly("leader_elected", "leader_elected", "config_changed");
        assertThat(types(succeed(
                        "events",
                        "-o",
                        "jsonl",
                        "--since",
                        "2023-11-14T23:13:25.001+01:00",
                        "--until",
                        "2023-11-14T22:13:25.002Z")))
                .containsExactly("vote_requested", "vote");
    }

    @Test
    void sinceAcceptsPrintedTimes() {
        String time = succeed("events", "--no-headers", "--type", "config_changed")
                .out()
                .split("  ", 2)[0];
        assertThat(types(succeed("events", "-o", "jsonl", "--since", time)))
                .containsExactly("config_changed");
        assertThat(types(
                        succeed("events", "-o", "jsonl", "--since", "2023-11-14", "--until", "1d")))
                .hasSize(10);
        assertThat(types(succeed("events", "-o", "jsonl", "--since", "-5m"))).isEmpty();
    }

    @Test
    void typeIgnoresCaseBlanksAndHyphens() {
        assertThat(types(succeed("events", "-o", "jsonl", "--type", "Started, config-changed")))
                .containsExactly("started", "config_changed");
    }

    @Test
    void escapesControlCharactersFromNodes() {
        journals.event("n1", 7000, 3, "odd\033[2J", "note=\007");
        journals.event("n1", 7001, 3, "leader_elected", "leader=n\033[2J");
        assertThat(succeed("events").out()).contains("odd").doesNotContain("\033", "\007");
        assertThat(succeed("elections", "history").out()).contains("[2J").doesNotContain("\033");
    }

    @Test
    void badOptionsAreUsageErrors() {
        for (String[] words : new String[][] {
            {"events", "--type", "elected"},
            {"events", "--since", "soon"},
            {"events", "--since", "2023-11-14T25:00:00Z"},
            {"events", "--since", "1m", "--until", "2m"},
            {"events", "--follow", "--until", "1m"},
            {"events", "--follow", "--data-dir", "d"},
            {"events", "--follow", "-o", "json"},
            {"elections", "watch", "-o", "json"},
            {"elections", "watch", "--data-dir", "d"},
        }) {
            Result result = run(words);
            assertThat(result.exit()).as("%s: %s", List.of(words), result).isEqualTo(2);
            assertThat(result.out()).isEmpty();
        }
        assertThat(run("events", "--type", "elected").err())
                .contains("unknown event type 'elected'")
                .contains("leader_elected");
    }

    @Test
    void namesUnreadableJournal() {
        cluster.node(1).close();
        Result result = succeed("elections", "history", "-o", "wide");
        assertThat(result.err())
                .startsWith("the events of ")
                .contains(" are missing: ")
                .containsAnyOf("n1", cluster.node(1).address());
        assertThat(result.out().replaceAll("\\s+", " "))
                .contains("n2 won term 2 in 213 ms")
                .contains("n1 was silent");
    }

    @Test
    void exitsWith3WhenNoJournalIsReadable() {
        cluster.on(
                Request.OpCase.EVENTS_READ,
                (node, request, body) -> Answer.failed(ErrorCode.INVALID, "a request of a kind"));
        Result result = run("events", "-o", "json");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.error().getAsJsonArray("endpoints")).hasSize(3);
        Result stored = run("events", "--data-dir", temp.resolve("none").toString());
        assertThat(stored.exit()).isEqualTo(3);
        assertThat(stored.err()).contains("none has no event journal");
    }

    /** Runs a streaming command, and stops it by closing its output after this many lines. */
    private Result follow(int lines, String... words) {
        ClosingStream out = new ClosingStream(lines);
        return out.run(cli(), words);
    }

    @Test
    void watchShowsOnlyNewElectionEvents() {
        AtomicInteger polls = new AtomicInteger();
        journals.asked = node -> {
            if (node.id().equals("n3") && polls.incrementAndGet() > 1) {
                journals.event("n3", 9000, 2, "snapshot_taken", "index=4");
                journals.event("n3", 9001, 2, "election_timeout", "leader=n2", "silentMs=1100");
            }
        };
        Result result = follow(1, "elections", "watch", "-o", "jsonl");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(objects(result)).hasSize(1).allSatisfy(o -> {
            assertThat(o.get("type").getAsString()).isEqualTo("election_timeout");
            assertThat(o.get("node").getAsString()).isEqualTo("n3");
        });
    }

    @Test
    void followPrintsPastEventsThenNewOnes() {
        AtomicInteger polls = new AtomicInteger();
        journals.asked = node -> {
            if (node.id().equals("n3") && polls.incrementAndGet() > 3) {
                journals.event("n3", 9000, 2, "snapshot_taken", "index=4");
            }
        };
        Result result = follow(11, "events", "--follow", "-o", "jsonl");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(types(result)).hasSize(11).endsWith("config_changed", "snapshot_taken");
    }

    @Test
    void followedEventsLineUpWithLongerNamesAndTypesThatComeLater() {
        try (FakeCluster unequal = new FakeCluster(List.of("n1", "berlin-2"))) {
            FakeJournals later = new FakeJournals(unequal);
            later.event("n1", 1, 2, "started");
            AtomicInteger polls = new AtomicInteger();
            later.asked = node -> {
                if (!node.id().equals("n1") && polls.incrementAndGet() > 1) {
                    later.event(node.id(), 9000, 2, "snapshot_taken", "index=4");
                }
            };
            List<String> lines = new ClosingStream(3)
                    .run(unequal.cli(), "events", "--follow")
                    .out()
                    .lines()
                    .toList();
            assertThat(lines.get(2).indexOf("snapshot_taken"))
                    .isEqualTo(lines.get(0).indexOf("TYPE"));
            assertThat(lines.get(2).indexOf("up to index"))
                    .isEqualTo(lines.get(0).indexOf("DETAIL"));
        }
    }

    private Path stored(String node, JournalEvent... events) throws IOException {
        Path directory = temp.resolve(node);
        JournalDirectory journal = new JournalDirectory(
                DiskFiles.open(directory, ns -> {}), JournalDirectory.Limits.DEFAULT);
        for (JournalEvent event : events) {
            journal.append(event.toByteArray());
        }
        journal.close();
        return directory;
    }

    @Test
    void readsDirectoriesOfRunningAndStoppedNodes() throws IOException {
        Path n1 = stored(
                "n1", journals.event("n1", 7, 1, "leader_elected", "leader=n1", "votes=n1,n2"));
        Path n2 = stored(
                "n2",
                journals.event("n2", 9, 1, "leader_changed", "leader=n1"),
                journals.event("n2", 50, 2, "snapshot_taken", "index=4"));
        Path file = n2.resolve("events/00000000000000000001.events");
        Files.write(file, new byte[10], StandardOpenOption.APPEND);
        try (DiskFiles running = DiskFiles.open(n2, ns -> {})) {
            assertThat(running.list("events")).hasSize(1);
            Result result = new Cli()
                    .run(
                            "events",
                            "-o",
                            "jsonl",
                            "--data-dir",
                            n1.toString(),
                            "--data-dir",
                            n2.toString(),
                            "--data-dir",
                            n2.toString(),
                            "--data-dir",
                            temp.toString());
            assertThat(result.exit()).as(result.err()).isZero();
            assertThat(types(result))
                    .containsExactly("leader_elected", "leader_changed", "snapshot_taken");
            assertThat(result.err().lines())
                    .containsExactly("the events of " + temp + " are missing: " + temp
                            + " has no event journal");
        }
    }

    @Test
    void reportsDamageAndShowsIntactEvents() throws IOException {
        Path n1 = stored(
                "n1",
                journals.event("n1", 7, 1, "snapshot_taken", "index=4"),
                journals.event("n1", 8, 1, "snapshot_taken", "index=5"));
        Path file = n1.resolve("events/00000000000000000001.events");
        byte[] bytes = Files.readAllBytes(file);
        bytes[30] ^= 1;
        Files.write(file, bytes);
        Result result = new Cli().run("events", "-o", "jsonl", "--data-dir", n1.toString());
        assertThat(result.exit()).isZero();
        assertThat(objects(result)).hasSize(1);
        assertThat(result.err())
                .contains("bytes of events/00000000000000000001.events are damaged");
    }

    @Test
    void watchTellsElectionsInSentences() {
        Result result = follow(1, "elections", "watch", "--since", "2023-11-14T22:13:21Z");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out().lines().map(String::strip))
                .containsExactly(
                        "2023-11-14 22:13:25.005Z  n2 won term 2 in 213 ms with the votes of"
                                + " n2 and n3, after n1 was silent for 1.4 s");
    }
}
