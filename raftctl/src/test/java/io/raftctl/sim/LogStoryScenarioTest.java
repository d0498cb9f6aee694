package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftd.sim.Simulator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that {@code log show} says what happened, who asked for it, and why. */
class LogStoryScenarioTest {
    private final Simulator world = Simulator.operated(RestoreRun.plan(1, 3, 10_000), 3, 0, 20);
    private final Cli cli;

    LogStoryScenarioTest() {
        world.run(10 * SECOND);
        Workstation machine = new Workstation(world, _ -> {
            throw new AssertionError("no command here restarts a node");
        });
        cli = new Cli()
                .on(machine)
                .with("RAFTCTL_ENDPOINTS", String.join(",", machine.endpoints()));
    }

    private String succeed(String line) {
        Cli.Result result = cli.run(line.split(" "));
        assertThat(result.exit()).as("%s: %s", line, result.err()).isZero();
        return result.out().strip();
    }

    private List<String> rows(String options) {
        return succeed("log show --no-headers " + options).lines().toList();
    }

    @Test
    void searchFindsTheExpiryOfItsKeysAndOfNoOthers() {
        succeed("kv put app/short 1 --ttl 1s");
        succeed("kv put other 1 --ttl 5s");
        world.run(10 * SECOND);
        assertThat(rows("--prefix app/"))
                .satisfiesExactly(
                        put -> assertThat(put).contains("put app/short"),
                        end -> assertThat(end).endsWith("del app/short: the lease or ttl ran out"));
        assertThat(rows("--last 1")).singleElement().asString().contains("del other");
    }

    @Test
    void searchFindsAnExpiryWhosePutPrecedesItsRange() {
        succeed("kv put app/short 1 --ttl 3s");
        succeed("kv put marker 1");
        String marker = rows("--prefix marker").getFirst().split(" ", 2)[0];
        world.run(10 * SECOND);
        assertThat(rows("--prefix app/ --from " + marker))
                .singleElement()
                .asString()
                .contains("del app/short");
    }

    @Test
    void entryThatEndsSeveralLeasesCountsAllOfTheirKeys() {
        succeed("kv put first 1");
        for (int i = 0; i < 9; i++) {
            succeed("kv put short" + i + " 1 --ttl 1s");
        }
        world.run(20 * SECOND);
        assertThat(rows("--prefix short").getLast())
                .contains("del short0, short1, short2 and 6 more");
    }

    @Test
    void historyThatBeginsInsideAnEntryCountsAsUnknown() {
        for (int i = 0; i < 3; i++) {
            succeed("kv put short" + i + " 1 --ttl 1s");
        }
        world.run(5 * SECOND);
        succeed("kv compact --yes " + (Long.parseLong(succeed("kv put later 1")) - 1));
        world.run(5 * SECOND);
        assertThat(cli.run("log", "show", "--prefix", "short0").err())
                .contains("may have deleted matching keys");
    }

    @Test
    void searchSaysThatTheHistoryNoLongerTellsWhatHasExpired() {
        succeed("kv put app/short 1 --ttl 1s");
        world.run(5 * SECOND);
        succeed("kv put later 1");
        succeed("kv compact --yes " + succeed("kv put later 2"));
        world.run(5 * SECOND);
        Cli.Result search = cli.run("log", "show", "--prefix", "app/");
        assertThat(search.out()).doesNotContain("del app/short");
        assertThat(search.err()).contains("may have deleted matching keys");
    }

    @Test
    void firstEntryOfATermSaysWhyTheLeaderChanged() {
        String former = succeed("leader show");
        succeed("leader transfer");
        assertThat(rows("--type elections"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("term 1 begins").doesNotContain(";"),
                        second -> assertThat(second).endsWith("; " + former + " handed over"));
    }

    @Test
    void untilEndsTheListAndTailBeginsIt() {
        succeed("kv put early 1");
        world.run(60 * SECOND);
        for (int i = 0; i < 11; i++) {
            succeed("kv put late" + i + " 1");
        }
        assertThat(rows("--until 30s").getLast()).contains("put early");
        assertThat(succeed("log tail --no-headers").lines().toList())
                .hasSize(10)
                .first()
                .asString()
                .contains("put late1 ");
        assertThat(cli.run("log", "show", "--since", "10s", "--until", "30s").err())
                .contains("is later than");
    }

    @Test
    void historyOfAKeyHasTheTimeAndTheCallerOfItsEntries() {
        succeed("kv put key 1");
        JsonObject entry = JsonParser.parseString(succeed("log show --prefix key -o jsonl"))
                .getAsJsonObject();
        JsonObject change =
                JsonParser.parseString(succeed("kv history key -o jsonl")).getAsJsonObject();
        assertThat(change.get("time")).isEqualTo(entry.get("time"));
        assertThat(change.get("by")).isEqualTo(entry.get("by"));
    }
}
