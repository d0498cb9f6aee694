package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.house.Sources;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A dashboard recording of a real cluster, with an index of its scenes. A scene is a named point in
 * the recording, such as "no-quorum".
 *
 * @param scenes the number of polls from the start of the recording to each scene
 * @param outputs the output of the commands that the dashboard ran, by scene
 */
record RecordedScenes(Map<String, Integer> scenes, Map<String, List<String>> outputs) {
    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

    /** Returns the directory of a recording, which also holds its golden screens. */
    static Path directory(String name) {
        return Sources.ROOT
                .resolve("raftctl/src/test/resources/io/raftctl/dashboard")
                .resolve(name);
    }

    static RecordedScenes load(String name) throws IOException {
        return GSON.fromJson(
                Files.readString(directory(name).resolve("index.json")), RecordedScenes.class);
    }

    static List<Poll> polls(String name) throws IOException {
        Path file = directory(name).resolve("recording.jsonl.gz");
        try (RecordingReader recording =
                RecordingReader.open(new GZIPInputStream(Files.newInputStream(file)), name)) {
            List<Poll> polls =
                    Stream.generate(recording::next).takeWhile(Objects::nonNull).toList();
            assertThat(recording.error()).isNull();
            return polls;
        }
    }

    /** Keeps the log entries only at the scenes, because under load they would take megabytes. */
    void save(String name, Duration refresh, List<Poll> polls) throws IOException {
        Path directory = Files.createDirectories(directory(name));
        Files.writeString(directory.resolve("index.json"), GSON.toJson(this) + "\n");
        RecordingCodec codec = new RecordingCodec();
        try (OutputStream out = new GZIPOutputStream(
                Files.newOutputStream(directory.resolve("recording.jsonl.gz")))) {
            out.write((RecordingWriter.header(refresh) + "\n").getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < polls.size(); i++) {
                Poll poll = scenes.containsValue(i + 1) ? polls.get(i) : withoutLogs(polls.get(i));
                out.write((codec.write(poll) + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static Poll withoutLogs(Poll p) {
        return new Poll(
                p.timeMs(),
                p.probeResults(),
                p.cluster(),
                p.events(),
                p.flaws(),
                Map.of(),
                null,
                p.readUs(),
                p.readError(),
                p.locks(),
                p.activity(),
                p.lateMs(),
                p.snapshots());
    }
}
