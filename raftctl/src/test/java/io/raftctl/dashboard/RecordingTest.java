package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.keys.lock.LockOwner;
import io.raftctl.keys.lock.LockQueue;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.EntryValues;
import io.raftctl.log.RecentEntries;
import io.raftctl.log.RecentEntries.Line;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writing and reading dashboard recordings, including truncated files and a full disk. */
class RecordingTest {
    private static final Duration REFRESH = Duration.ofMillis(250);

    private static final List<Poll> POLLS = List.of(
            poll(1, Map.of(), null),
            poll(2, Map.of("n1", tail(1, 3, 0), "n2", tail(1, 2, 0)), null),
            poll(3, Map.of("n1", tail(1, 5, 0)), "no quorum"),
            poll(4, Map.of("n1", tail(3, 6, 0), "n2", tail(2, 3, 0)), null),
            poll(5, Map.of("n1", tail(4, 5, 7), "n2", tail(4, 3, 0)), null));

    @TempDir
    private Path directory;

    private static Poll poll(
            long number, Map<String, RecentEntries> logs, @Nullable String readError) {
        Status status = Status.newBuilder()
                .setNode("n1")
                .setDisk(ByteString.copyFromUtf8("0123456789abcdef"))
                .setTerm(number)
                .build();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("leader", "n1");
        fields.put("electionMs", number);
        fields.put("granted", true);
        fields.put("votes", List.of("n1", "n2"));
        fields.put("reason", null);
        return Poll.of(
                null,
                1_700_000_000_000L + 40 * number,
                List.of(
                        ProbeResult.answered("127.0.0.1:1", status, new ClockOffset(-number, 1)),
                        ProbeResult.of("127.0.0.1:2", Advice.of("connection \"refused\""))),
                List.of(new NodeEvent(number, "n1", number, "leader_elected", 3, fields)),
                logs,
                readError == null ? 100 + number : null,
                new TrialRead(readError, false));
    }

    @Test
    void snapshotsAreRecorded() {
        Map<String, SnapshotInfo> snapshots = Map.of(
                "n1/a", SnapshotInfo.newBuilder().setIndex(7).setBytes(900).build());
        String line = new RecordingCodec().write(POLLS.getFirst().withSnapshots(snapshots));
        assertThat(new RecordingCodec().read(line).snapshots()).isEqualTo(snapshots);
    }

    @Test
    void locksAreRecordedOnlyWhenTheyChange() {
        LockQueue.Place holder =
                new LockQueue.Place(new LockOwner("ops", "web1", 41L, "deploy", 1234L), 7, "3a");
        LockQueue.Place foreign =
                new LockQueue.Place(new LockOwner(null, null, null, null, null), 8, "3b");
        LockSurvey held =
                new LockSurvey(List.of(new LockQueue("a/b", holder, List.of(foreign))), true, null);
        RecordingCodec writer = new RecordingCodec();
        RecordingCodec reader = new RecordingCodec();
        Poll empty = Poll.of(null, 5, List.of(), List.of(), Map.of(), null, TrialRead.NO_PROBLEM);
        List<LockSurvey> surveys =
                List.of(held, held, LockSurvey.failed("denied"), LockSurvey.NONE);
        List<String> lines =
                surveys.stream().map(empty::with).map(writer::write).toList();
        assertThat(lines.get(1)).doesNotContain("locks");
        assertThat(lines).map(line -> reader.read(line).locks()).isEqualTo(surveys);
    }

    /**
     * Returns the last entries of a log. Different values of {@code salt} give different checksums.
     */
    private static RecentEntries tail(long from, long to, int salt) {
        return new RecentEntries(
                to - 1,
                LongStream.rangeClosed(from, to)
                        .mapToObj(i -> new Line(
                                i,
                                2,
                                "command",
                                40,
                                5,
                                "put kéy",
                                (int) (-i * 77 - salt),
                                i % 2 == 0 ? "alice" : null,
                                null))
                        .toList(),
                List.of());
    }

    private Path recorded() {
        Path file = directory.resolve("recording");
        try (RecordingWriter recorder = RecordingWriter.create(file, REFRESH)) {
            POLLS.forEach(recorder::add);
            assertThat(recorder.error()).isNull();
        }
        return file;
    }

    private static List<Poll> all(RecordingReader recording) {
        List<Poll> all = new ArrayList<>();
        for (Poll next = recording.next(); next != null; next = recording.next()) {
            all.add(next);
        }
        return all;
    }

