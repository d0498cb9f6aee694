package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Ended;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Gives compressed backups, whole and damaged, to every command that reads a backup. */
class CompressedBackupIT {
    private static final String VALUE = "v".repeat(100_000);

    @RegisterExtension
    private final OperatedCluster cluster = new OperatedCluster();

    @TempDir
    private Path directory;

    private Ended run(String line, Path file) {
        return cluster.inside(line.replace("FILE", file.toString())
                .replace("NEW", directory.resolve("new").toString())
                .split(" "));
    }

    private String succeed(String line, Path file) {
        Ended ended = run(line, file);
        assertThat(ended.exit()).as("%s: %s", line, ended.err()).isZero();
        return ended.out().strip();
    }

    @Test
    void everyReaderTakesAWholeFileAndRefusesADamagedOne() throws IOException {
        cluster.bootstrap(1);
        cluster.awaitLeader();
        cluster.look("kv", "put", "app/key", VALUE);
        Path file = directory.resolve("backup.snap.gz");
        long reported = cluster.look("snapshot", "save", file.toString())
                .get("fileBytes")
                .getAsLong();
        assertThat(file).hasSize(reported);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(in.readAllBytes().length).isGreaterThan(VALUE.length());
        }
        assertThat(reported).isLessThan(VALUE.length() / 10);

        byte[] flipped = Files.readAllBytes(file);
        flipped[flipped.length - 20] ^= 1;
        List<Path> damaged = List.of(
                Files.write(directory.resolve("flipped"), flipped),
                Files.write(
                        directory.resolve("cut"),
                        Arrays.copyOf(Files.readAllBytes(file), flipped.length - 3)));
        for (String line : List.of(
                "snapshot verify FILE",
                "snapshot inspect FILE",
                "snapshot diff FILE",
                "kv get app/key --snapshot FILE",
                "kv scan --snapshot FILE",
                "kv export --snapshot FILE",
                "snapshot restore FILE --prefix app/ --yes",
                "snapshot restore FILE --yes",
                "snapshot restore FILE --data-dir NEW --id n1 --listen 127.0.0.1:1 --yes")) {
            damaged.forEach(bad ->
                    assertThat(run(line, bad).exit()).as("%s: %s", line, bad).isEqualTo(9));
            succeed(line, file);
        }

        cluster.look("kv", "put", "app/key", "later");
        long index = lastIndex();
        Path past = directory.resolve("past.snap");
        succeed("snapshot save FILE --compress --before " + index, past);
        assertThat(Files.size(past)).isLessThan(VALUE.length() / 10);
        assertThat(succeed("kv get app/key --snapshot FILE", past)).isEqualTo(VALUE);

        Path folder = Files.createDirectory(directory.resolve("backups"));
        succeed("snapshot save FILE", folder);
        succeed("snapshot save FILE --compress", folder);
        assertThat(succeed("snapshot list FILE --no-headers", folder).lines()).hasSize(2);
        cluster.look("kv", "put", "app/key", "newest");
        succeed("snapshot save FILE --compress --keep 2", folder);
        try (Stream<Path> kept = Files.list(folder)) {
            assertThat(kept.map(Path::toString))
                    .hasSize(2)
                    .allMatch(name -> name.endsWith(".snap.gz"));
        }
        assertThat(succeed("kv get app/key --snapshot FILE -q", folder)).isEqualTo("newest");
    }

    private long lastIndex() {
        return cluster.look("log", "show", "--last", "1")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject()
                .get("index")
                .getAsLong();
    }
}
