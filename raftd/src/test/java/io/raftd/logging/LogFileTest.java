package io.raftd.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rotation of a log file that has space for two lines. */
class LogFileTest {
    @TempDir
    private Path directory;

    private Path path;
    private Path old;
    private LogFile file;

    @BeforeEach
    void create() {
        path = directory.resolve("log");
        old = directory.resolve("log.old");
        file = new LogFile(path, 4);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    private void write(int... lines) throws IOException {
        for (int line : lines) {
            file.write((line + "\n").getBytes(UTF_8));
        }
    }

    @Test
    void keepsTheNewestLinesInTwoFiles() throws IOException {
        Files.writeString(path, "0\n");
        write(1, 2);
        assertThat(old).content().isEqualTo("0\n1\n");
        write(3, 4, 5, 6);
        assertThat(old).content().isEqualTo("4\n5\n");
        assertThat(path).content().isEqualTo("6\n");
        assertThat(directory.toFile().list()).hasSize(2);
    }

    @Test
    void followsTheNameWhenAnotherProgramRotates() throws IOException {
        write(1);
        Path moved = Files.move(path, directory.resolve("log.1"));
        write(2);
        assertThat(path).content().isEqualTo("2\n");
        Files.move(path, directory.resolve("log.2"));
        Files.createFile(path);
        write(3);
        assertThat(path).content().isEqualTo("3\n");
        Files.writeString(path, "");
        write(4);
        assertThat(path).content().isEqualTo("4\n");
        assertThat(moved).content().isEqualTo("1\n");
    }

    @Test
    void staysBoundedIfItCannotBeRenamed() throws IOException {
        Files.createDirectories(old.resolve("in the way"));
        write(1, 2, 3);
        assertThat(path).content().isEqualTo("3\n");
    }

    @Test
    void rotatesTheTargetOfALink() throws IOException {
        Files.createSymbolicLink(path, directory.resolve("target"));
        write(1, 2, 3);
        assertThat(path).isSymbolicLink().content().isEqualTo("3\n");
        assertThat(directory.resolve("target.old")).content().isEqualTo("1\n2\n");
    }
}
