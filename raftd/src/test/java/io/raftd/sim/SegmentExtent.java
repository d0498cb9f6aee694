package io.raftd.sim;

import io.raftd.raft.model.Entry;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DirectoryInspection;
import io.raftd.storage.file.Defect;
import io.raftd.storage.log.FsyncMark;
import io.raftd.storage.log.LogVisitor;
import io.raftd.storage.log.SegmentHeader;

/**
 * The layout of a stopped node's newest log segment. The simulator uses the layout to choose which
 * bytes to corrupt.
 *
 * @param newest the segment's file name
 * @param fsyncedTo the byte offset of the last {@link FsyncMark}. All bytes before that mark are
 *     known to be fsynced.
 * @param end the byte offset at which the records end
 * @param lastIndex the index of the last entry
 */
record SegmentExtent(String newest, int fsyncedTo, int end, long lastIndex) {
    static SegmentExtent of(CrashableFiles files) {
        Reader reader = new Reader();
        DirectoryInspection.of(files, reader);
        return new SegmentExtent(reader.newest, reader.fsyncedTo, reader.end, reader.lastIndex);
    }

    private static final class Reader implements LogVisitor {
        private String newest = "";
        private int fsyncedTo;
        private int end;
        private long lastIndex;

        @Override
        public void segment(SegmentHeader header, long bytes) {
            newest = header.file();
            lastIndex = header.firstIndex() - 1;
            fsyncedTo = 0;
        }

        @Override
        public void record(Entry entry, long position) {
            lastIndex = entry.index();
        }

        @Override
        public void mark(FsyncMark mark, long position) {
            fsyncedTo = (int) position;
        }

        @Override
        public void end(long position) {
            end = (int) position;
        }

        /** Ignores defects such as torn writes, because only the valid records matter here. */
        @Override
        public void defect(Defect defect) {}
    }
}
