package io.raftd.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SubprocessTest {
    private final Subprocess failing = Subprocess.of("sh", "-c", "cat; echo $WORD >&2; exit 3")
            .input("one\n")
            .env("WORD", "two");

    @Test
    void collectsTheStreamsApartOrTogether() {
        assertThat(failing.run()).isEqualTo(new Ended(3, "one\n", "two\n"));
        assertThat(failing.mergeErrors().run()).isEqualTo(new Ended(3, "one\ntwo\n", ""));
    }

    @Test
    void keepsARedirection(@TempDir Path directory) {
        Path file = directory.resolve("err");
        assertThat(failing.errors(file).run()).isEqualTo(new Ended(3, "one\n", ""));
        assertThat(file).hasContent("two");
    }

    @Test
    void unexpectedExitCodeFailsWithTheOutput() {
        assertThatThrownBy(failing::succeed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("one\ntwo\n");
    }

    @Test
    void killsAProgramThatExceedsItsLimit(@TempDir Path directory) {
        Running cat = Subprocess.of("cat").within(Duration.ZERO).capture(directory, "cat");
        assertThatThrownBy(cat::outcome).hasMessageContaining("[cat] exits within 0 s");
        assertThat(cat.process().isAlive()).isFalse();
    }
}