    @Test
    void readsBackWhatWasWritten() throws IOException {
        Path file = recorded();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (RecordingReader recording = RecordingReader.open(file)) {
            assertThat(recording.refreshMs()).isEqualTo(250);
            assertThat(all(recording)).isEqualTo(POLLS);
            assertThat(recording.truncation()).isNull();
            assertThat(recording.error()).isNull();
        }
    }

    @Test
    void writesOnlyNewLogEntries() throws IOException {
        List<String> lines = Files.readAllLines(recorded());
        assertThat(lines).hasSize(6);
        assertThat(lines.get(3)).contains("\"index\":4", "\"index\":5");
        assertThat(lines.get(3)).doesNotContain("\"index\":3");
    }

    @Test
    @Tag("slow")
    void readsAllCompleteLinesOfTruncatedFile() throws IOException {
        byte[] whole = Files.readAllBytes(recorded());
        int header = lineEnds(whole, whole.length).get(0);
        Path cut = directory.resolve("cut");
        for (int length = 0; length <= whole.length; length++) {
            byte[] bytes = Arrays.copyOf(whole, length);
            Files.write(cut, bytes);
            if (length < header - 1) {
                assertThatThrownBy(() -> RecordingReader.open(cut))
                        .isInstanceOfSatisfying(
                                Failure.class,
                                e -> assertThat(e.code()).isEqualTo(ErrorCode.USAGE));
                continue;
            }
            List<Integer> ends = lineEnds(whole, Math.min(whole.length, length + 1));
            try (RecordingReader recording = RecordingReader.open(cut)) {
                assertThat(all(recording)).isEqualTo(POLLS.subList(0, ends.size() - 1));
                assertThat(recording.error()).isNull();
                boolean between = ends.getLast() >= length;
                assertThat(recording.truncation() == null).as("%d", length).isEqualTo(between);
            }
        }
    }

