package io.raftctl.lab.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.TextStyle;
import io.raftd.protocol.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the arguments, help and output of {@code raftctl drill} without starting any process. */
class DrillCommandTest {
    private static final Drill SPLIT_BRAIN = Drill.all().get(0);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private DrillSession session(OutputFormat format) {
        return new DrillSession(
                SPLIT_BRAIN, new Output(out, format, new TextStyle(false, true, false)));
    }

    /** A cluster that loses every acknowledged write. */
    private static final class Forgetful extends ModelCluster {
        Forgetful() {
            super(SPLIT_BRAIN.setup());
        }

        @Override
        public ClientReply get(String key) {
            return new ClientReply(ErrorCode.NOT_FOUND, "there is no such key", "");
        }
    }

    @Test
    void listsAllDrills() {
        Result list = new Cli().run("drill", "list", "-o", "json");
        assertThat(list.json().getAsJsonArray("drills")).hasSize(Drill.all().size());
        assertThat(new Cli().run("drill", "list").out().lines())
                .allMatch(line -> line.length() <= 80)
                .contains("split-brain       5      Two nodes claim to be the leader");
    }

    @Test
    void everyDrillHasHelp() {
        for (Drill drill : Drill.all()) {
            Result help = new Cli().run("drill", drill.name(), "--help");
            assertThat(help.exit()).isZero();
            assertThat(help.out())
                    .startsWith("Usage: raftctl drill " + drill.name())
                    .contains(drill.about())
                    .contains("--keep", "Examples:");
            assertThat(help.out().lines()).allMatch(line -> line.length() <= 80);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "split-brain --base-port x | --base-port 'x' is not a valid port",
                "split-brain --base-port 65534 | --base-port 65534 is not between 1 and 65531",
                "split-brain extra | unexpected argument 'extra'",
                "earthquake | no command 'earthquake'"
            })
    void rejectsInvalidArguments(String words, String reason) {
        Result result = new Cli().run(("drill " + words).split(" ", -1));
        assertThat(result.exit()).as(words).isEqualTo(2);
        assertThat(result.err()).contains(reason);
    }

    @Test
    void needsTheLauncherToFindRaftd() {
        String daemon = System.clearProperty("raftctl.daemon");
        try {
            rejectsInvalidArguments("split-brain", "started without its launcher");
        } finally {
            if (daemon != null) {
                System.setProperty("raftctl.daemon", daemon);
            }
        }
    }

    @Test
    void refusesDirectoryOfExistingPlayground(@TempDir Path dir) throws IOException {
        Files.writeString(dir.resolve("playground.properties"), "format=1\nports=17001\n");
        Result result = new Cli().run("drill", "split-brain", "--dir", dir.toString());
        assertThat(result.exit()).isEqualTo(6);
        assertThat(result.err()).contains(dir + " already holds a playground", "another --dir");
    }

    @Test
    void falseClaimStopsDrillAndIsNamed() {
        Failure failure = catchThrowableOfType(
                Failure.class, () -> session(OutputFormat.TABLE).run(new Forgetful()));
        assertThat(failure.code().exit()).isEqualTo(1);
        assertThat(failure)
                .hasMessage("drill split-brain: claim nothing-acknowledged-is-lost is false");
        assertThat(failure.details())
                .containsExactly(
                        "expected: no acknowledged write is lost, and split/old does not exist",
                        "observed: get before: there is no such key (NOT_FOUND, exit 7)",
                        "observed: get split/new: there is no such key (NOT_FOUND, exit 7)",
                        "observed: 0 of 2 acknowledged writes were read back");
        assertThat(out.toString(UTF_8).lines())
                .allMatch(line -> line.length() <= 80)
                .contains(
                        "   Claim: two nodes act as the leader, in different terms",
                        "     ! get before: there is no such key (NOT_FOUND, exit 7)",
                        "     - get split/old: there is no such key (NOT_FOUND, exit 7)")
                .anyMatch(line -> line.startsWith("   FAILED after "));
    }

    @Test
    void jsonlHasOneObjectPerStep() {
        session(OutputFormat.JSONL).run(new ModelCluster(SPLIT_BRAIN.setup()));
        JsonObject second = JsonParser.parseString(
                        out.toString(UTF_8).lines().toList().get(1))
                .getAsJsonObject();
        assertThat(second.keySet())
                .containsExactly(
                        "schema",
                        "drill",
                        "step",
                        "claim",
                        "action",
                        "statement",
                        "holds",
                        "elapsedMs",
                        "evidence");
        assertThat(second.get("claim").getAsString()).isEqualTo("two-leaders");
        assertThat(second.get("holds").getAsBoolean()).isTrue();
        assertThat(second.getAsJsonArray("evidence").get(0).getAsJsonObject().keySet())
                .containsExactly("seen", "fits");
    }

    @Test
    void jsonIsCompleteEvenIfDrillFails() {
        assertThatThrownBy(() -> session(OutputFormat.JSON).run(new Forgetful()))
                .isInstanceOf(Failure.class);
        JsonObject document = JsonParser.parseString(out.toString(UTF_8)).getAsJsonObject();
        assertThat(document.getAsJsonArray("steps")).hasSize(9);
    }
}
