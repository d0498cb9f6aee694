package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the verbs that read a backup's keys find it, and what they do if it is damaged. */
class BackupKeysTest {
    private static final byte[] SMALL = SampleSnapshot.small().bytes();
    private static final byte[] PAGES =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(45, 20_000)).bytes();

    /** Any attempt to reach a cluster is a usage error. */
    private final Cli cli = new Cli().with("RAFTCTL_ENDPOINTS", "no address");

    @TempDir
    private Path dir;

    static List<String> commands() {
        return List.of(
                "kv get a --snapshot FILE",
                "kv scan --snapshot FILE",
                "kv scan a --limit 1 --snapshot FILE",
                "kv export --snapshot FILE",
                "snapshot diff FILE OTHER",
                "snapshot diff OTHER FILE --prefix a");
    }

    @BeforeEach
    void prepare() throws IOException {
        cli.with("TMPDIR", dir.toString());
        Files.write(dir.resolve("other"), SMALL);
    }

    private Result run(String command, Object file) {
        return cli.run(Arrays.stream(command.split(" "))
                .map(word -> word.equals("FILE") ? file.toString() : word)
                .map(word -> word.equals("OTHER") ? dir + "/other" : word)
                .toArray(String[]::new));
    }

    private Path file(String name, byte[] bytes) throws IOException {
        return Files.write(dir.resolve(name), bytes);
    }

    private static byte[] flipped(byte[] bytes, int at) {
        byte[] copy = bytes.clone();
        copy[at] ^= 1;
        return copy;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void readsAFileAPipeOrTheNewestIntactBackup(String command) throws IOException {
        Result plain = run(command, file("2.snap", PAGES));
        assertThat(plain.exit()).as(plain.err()).isZero();
        assertThat(plain.out()).isNotEmpty();
        cli.stdin(PAGES);
        assertThat(run(command, "-").out()).isEqualTo(plain.out());
        file("1.snap", SMALL);
        file("3.snap", flipped(PAGES, 500));
        Result newest = run(command, dir);
        assertThat(newest.out()).isEqualTo(plain.out());
        assertThat(newest.err()).contains("The newest intact backup is " + dir + "/2.snap");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void olderBackupNeverStandsInForTheNewest(String command) throws IOException {
        Path older = file("raftd-20270101T000000.000Z-00000000.snap", SMALL);
        file("raftd-20260101T000000.000Z-00000000.snap", new byte[9]);
        assertThat(run(command, dir).exit()).isZero();
        for (String name : List.of("raftd-20280101T000000.000Z-00000000.snap", "mine.snap")) {
            for (byte[] bad : List.of(flipped(PAGES, 500), flipped(PAGES, 0), new byte[0])) {
                file(name, bad);
                assertFails(run(command, dir), 9, "specify it: " + older);
            }
            Files.delete(dir.resolve(name));
        }
        Files.createSymbolicLink(dir.resolve("link.snap"), dir.resolve("gone"));
        assertFails(run(command, dir), 9, "specify it: " + older);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void damageAnywhereExitsWith9(String command) throws IOException {
        String whole = run(command, file("good", PAGES)).out();
        for (int at : new int[] {0, 30, 500, PAGES.length / 2, PAGES.length - 1}) {
            for (byte[] bad : List.of(flipped(PAGES, at), Arrays.copyOf(PAGES, at))) {
                Result result = run(command, file("bad", bad));
                assertThat(result.exit()).as("at %d: %s", at, result.err()).isEqualTo(9);
                assertThat(result.err().contains("the output is incomplete: " + dir + "/bad is "))
                        .isEqualTo(!keys(result).isEmpty());
                assertThat(words(whole)).startsWith(words(keys(result)));
                if (command.matches("kv (get|export).*")) {
                    assertThat(keys(result)).isEmpty();
                }
            }
        }
    }

    private static String words(String table) {
        return table.replaceAll(" +", " ");
    }

    @Test
    void jsonOfADamagedFileIsLeftOpen() throws IOException {
        Path bad = file("bad", flipped(PAGES, PAGES.length - 1));
        for (String command : List.of("kv scan --snapshot FILE", "snapshot diff OTHER FILE")) {
            Result result = run(command + " -o json", bad);
            assertThat(result.out()).startsWith("{\"schema\":1,").doesNotContain("]");
            assertThat(result.error().get("message").getAsString())
                    .isEqualTo("the output is incomplete: " + bad + " is damaged");
        }
    }

    @Test
    void damagedFileCannotSayThatAKeyIsMissing() throws IOException {
        Path bad = file("bad", flipped(PAGES, PAGES.length - 1));
        assertThat(run("kv get aa --snapshot FILE", bad).exit()).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot save FILE --keep 1",
                "snapshot list FILE",
                "log show --data-dir FILE"
            })
    void unsetVariableIsNotTheCurrentDirectory(String command) {
        assertFails(run(command, ""), 2, "the path is empty");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void saysWhatIsWrongWithTheFile(String command) throws IOException {
        assertFails(run(command, dir + "/none"), 7, dir + "/none does not exist");
        Path loop = Files.createSymbolicLink(dir.resolve("loop"), Path.of("loop"));
        assertFails(run(command, loop), 1, "cannot read " + loop);
        Files.delete(loop);
        assertFails(run(command, dir), 7, dir + " has no intact backup");
        assertFails(run(command, ""), 2, "the path is empty");
        Path export = file("export", run("kv export --snapshot OTHER", "").bytes());
        assertFails(run(command, export), 9, export + " looks like JSON");
        cli.with("RAFTCTL_STDIN_TTY", "1");
        assertFails(run(command, "-"), 2, "cannot read a snapshot from a terminal");
    }

    @Test
    void optionsOfAClusterAreUsageErrors() {
        for (String command : List.of("get a --stale", "scan --stale")) {
            assertFails(run("kv " + command + " --snapshot OTHER", ""), 2, "omit --stale");
        }
        for (String command : List.of("get a --at 2", "export --at 2")) {
            assertFails(run("kv " + command + " --snapshot OTHER", ""), 2, "omit --at");
        }
        assertFails(run("snapshot diff - -", ""), 2, "cannot both be read from stdin");
    }

    @Test
    void prefixInPlaceOfTheSecondBackupLeadsToTheOption() {
        assertFails(
                run("snapshot diff OTHER app/", ""), 7, "to filter by key prefix, use --prefix");
    }

    @Test
    void suggestedScanReadsTheSameBackup() {
        String scan = "raftctl kv scan --snapshot " + dir + "/other a/\n";
        assertFails(run("kv get a/ --snapshot OTHER -e unused", ""), 7, scan);
        assertThat(run("kv scan a/* --snapshot OTHER", "").err()).endsWith(scan);
    }

    @Test
    void limitCountsAcrossPages() throws IOException {
        assertThat(run("kv scan key- --limit 30 -o jsonl --snapshot FILE", file("a", PAGES))
                        .out())
                .hasLineCount(30);
    }

    private static void assertFails(Result result, int exit, String message) {
        assertThat(result.err()).contains(message);
        assertThat(result.exit()).isEqualTo(exit);
        assertThat(keys(result)).isEmpty();
    }

    /** Returns the output without the line that ends a failed export. */
    private static String keys(Result result) {
        return result.out().replaceFirst(".*\"exportFailed\".*\n", "");
    }
}
