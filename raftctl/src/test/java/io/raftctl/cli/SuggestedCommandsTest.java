package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.Raftctl;
import io.raftd.text.Step;
import io.raftd.text.WireText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that suggested commands carry the user's connection options. */
class SuggestedCommandsTest {

    private final SuggestedCommands commands =
            new SuggestedCommands(new Raftctl(), "a:1", List.of("--tls", "p$1"));

    private String address(String line) {
        return commands.address(WireText.advice("a; next: " + line).steps().get(0))
                .toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raftctl help recovery",
                "raftctl tls init pki",
                "raftctl playground --detach",
                "raftctl recover plan",
                "raftctl log verify --data-dir d",
                "raftctl snapshot verify f",
                "raftctl kv --help",
                "run raftctl with --tls off"
            })
    void leavesOfflineCommandsAndProseAlone(String line) {
        assertThat(address(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "log show",
                "kv get -- --help",
                "kv get 'raftctl status'",
                "trace put KEY VALUE"
            })
    void addressesCommandsThatContactTheCluster(String verb) {
        assertThat(address("raftctl " + verb)).isEqualTo("raftctl -e a:1 --tls 'p$1' " + verb);
    }

    @Test
    void commandKeepsItsOwnEndpoints() {
        assertThat(address("raftctl -e b:2 health")).isEqualTo("raftctl -e b:2 --tls 'p$1' health");
    }

    @Test
    void errorsInJsonGiveTheArgumentsWithTheOptions() {
        try (FakeCluster cluster = new FakeCluster()) {
            String line = "-e " + cluster.endpoints() + " -o json leader transfer n9";
            assertThat(cluster.cli().run(line.split(" ")).err())
                    .contains("\"arguments\":[\"-e\",\"" + cluster.endpoints()
                            + "\",\"member\",\"list\"]");
        }
    }

    @Test
    void jsonGivesNoArgumentsWithPlaceholders() {
        Failure failure = Failure.usage("a").withNext(Step.run("kv", "del", "KEY"));
        assertThat(failure.json()).contains("\"text\":\"raftctl kv del KEY\"", "\"arguments\":[]");
    }

    @Test
    void usageErrorsGiveNoArguments() {
        try (FakeCluster cluster = new FakeCluster()) {
            assertThat(cluster.cli().run("snapshot", "save", "-o", "json").err())
                    .contains("raftctl snapshot save backup.snap", "\"arguments\":[]");
        }
    }

    @Test
    void errorsCarryTheOptionsUnlessTheyAreUsageErrors() {
        try (FakeCluster cluster = new FakeCluster()) {
            String options = "-e " + cluster.endpoints() + " --tls off";
            assertThat(cluster.cli()
                            .run((options + " leader transfer n9").split(" "))
                            .err())
                    .contains("next: raftctl " + options + " member list");
            assertThat(cluster.cli().run((options + " kv get").split(" ")).err())
                    .contains("next:")
                    .doesNotContain(options);
        }
    }
}
