package io.raftd.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @TempDir
    private Path dir;

    @Test
    void unpublishedFileLeavesNoTrace() throws IOException {
        Path target = Files.writeString(dir.resolve("file"), "old");

        try (AtomicFile file = AtomicFile.create(target, UncheckedIOException::new)) {
            file.write(new byte[] {'x'});
        }

        assertThat(target).hasContent("old");
        assertThat(dir.toFile().list()).containsExactly("file");
    }

    /** Like some network file systems, /proc answers the fsync of a directory with EINVAL. */
    @Test
    void directoryThatOffersNoFsyncIsNoFailure() throws IOException {
        AtomicFile.fsyncDirectory(Path.of("/proc"));
        assertThatIOException().isThrownBy(() -> AtomicFile.fsyncDirectory(dir.resolve("none")));
    }

    @Test
    void replacementDoesNotWriteThroughALeftover() throws IOException {
        Path other = Files.writeString(dir.resolve("other"), "kept");
        Path target = dir.resolve("file");
        Files.createSymbolicLink(dir.resolve("file.tmp"), other);

        AtomicFile.replace(target, "new", "rw-r-----", true);

        assertThat(target).hasContent("new");
        assertThat(other).hasContent("kept");
        assertThat(Files.getPosixFilePermissions(target))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(dir.toFile().list()).containsExactlyInAnyOrder("file", "other");
    }
}
