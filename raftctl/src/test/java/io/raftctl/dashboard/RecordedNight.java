package io.raftctl.dashboard;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;

import io.raftctl.dashboard.model.Action;
import io.raftctl.house.Sources;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * The index of a dashboard recording, in which a real cluster goes through a night of failures.
 * {@link NightRecorderIT} makes the recording, and {@link NightScreensTest} replays it. A scene is
 * a named point in the recording, such as "leader-lost".
 *
 * @param scenes the number of polls from the start of the recording to each scene
 * @param outputs the output of the commands that the dashboard ran, by scene
 */
record RecordedNight(Map<String, Integer> scenes, Map<String, List<String>> outputs) {
    static final Path DIRECTORY =
            Sources.ROOT.resolve("raftctl/src/test/resources/io/raftctl/dashboard/night");
    static final Path RECORDING = DIRECTORY.resolve("recording.jsonl.gz");
    static final Action TRANSFER = new Action.TransferLeadership("n4");
    static final Action REMOVE = new Action.Remove("n2");

    private static final Path INDEX = DIRECTORY.resolve("index.json");
    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

    static RecordedNight load() throws IOException {
        return GSON.fromJson(Files.readString(INDEX), RecordedNight.class);
    }

    void save(Path recording) throws IOException {
        Files.createDirectories(DIRECTORY);
        Files.writeString(INDEX, GSON.toJson(this) + "\n");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(RECORDING))) {
            Files.copy(recording, out);
        }
    }
}
