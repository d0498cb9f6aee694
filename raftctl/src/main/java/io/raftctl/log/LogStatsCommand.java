package io.raftctl.log;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.StoppedNode;
import io.raftctl.storage.files.StoppedNode.Contents;
import io.raftctl.storage.files.StoppedNode.SegmentFile;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log stats}: shows the index range, size and segment files of a node's log. */
final class LogStatsCommand extends Verb {
    /**
     * The output. The commit index and the applied index are null for a stopped node. So is the
     * disk, also until a node has measured it.
     */
    private record Extent(
            @Nullable String node,
            long firstIndex,
            long lastIndex,
            @Nullable Long commitIndex,
            @Nullable Long appliedIndex,
            long logBytes,
            List<SegmentFile> segments,
            @Nullable DiskShares disk)
            implements Document {
        private static final List<Column<SegmentFile>> COLUMNS = List.of(
                Column.of("FILE", SegmentFile::file),
                Column.of("FIRST", SegmentFile::firstIndex),
                Column.of("LAST", SegmentFile::lastIndex),
                Column.of("SIZE", segment -> Text.size(segment.bytes())));

        @Override
        public void text(TextPage page) {
            page.heading((node == null ? "" : node + ": ") + range(firstIndex, lastIndex)
                    + (commitIndex == null ? "" : ", committed " + commitIndex)
                    + (appliedIndex == null ? "" : ", applied " + appliedIndex)
                    + ", " + Phrases.size(logBytes));
            page.heading("");
            page.table(COLUMNS, segments);
            if (disk != null) {
                disk.text(page);
            }
        }

        @Override
        public void json(Json json) {
            json.put("node", node)
                    .put("firstIndex", firstIndex)
                    .put("lastIndex", lastIndex)
                    .put("commitIndex", commitIndex)
                    .put("appliedIndex", appliedIndex)
                    .put("logBytes", logBytes)
                    .array(
                            "segments",
                            segments,
                            (entry, segment) -> entry.put("file", segment.file())
                                    .put("firstIndex", segment.firstIndex())
                                    .put("lastIndex", segment.lastIndex())
                                    .put("sizeBytes", segment.bytes()));
            if (disk == null) {
                json.nothing("disk");
            } else {
                json.object("disk", () -> disk.json(json));
            }
        }
    }

    private final LogSourceOptions source = new LogSourceOptions(syntax);

    LogStatsCommand() {
        super(Effect.READS_CLUSTER, """
                Show a log's index range and files
                $ raftctl log stats
                $ raftctl log stats --node n2 -o json
                $ raftctl log stats --data-dir /var/lib/raftd
                """);
    }

    @Override
    protected void run() {
        Path directory = source.directory();
        if (directory == null) {
            print(running());
            return;
        }
        Contents contents = StoppedNode.check(directory, globals().progress());
        print(stopped(contents));
        DefectReport.check(globals(), contents);
    }

    private Extent running() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            RunningLog log = source.open(probe);
            LogStatsResult stats = log.stats();
            return new Extent(
                    log.node(),
                    stats.getFirstIndex(),
                    stats.getLastIndex(),
                    stats.getCommitIndex(),
                    stats.getAppliedIndex(),
                    stats.getLogBytes(),
                    stats.getSegmentsList().stream()
                            .map(s -> new SegmentFile(
                                    s.getFile(), s.getFirstIndex(), s.getLastIndex(), s.getBytes()))
                            .toList(),
                    stats.hasDiskUsage() ? new DiskShares(stats.getDiskUsage()) : null);
        }
    }

    private static Extent stopped(Contents contents) {
        return new Extent(
                contents.node(),
                contents.firstIndex(),
                contents.lastIndex(),
                null,
                null,
                contents.segments().stream().mapToLong(SegmentFile::bytes).sum(),
                contents.segments(),
                null);
    }

    /** Describes the index range of a log, which may be empty. */
    static String range(long first, long last) {
        return last == 0 || last < first ? "no entries" : "index " + first + " to " + last;
    }
}
