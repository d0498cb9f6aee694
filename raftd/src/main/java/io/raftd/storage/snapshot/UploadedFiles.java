package io.raftd.storage.snapshot;

import io.raftd.node.port.SnapshotStore;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateTooLarge;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.storage.file.FileInput;
import io.raftd.storage.file.SpaceReservations;
import io.raftd.text.Phrases;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The checks of a snapshot that an operator uploads. It is stored among the {@link PartFiles}, like
 * one from the leader, but may be any file. One thread at a time may use this class.
 */
final class UploadedFiles {
    private final DataFiles files;
    private final SpaceReservations reservations;
    private final PartFiles parts;
    private final Function<String, FileInput.Source> sources;

    UploadedFiles(
            DataFiles files,
            SpaceReservations reservations,
            PartFiles parts,
            Function<String, FileInput.Source> sources) {
        this.files = files;
        this.reservations = reservations;
        this.parts = parts;
        this.sources = sources;
    }

    /** See {@link SnapshotStore#stageUpload}. */
    long stage(Snapshot snapshot, long offset, byte[] bytes, StateMachine reader)
            throws IOException {
        // Unlike the leader's snapshot, a file is never the node's only way to catch up.
        if (offset == 0
                && !reservations.leavesReserve(
                        files, DirectoryLayout.SNAPSHOTS, snapshot.bytes())) {
            throw new IOException("storing " + Phrases.size(snapshot.bytes())
                    + " would use up the disk's reserved space");
        }
        if (offset + bytes.length == snapshot.bytes()) {
            String part = PartFiles.part(snapshot);
            InputStream stored = offset == 0 ? InputStream.nullInputStream() : input(part);
            try {
                Optional<String> why = new SnapshotReader(
                                new SequenceInputStream(stored, new ByteArrayInputStream(bytes)))
                        .parsePart(state -> Optional.ofNullable(reader.whyUnfitForReplica(state)));
                if (why.isPresent()) {
                    throw new IOException(why.get());
                }
            } catch (IOException e) {
                parts.discard(part, e);
                throw e;
            }
        }
        return parts.stage(snapshot, offset, bytes);
    }

    /** See {@link SnapshotStore#keepStaged}. */
    boolean keep(Snapshot snapshot, UUID cluster, StateMachine reader, SnapshotMeter meter)
            throws IOException {
        String part = PartFiles.part(snapshot);
        var check = new ArrivalCheck(snapshot, cluster, reader, false, sources.apply(part), meter);
        try {
            check.follow(Math.min(files.size(part), snapshot.bytes()));
            if (!check.isLoadable()) {
                files.delete(part);
                return false;
            }
        } catch (StateTooLarge e) {
            // The next start would take a whole file for one that has passed.
            files.delete(part);
            throw e;
        } finally {
            check.cancel();
        }
        parts.fsyncPart(part);
        files.fsyncDirectory(DirectoryLayout.SNAPSHOTS);
        return true;
    }

    /** See {@link SnapshotStore#discardForeign}. */
    boolean discardForeign(UUID own) throws IOException {
        boolean found = false;
        for (String part : parts.parts()) {
            if (!isFrom(own, part)) {
                files.delete(part);
                found = true;
            }
        }
        return found;
    }

    private boolean isFrom(UUID own, String part) throws IOException {
        try {
            return new SnapshotReader(input(part)).header().cluster().equals(own);
        } catch (DamagedSnapshotException noHeader) {
            return false;
        }
    }

    private InputStream input(String part) {
        return new FileInput(sources.apply(part));
    }
}
