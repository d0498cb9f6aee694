package io.raftd.storage.log;

import io.raftd.raft.model.Entry;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.FailStopFiles;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads committed entries from segment files, beside the thread that writes the log. That is safe,
 * because the bytes up to a committed and durable entry never change.
 */
public final class SegmentReader {
    private static final int MAX_SEGMENTS = 32;

    /** The positions found so far, by segment, least recently used first. They avoid rescans. */
    private final Map<SegmentHeader, Segment> scanned = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Reads the entries {@code from} to {@code to} of a file. Returns as many as fit into
     * {@code maxBytes}, but at least one.
     *
     * @throws io.raftd.node.port.StorageFailure if the file is unreadable, or lacks those entries
     */
    public List<Entry> read(DataFiles files, String file, long from, long to, int maxBytes) {
        FailStopFiles disk = new FailStopFiles(files);
        Segment segment = segment(disk, file);
        SegmentScanner scanner = new SegmentScanner(
                disk, file, segment.header(), segment.slot(from), disk.size(file));
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        while (scanner.index() <= to) {
            Entry entry = scanner.nextRecord();
            if (entry.index() == segment.nextIndex()) {
                segment.add(entry, scanner.position() - entry.length());
            }
            if (entry.index() >= from) {
                bytes += entry.length();
                if (bytes > maxBytes && !entries.isEmpty()) {
                    break;
                }
                entries.add(SegmentScanner.copy(entry));
            }
        }
        if (entries.isEmpty() || entries.getFirst().index() != from) {
            throw Defect.damage(file, 0, "the segment does not contain the expected index " + from)
                    .failure();
        }
        return entries;
    }

    private Segment segment(FailStopFiles disk, String file) {
        byte[] bytes = disk.readAll(file, SegmentHeader.BYTES);
        String defect = SegmentHeader.defect(bytes);
        if (defect != null) {
            throw Defect.damage(file, 0, defect).failure();
        }
        Segment segment =
                scanned.computeIfAbsent(SegmentHeader.decode(bytes), h -> new Segment(h, 0, null));
        if (scanned.size() > MAX_SEGMENTS) {
            scanned.remove(scanned.keySet().iterator().next());
        }
        return segment;
    }
}
