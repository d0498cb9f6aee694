package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyMerge;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Prints and counts the differences between two sorted lists of keys. */
final class KeyDiff {
    /** Rows are printed in batches of this size, so that the columns of a table line up. */
    private static final int BATCH_BYTES = 256 << 10;

    private final Listing<Difference> listing;
    private final List<Difference> batch = new ArrayList<>();
    private final Map<Difference.Type, Long> counts = new EnumMap<>(Difference.Type.class);
    private long batchBytes;
    private long unchanged;
    private long expiring;

    KeyDiff(Listing<Difference> listing) {
        this.listing = listing;
    }

    /** Compares all keys. The last rows are held back until {@link #flush}. */
    void compare(KeyCursor<KeyValue> before, KeyCursor<KeyValue> after) {
        for (KeyMerge.Match match : KeyMerge.of(before, after)) {
            if (match.hasSameValue()) {
                unchanged++;
            } else {
                add(new Difference(match.left(), match.right()));
            }
        }
    }

    private void add(Difference row) {
        counts.merge(row.type(), 1L, Long::sum);
        expiring += row.isExpiring() ? 1 : 0;
        batch.add(row);
        batchBytes += row.bytes();
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    void flush() {
        listing.add(batch);
        batch.clear();
        batchBytes = 0;
    }

    /** Returns whether neither list had a key. */
    boolean isEmpty() {
        return counts.isEmpty() && unchanged == 0;
    }

    String summary() {
        StringJoiner text = new StringJoiner(", ");
        for (Difference.Type type : Difference.Type.values()) {
            text.add(counts.getOrDefault(type, 0L) + " " + type.word());
        }
        return text
                + (expiring == 0
                        ? ""
                        : " (" + Phrases.count(expiring, "expiring key") + " among them)")
                + ", " + unchanged + " unchanged";
    }

    void json(Json json) {
        for (Difference.Type type : Difference.Type.values()) {
            json.put(type.word(), counts.getOrDefault(type, 0L));
        }
        json.put("unchanged", unchanged);
    }
}
