package io.raftd.node;

import io.raftd.raft.model.Snapshot;

import java.util.ArrayList;
import java.util.List;

/**
 * Protects snapshots from deletion while clients download them.
 *
 * <p>Each read pins the snapshot for a while. A pinned snapshot is kept even if a newer snapshot
 * exists. Without pins, a slow client could never finish a download from a busy node. At most
 * {@value #MAX} snapshots are pinned, because each can be as large as the whole state. A snapshot
 * that gets no pin may be deleted during its download.
 */
final class SnapshotPins {
    /**
     * How long a pin lasts after the last read, in ns. This equals the clients' default timeout.
     */
    static final long DURATION = 30_000_000_000L;

    static final int MAX = 2;

    private final List<Pin> pins = new ArrayList<>();

    /** A pin that expires at {@code end}, in ns. */
    private record Pin(Snapshot snapshot, long end) {}

    /** Pins the snapshot or renews its pin. Does nothing if too many other snapshots are pinned. */
    void pin(Snapshot snapshot, long now) {
        expire(now);
        pins.removeIf(pin -> pin.snapshot.equals(snapshot));
        if (pins.size() < MAX) {
            pins.add(new Pin(snapshot, now + DURATION));
        }
    }

    /** Returns the pinned snapshots in a new, mutable list. */
    List<Snapshot> pinned(long now) {
        expire(now);
        List<Snapshot> pinned = new ArrayList<>();
        for (Pin pin : pins) {
            pinned.add(pin.snapshot);
        }
        return pinned;
    }

    void clear() {
        pins.clear();
    }

    private void expire(long now) {
        pins.removeIf(pin -> now - pin.end >= 0);
    }
}
