package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the transcripts in {@code src/test/resources/transcripts} against the consensus core. A
 * transcript holds commands and their expected output. Run with {@code -Dupdate} to regenerate the
 * expected output, and review the diff before committing.
 */
class TranscriptTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/transcripts");

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void outputMatchesTranscript(Path transcript) throws IOException {
        List<String> lines = Files.readAllLines(transcript);
        List<String> replayed = Transcript.replay(lines);
        if (TestRun.updates()) {
            Files.write(transcript, replayed);
        } else {
            assertThat(replayed).isEqualTo(lines);
        }
    }
}