    /** Returns the offset after each newline. */
    private static List<Integer> lineEnds(byte[] bytes, int length) {
        List<Integer> ends = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            if (bytes[i] == '\n') {
                ends.add(i + 1);
            }
        }
        return ends;
    }

    @Test
    void reportsInvalidLineAsCorruption() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(recorded()));
        for (String bad : List.of("{}", "no", lines.get(2).replace("\"logs\":[", "\"logs\":[3,"))) {
            lines.set(2, bad);
            Path file = Files.write(directory.resolve("bad"), lines);
            try (RecordingReader recording = RecordingReader.open(file)) {
                assertThat(all(recording)).isEqualTo(POLLS.subList(0, 1));
                Failure error = recording.error();
                assertThat(error).isNotNull();
                assertThat(error).hasMessageStartingWith(file + ":3: the line is damaged: ");
                assertThat(error.code()).isEqualTo(ErrorCode.CORRUPT);
            }
        }
        lines = new ArrayList<>(Files.readAllLines(directory.resolve("recording")));
        lines.remove(2);
        Path file = Files.write(directory.resolve("bad"), lines);
        try (RecordingReader recording = RecordingReader.open(file)) {
            assertThat(all(recording)).hasSize(1);
            assertThat(recording.error()).hasMessageContaining("entries that are missing");
        }
    }

    @Test
    void rejectsForeignNewerAndExistingFiles() throws IOException {
        for (String text : List.of("hello\n", "{}\n", "{\"recording\":\"of birds\"}\n")) {
            Path file = Files.writeString(directory.resolve("other"), text);
            assertThatThrownBy(() -> RecordingReader.open(file))
                    .isInstanceOf(Failure.class)
                    .hasMessageEndingWith("other is not a dashboard recording");
        }
        String header = Files.readAllLines(recorded()).get(0);
        Path newer = Files.writeString(
                directory.resolve("newer"), header.replace("\"format\":1", "\"format\":2") + "\n");
        assertThatThrownBy(() -> RecordingReader.open(newer))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("uses the unsupported recording format 2");
        assertThatThrownBy(() -> RecordingWriter.create(newer, REFRESH))
                .isInstanceOf(Failure.class)
                .hasMessageEndingWith("newer exists");
    }

    /** A file whose writes fail after a given number of bytes. */
    private static final class FullDisk extends RandomAccessFile {
        private long space;

        FullDisk(File file, long space) throws IOException {
            super(file, "rw");
            this.space = space;
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            int taken = (int) Math.min(space, bytes.length);
            super.write(bytes, 0, taken);
            space -= taken;
            if (taken < bytes.length) {
                throw new IOException("No space left on device");
            }
        }
    }

    @Test
    void fullDiskStopsRecordingAfterLastCompleteLine() throws IOException {
        long whole = Files.size(recorded());
        Path file = directory.resolve("full");
        try (RecordingWriter recorder =
                new RecordingWriter(new FullDisk(file.toFile(), whole - 100))) {
            recorder.writeHeader(REFRESH);
            POLLS.forEach(recorder::add);
            assertThat(recorder.error()).isEqualTo("No space left on device");
            recorder.add(POLLS.get(0));
        }
        try (RecordingReader recording = RecordingReader.open(file)) {
            assertThat(all(recording)).isEqualTo(POLLS.subList(0, 4));
            assertThat(recording.truncation()).isNull();
        }
    }

    @Test
    void keepsChosenClusterAndReadsLinesWithoutOne() {
        UUID first = new UUID(1, 1);
        UUID chosen = new UUID(2, 2);
        List<ProbeResult> nodes = List.of(memberOf(first, "n1"), memberOf(chosen, "n2"));
        String line = new RecordingCodec()
                .write(Poll.of(chosen, 5, nodes, List.of(), Map.of(), null, TrialRead.NO_PROBLEM));
        assertThat(new RecordingCodec().read(line).cluster().clusterId()).isEqualTo(chosen);
        String released = line.replace("\"clusterId\":\"" + chosen + "\",", "");
        assertThat(new RecordingCodec().read(released).cluster().clusterId()).isEqualTo(first);
    }

    private static ProbeResult memberOf(UUID cluster, String node) {
        Status status = Status.newBuilder()
                .setNode(node)
                .setCluster(Uuids.bytes(cluster))
                .build();
        return ProbeResult.answered(node + ":1", status, new ClockOffset(0, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsRecordingThatAnEditorSavedAgain(String charset) throws IOException {
        String text = Files.readString(recorded());
        for (String saved : List.of(
                text.strip(),
                "\ufeff" + text,
                "\n" + text + " \n\n",
                text.replace("\n", " \r\n\r\n\t"))) {
            Path file =
                    Files.writeString(directory.resolve("saved"), saved, Charset.forName(charset));
            try (RecordingReader recording = RecordingReader.open(file)) {
                assertThat(all(recording)).isEqualTo(POLLS);
                assertThat(recording.truncation()).isNull();
                assertThat(recording.error()).isNull();
            }
        }
    }

    @Test
    void namesLineInOldCodePage() throws IOException {
        Path file = Files.writeString(
                directory.resolve("saved"),
                Files.readString(recorded()),
                StandardCharsets.ISO_8859_1);
        try (RecordingReader recording = RecordingReader.open(file)) {
            assertThat(all(recording)).hasSize(1);
            assertThat(recording.error()).hasMessage(file + ":3: the line is not valid UTF-8 text");
        }
    }

    @Test
    void keepsWhyTheLogWasDenied() {
        Poll denied = POLLS.get(0).withLogDenial("needs admin");
        assertThat(new RecordingCodec().read(new RecordingCodec().write(denied)))
                .isEqualTo(denied);
    }

    @Test
    void marksOfTermsAreRecordedOnlyWhenTheyChange() {
        RecentEntries bare = tail(50, 51, 0);
        RecentEntries marked = new RecentEntries(50, bare.lines(), tail(1, 2, 0).lines());
        List<RecentEntries> tails = List.of(marked, marked, bare);
        List<String> lines = tails.stream()
                .map(tail -> Poll.of(
                        null,
                        5,
                        List.of(),
                        List.of(),
                        Map.of("n1", tail),
                        null,
                        TrialRead.NO_PROBLEM))
                .map(new RecordingCodec()::write)
                .toList();
        assertThat(lines.get(1)).doesNotContain("marks");
        assertThat(lines.stream()
                        .map(new RecordingCodec()::read)
                        .map(poll -> poll.logs().get("n1")))
                .containsExactlyElementsOf(tails);
    }

    @Test
    void hasTheCallersOfEntriesButNoValues() {
        EntryValues values = new EntryValues(
                List.of(new EntryValues.Value("k", false, ByteString.copyFromUtf8("secret"), 6)),
                true);
        Line line = new Line(1, 2, "command", 40, 5, "put k", 7, "alice", values);
        Map<String, RecentEntries> logs =
                Map.of("n1", new RecentEntries(1, List.of(line), List.of(line)));
        String written = new RecordingCodec()
                .write(Poll.of(null, 0, List.of(), List.of(), logs, null, TrialRead.NO_PROBLEM));
        assertThat(written).doesNotContain("secret", "value");
        assertThat(Objects.requireNonNull(
                                new RecordingCodec().read(written).logs().get("n1"))
                        .lines())
                .containsExactly(new Line(1, 2, "command", 40, 5, "put k", 7, "alice", null));
    }
}
