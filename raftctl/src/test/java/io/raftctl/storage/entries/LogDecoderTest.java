package io.raftctl.storage.entries;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.storage.files.FakeLogs;
import io.raftctl.storage.files.SampleLog;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code log show} says who joined, left and led, wherever its list begins. */
class LogDecoderTest {
    private static final Member N1 = member("n1", 3);
    private static final Member N4 = member("n4", 4);
    private static final Configuration ALONE = Configuration.of(List.of(N1));
    private static final Configuration LEARNING =
            ALONE.towards(new Group(List.of(N1), List.of(N4)), null);
    private static final Configuration JOINING =
            LEARNING.towards(new Group(List.of(N1, N4), List.of()), null);
    private static final Configuration LEAVING =
            JOINING.left().towards(new Group(List.of(N4), List.of()), null);
    private static final List<String> CHANGES = List.of(
            "301 n4 add n4 as a learner",
            "302 n4 n4 becomes a voter (joint)",
            "303 n4 n4 is a voter",
            "304 n4 remove n1 (joint)",
            "305 n4 n1 is removed");

    private final FakeCluster cluster = new FakeCluster();
    private final SampleLog log = new SampleLog(ALONE)
            .nextTerm()
            .nextTerm()
            .nextTerm()
            .nextTerm()
            .elected(N4.replica())
            .fill(300, 1)
            .configured(LEARNING)
            .configured(JOINING)
            .configured(JOINING.left())
            .configured(LEAVING)
            .configured(LEAVING.left());
    private final FakeLogs logs = new FakeLogs(cluster, log);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Member member(String node, long disk) {
        return new Member(new ReplicaId(node, new UUID(disk, 3)), node + ":7001");
    }

    /** Returns the index, the leader and the description of each row. */
    private List<String> show(String options) {
        Cli.Result result = cluster.cli().run(("log show -o jsonl " + options).split(" "));
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .map(row -> (row.get("index") + " " + row.get("leader") + " "
                                + row.get("description"))
                        .replace("\"", ""))
                .toList();
    }

    @Test
    void rowsAreTheSameWhereverTheListBegins(@TempDir Path dir) throws IOException {
        for (String source : List.of(
                "n1", "--data-dir " + SampleLog.stopped(dir.resolve("data"), log.entries()))) {
            for (int last = 1; last <= 5; last++) {
                assertThat(show(source + " --last " + last))
                        .isEqualTo(CHANGES.subList(5 - last, 5));
            }
            assertThat(show(source + " --from 99 --prefix key-299"))
                    .containsExactly("300 n4 put key-299 (1 B)");
        }
    }

    @Test
    void compactedPastIsNotGuessed() {
        logs.begins("n1", 100);
        assertThat(show("--last 5"))
                .startsWith(
                        "301 null voters n1; learners n4 (change unknown)",
                        "302 null n4 becomes a voter (joint)");
    }

    @Test
    void namesSettingsAddressesAndReplacedDisks() {
        assertThat(ConfigurationChange.of(ALONE, ALONE.atLevel(4)))
                .isEqualTo("raise the feature level to 4");
        Configuration leased = ALONE.towards(ALONE.current(), new ReadLease(500, 10_000));
        assertThat(ConfigurationChange.of(ALONE, leased)).startsWith("set the read lease to 500");
        assertThat(ConfigurationChange.of(leased, ALONE)).isEqualTo("turn the read lease off");
        assertThat(ConfigurationChange.of(
                        ALONE, Configuration.of(List.of(new Member(N1.replica(), "db:1")))))
                .isEqualTo("n1 moves to db:1");
        assertThat(ConfigurationChange.of(
                        null, ALONE.towards(new Group(List.of(member("n1", -1)), List.of()), null)))
                .isEqualTo("add n1/ffffffff as a voter, remove n1/00000000 (joint)");
    }

    @Test
    void cutsWritesOnlyForATerminalAndOnlyToItsWidth() {
        String key = "k".repeat(150);
        log.put(key, "v");
        Cli cli = cluster.cli().with("COLUMNS", "97");
        assertThat(cli.run("log", "show").out()).contains(key);
        cli.with("RAFTCTL_STDOUT_TTY", "1").with("NO_COLOR", "1");
        assertThat(cli.run("log", "show", "--last", "1", "--no-headers").out())
                .hasSize(98)
                .endsWith("kk...\n");
        assertThat(cli.run("log", "show", "-o", "wide").out()).contains(key, "learners n4=n4:7001");
        assertThat(cli.with("COLUMNS", "40").run("log", "show").out())
                .contains("n4 becomes a voter (joint)");
    }
}
