package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.StoredBytes;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.Tone;
import io.raftd.protocol.wire.KeyValue;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A row of {@code snapshot diff}. A side on which the key does not exist is null. */
record Difference(@Nullable KeyValue before, @Nullable KeyValue after) {
    enum Type {
        ADDED(Tone.GOOD),
        CHANGED(Tone.WARNING),
        DELETED(Tone.BAD);

        private final Tone tone;

        Type(Tone tone) {
            this.tone = tone;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final Listing.Shape<Difference> SHAPE = new Listing.Shape<>(
            "differences",
            List.of(
                    Column.<Difference>of("TYPE", row -> row.type().word())
                            .toned(row -> row.type().tone),
                    Column.of("KEY", row -> Text.printable(row.key())),
                    Column.wide("EXPIRING", row -> row.isExpiring() ? "yes" : "no"),
                    Column.narrow("BEFORE", row -> start(row.before)),
                    Column.narrow("AFTER", row -> start(row.after)),
                    Column.wide("BEFORE", row -> whole(row.before)),
                    Column.wide("AFTER", row -> whole(row.after))),
            Difference::json);

    Type type() {
        return before == null ? Type.ADDED : after == null ? Type.DELETED : Type.CHANGED;
    }

    /** Returns whether the key has a lease on either side. */
    boolean isExpiring() {
        return before != null && before.getLease() != 0 || after != null && after.getLease() != 0;
    }

    long bytes() {
        return (before == null ? 0L : before.getSerializedSize())
                + (after == null ? 0L : after.getSerializedSize());
    }

    private byte[] key() {
        return Objects.requireNonNull(before == null ? after : before).getKey().toByteArray();
    }

    private static @Nullable String start(@Nullable KeyValue side) {
        return side == null ? null : value(side).start();
    }

    private static @Nullable Object whole(@Nullable KeyValue side) {
        return side == null ? null : value(side).cell();
    }

    private static StoredBytes value(KeyValue side) {
        return new StoredBytes(side.getValue().asReadOnlyByteBuffer());
    }

    private static void json(Json json, Difference row) {
        json.put("type", row.type().word()).bytes("key", row.key());
        side(json, "before", row.before);
        side(json, "after", row.after);
    }

    private static void side(Json json, String name, @Nullable KeyValue side) {
        if (side == null) {
            json.nothing(name);
        } else {
            json.object(
                    name,
                    () -> json.bytes("value", value(side))
                            .put("createRevision", side.getCreateRevision())
                            .put("modRevision", side.getModRevision())
                            .put("version", side.getVersion())
                            .put("expiring", side.getLease() != 0));
        }
    }
}
