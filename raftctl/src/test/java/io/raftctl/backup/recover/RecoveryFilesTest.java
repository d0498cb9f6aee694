package io.raftctl.backup.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.storage.files.SampleCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the JSON files of {@code raftctl recover} stay usable after an editor or a tool has
 * reformatted them. A survey file describes one surviving node, and a plan file says which node
 * starts the new cluster.
 */
class RecoveryFilesTest {
    @TempDir
    private Path dir;

    private String data = "";
    private String survey = "";
    private String plan = "";

    @BeforeEach
    void surveyAndPlan() throws IOException {
        data = new SampleCluster().stopped(dir.resolve("Jo's <data>"), "n1", 40).toString();
        survey = new Cli().run("recover", "survey", "--data-dir", data).out();
        plan = plan(survey.getBytes(StandardCharsets.UTF_8)).out();
    }

    private static Result plan(byte[] input) {
        return new Cli().stdin(input).run("recover", "plan", "-", "--plan", "-");
    }

    private Result apply(byte[] input) {
        return new Cli().stdin(input).run("recover", "apply", "-", "--data-dir", data, "--dry-run");
    }

    /** Returns the document in several layouts and encodings. */
    private static List<byte[]> copies(String text) {
        String indented = new GsonBuilder()
                .serializeNulls()
                .setPrettyPrinting()
                .create()
                .toJson(sortKeys(JsonParser.parseString(text)));
        List<byte[]> copies = new ArrayList<>();
        for (String layout :
                List.of(text.strip(), indented, "\n " + indented.replace("\n", " \r\n\r\n"))) {
            for (var charset : List.of(
                    StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
                copies.add(layout.getBytes(charset));
                copies.add(("\ufeff" + layout).getBytes(charset));
            }
        }
        return copies;
    }

    private static JsonElement sortKeys(JsonElement value) {
        if (value instanceof JsonObject object) {
            new TreeSet<>(object.keySet())
                    .forEach(key -> object.add(key, sortKeys(object.remove(key))));
        } else if (value instanceof JsonArray array) {
            array.forEach(RecoveryFilesTest::sortKeys);
        }
        return value;
    }

    @Test
    void acceptsReformattedFiles() {
        assertThat(copies(survey))
                .allSatisfy(copy ->
                        assertThat(plan(copy).err()).contains("everything on n1 up to index 40"));
        assertThat(copies(plan))
                .allSatisfy(copy ->
                        assertThat(apply(copy).out()).contains("keep its log up to index 40"));
    }

    @Test
    void refusesEditedFilesInAnyFormat() {
        for (String edit : List.of("\"lastIndex\":41,", "\"lastIndex\":40,\"x\":1,", "")) {
            List<Result> results = new ArrayList<>();
            copies(survey.replace("\"lastIndex\":40,", edit))
                    .forEach(copy -> results.add(plan(copy)));
            copies(plan.replace("\"lastIndex\":40,", edit))
                    .forEach(copy -> results.add(apply(copy)));
            assertThat(results).allSatisfy(result -> {
                assertThat(result.exit()).isEqualTo(9);
                assertThat(result.err()).contains("does not match its checksum");
            });
        }
    }

    /**
     * Other versions of raftctl hash the file's text without normalizing it first. They must arrive
     * at the checksum that this version writes.
     */
    @Test
    void checksumIsTheHashOfTheTextBeforeIt() throws NoSuchAlgorithmException {
        for (String text : List.of(survey, plan)) {
            String start = text.substring(0, text.indexOf(",\"checksum\""));
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest(start.getBytes(StandardCharsets.UTF_8));
            assertThat(text).endsWith(HexFormat.of().formatHex(hash) + "\"}\n");
        }
    }

    @Test
    void adviceQuotesPaths() {
        assertThat(plan(survey.getBytes(StandardCharsets.UTF_8)).err())
                .contains("--data-dir '", "/Jo'\\''s <data>'\n");
    }

    @Test
    void shortOptionNamesTheFormatOrThePlan() {
        for (String option : List.of("--plan", "-o")) {
            for (String format : List.of("json", "JSONL")) {
                Path file = dir.resolve(format + option);
                Result result = new Cli()
                        .stdin(survey)
                        .run("recover", "plan", "-o", format, "-", option, file.toString());
                assertThat(result.json().get("file").getAsString()).isEqualTo(file.toString());
                assertThat(file).exists();
                assertThat(Path.of(format)).doesNotExist();
            }
        }
    }
}
