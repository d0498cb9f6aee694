package io.raftd.storage.snapshot;

import io.raftd.names.SnapshotStep;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateTooLarge;
import io.raftd.raft.model.Snapshot;
import io.raftd.storage.file.FileInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the file of an incoming snapshot while it grows, so that little is left to do when its
 * last byte has arrived. The same pass can keep the state, which spares the node a load.
 */
final class ArrivalCheck {
    private static final int BLOCK_BYTES = HashedInput.BUFFER_BYTES;

    private final Snapshot snapshot;
    private final UUID cluster;
    private final boolean keeps;
    private final FileInput.Source file;
    private final SnapshotMeter meter;
    private final BackgroundParse<Parsed> parse;

    /** The checksum of the bytes that the parser has got. */
    private final CRC32C parsed = new CRC32C();

    private long position;
    private @Nullable Supplier<StateMachine> state;
    private @Nullable SnapshotChecksums checksums;

    /** The checksums are null unless the bytes are those of the snapshot. */
    private record Parsed(
            @Nullable SnapshotChecksums checksums, Optional<Supplier<StateMachine>> state) {}

    /** See {@link StateMachine#check} for {@code reader} and {@code keeps}. */
    ArrivalCheck(
            Snapshot snapshot,
            UUID cluster,
            StateMachine reader,
            boolean keeps,
            FileInput.Source file,
            SnapshotMeter meter) {
        this.snapshot = snapshot;
        this.cluster = cluster;
        this.keeps = keeps;
        this.file = file;
        this.meter = meter;
        parse = new BackgroundParse<>(bytes -> {
            SnapshotReader in = new SnapshotReader(bytes);
            Optional<Supplier<StateMachine>> kept = in.parse(from -> reader.check(from, keeps));
            return new Parsed(matches(in) ? in.checksums() : null, kept);
        });
    }

    /** Returns whether this check can go on with a file of {@code storedBytes}. */
    boolean continues(Snapshot incoming, long storedBytes) {
        return incoming.equals(snapshot) && position <= storedBytes && !parse.hasLapsed();
    }

    boolean keeps() {
        return keeps;
    }

    /** Reads the new bytes of the file. Those of an earlier process may take a while. */
    void follow(long storedBytes) throws IOException {
        boolean resumes = storedBytes - position > SnapshotDirectory.STEP;
        if (resumes) {
            meter.begin(SnapshotStep.VERIFYING, storedBytes - position);
        }
        try {
            while (position < storedBytes) {
                byte[] block = new byte[(int) Math.min(BLOCK_BYTES, storedBytes - position)];
                if (file.read(position, ByteBuffer.wrap(block)) < block.length) {
                    throw new IOException("the file was truncated during the transfer");
                }
                parsed.update(block);
                parse.offer(block);
                position += block.length;
                if (position == snapshot.bytes()) {
                    parse.offer(new byte[0]);
                }
                if (resumes) {
                    meter.count(block.length);
                }
            }
        } finally {
            meter.end();
        }
    }

    /**
     * Ends the check. Returns false if the file is not the snapshot, and throws if it is, but the
     * reader rejects its state.
     */
    boolean isLoadable() throws IOException {
        if (position < snapshot.bytes()) {
            return false;
        }
        meter.begin(SnapshotStep.VERIFYING, snapshot.bytes());
        try {
            boolean unchanged = isUnchanged();
            Parsed result = parse.result();
            if (!unchanged || result.checksums == null) {
                return false;
            }
            state = result.state.orElse(null);
            checksums = result.checksums;
            return true;
        } catch (DamagedSnapshotException | StateTooLarge e) {
            if (isUnchanged() && isWhole()) {
                throw e;
            }
            return false;
        } finally {
            meter.end();
        }
    }

    /** Call this once the file {@link #isLoadable}. */
    SnapshotChecksums checksums() {
        return Objects.requireNonNull(checksums);
    }

    /** Returns whether the file still has the bytes that were parsed, perhaps minutes ago. */
    private boolean isUnchanged() throws IOException {
        CRC32C stored = new CRC32C();
        InputStream in = input();
        byte[] block = new byte[BLOCK_BYTES];
        for (int length = in.read(block); length >= 0; length = in.read(block)) {
            stored.update(block, 0, length);
        }
        return stored.getValue() == parsed.getValue();
    }

    private boolean isWhole() throws IOException {
        try {
            return matches(new SnapshotReader(input()));
        } catch (DamagedSnapshotException e) {
            return false;
        }
    }

    /** Returns whether a file is the snapshot, and belongs to this cluster. */
    private boolean matches(SnapshotReader in) throws IOException {
        return in.header().cluster().equals(cluster) && in.end().equals(snapshot);
    }

    private InputStream input() {
        return new FileInput((at, into) -> {
            int read = file.read(at, into);
            meter.count(read);
            return read;
        });
    }

    /** Finishes the state that was kept, or returns null if it must be loaded from the file. */
    @Nullable
    StateMachine load(Snapshot installed) {
        if (state == null || !installed.equals(snapshot)) {
            return null;
        }
        StateMachine loaded = state.get();
        loaded.loadedAt(snapshot.point().configuration().featureLevel());
        return loaded;
    }

    void cancel() {
        parse.cancel();
    }
}
