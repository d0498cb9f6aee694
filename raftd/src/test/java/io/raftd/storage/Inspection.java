package io.raftd.storage;

import io.raftd.raft.model.Entry;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.Defect;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;

import java.util.ArrayList;
import java.util.List;

/**
 * A test helper that scans a data directory and collects what it finds: log segments, entries,
 * {@link FsyncMark} records and defects.
 */
final class Inspection implements LogVisitor {
    final List<String> seen = new ArrayList<>();
    final List<Long> indexes = new ArrayList<>();
    final List<Defect> defects = new ArrayList<>();
    final DirectoryInspection inspected;

    Inspection(DataFiles files) {
        inspected = DirectoryInspection.of(files, this);
    }

    @Override
    public void segment(SegmentHeader header, long bytes) {
        seen.add("segment " + header.firstIndex());
    }

    @Override
    public void record(Entry entry, long position) {
        indexes.add(entry.index());
    }

    @Override
    public void mark(FsyncMark mark, long position) {
        seen.add("mark " + mark.fsynced());
    }

    @Override
    public void end(long position) {
        seen.add("end");
    }

    @Override
    public void defect(Defect defect) {
        defects.add(defect);
    }
}
