package io.raftd.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages for failed file operations. */
class FileProblemTest {
    @TempDir
    private Path temp;

    private static String reason(ThrowingCallable operation) {
        return FileProblem.reason(catchThrowableOfType(IOException.class, operation));
    }

    @Test
    void usesTheOperatingSystemsWords() throws IOException {
        Path file = Files.createFile(temp.resolve("file"));
        Path none = temp.resolve("none");
        assertThat(reason(() -> Files.newInputStream(none))).isEqualTo("No such file or directory");
        assertThat(reason(() -> Files.createDirectory(file))).isEqualTo("File exists");
        assertThat(reason(() -> Files.delete(temp))).isEqualTo("Directory not empty");
        assertThat(reason(() -> Files.list(file))).isEqualTo("Not a directory");
        assertThat(reason(() -> Files.newInputStream(file.resolve("x"))))
                .isEqualTo("Not a directory");
        assertThat(reason(() -> Files.readAllBytes(temp))).isEqualTo("Is a directory");
    }

    @Test
    void namesTheFileOnlyIfItDiffers() {
        IOException inner = new AccessDeniedException("data/log");
        assertThat(FileProblem.reason(Path.of("data"), inner))
                .isEqualTo("data/log: Permission denied");
        assertThat(FileProblem.reason(Path.of("data/log"), inner)).isEqualTo("Permission denied");
    }

    @Test
    void fallsBackToTheExceptionName() {
        assertThat(FileProblem.reason(new FileSystemException("f")))
                .isEqualTo("java.nio.file.FileSystemException: f");
        assertThat(FileProblem.reason(new IOException())).isEqualTo("java.io.IOException");
    }
}
