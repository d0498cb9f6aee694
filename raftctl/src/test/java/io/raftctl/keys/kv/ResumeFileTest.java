package io.raftctl.keys.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a watch replaces only its own files beside the resume file. */
class ResumeFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"place.next", "place.value"})
    void refusesAFileThatNoWatchHasLeft(String name, @TempDir Path directory) throws IOException {
        Path place = directory.resolve("place");
        Path beside = Files.writeString(directory.resolve(name), "mine");
        assertThatThrownBy(() -> new ResumeFile(place, ""))
                .hasMessageContaining(name + " already exists");
        assertThat(beside).hasContent("mine");

        Files.delete(beside);
        new ResumeFile(place, "").close();
        Files.writeString(beside, "left by a killed watch");
        try (ResumeFile again = new ResumeFile(place, "")) {
            assertThat(again.read()).isNull();
        }
    }
}
