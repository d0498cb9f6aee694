package io.raftd.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the golden transcripts in {@code src/test/resources/transcripts} against the consensus
 * core and compares the output. Run with {@code -Dtranscripts.update=true} to regenerate them, and
 * review the diff before you commit it.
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
        if (Boolean.getBoolean("transcripts.update")) {
            Files.write(transcript, replayed);
        } else {
            assertThat(replayed).isEqualTo(lines);
        }
    }
}
