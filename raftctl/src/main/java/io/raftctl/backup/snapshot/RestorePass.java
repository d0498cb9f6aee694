package io.raftctl.backup.snapshot;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Json;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.RestoreRule.Kind;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyMerge;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.past.OldKey;
import io.raftctl.storage.past.RestoreSource;
import io.raftctl.storage.past.SizeChange;
import io.raftd.files.ByteMeters;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a backup and the cluster's keys. It asks the {@link RestoreRule} about each key,
 * hands out the changes, and counts them.
 */
final class RestorePass {
    /**
     * A put of {@code old}, or a deletion if that is null.
     *
     * @param now the cluster's key, or null
     * @param position how many keys of the backup have been read, which tells this one from others
     */
    record Change(@Nullable OldKey old, @Nullable KeyValue now, long position) {
        ByteString key() {
            return old == null ? requireNonNull(now).getKey() : old.key();
        }

        /** Returns the value that the key gets, or that it loses if it is deleted. */
        ByteString value() {
            return old == null ? requireNonNull(now).getValue() : old.value();
        }
    }

    private final Globals globals;
    private final RestoreSource source;
    private final KeyTally leftAlone = new KeyTally(RestoreSource.NAMED_KEYS);
    private final SizeChange size = new SizeChange();

    /** How many of the keys that are left alone the backup could have supplied. */
    private long withheld;

    private long found;
    private long created;
    private long replaced;
    private long deleted;

    RestorePass(Globals globals, RestoreSource source) {
        this.globals = globals;
        this.source = source;
    }

    /** Compares the backup with a range of the cluster's keys. */
    RestorePass run(Store store, KeyRange range, Txn.Range.Detail detail, Consumer<Change> to) {
        LongConsumer meter =
                globals.progress().begin("Reading the cluster's keys", ByteMeters.UNKNOWN);
        KeyCursor<KeyValue> present = KeyCursor.over(range, span -> {
            TxnResult.OpResult page = store.read(
                            Txn.Range.newBuilder().setKeys(span).setDetail(detail))
                    .getResults(0);
            meter.accept(page.getSerializedSize());
            return page;
        });
        return run(present, detail == Txn.Range.Detail.FULL, to);
    }

    /** Hands out every key of the backup, as if the cluster had none. */
    RestorePass runAlone(Consumer<Change> to) {
        return run(new KeyCursor<>(_ -> new KeyCursor.Page<>(List.of(), false)), false, to);
    }

    private RestorePass run(KeyCursor<KeyValue> present, boolean values, Consumer<Change> to) {
        source.readKeys(saved -> {
            long position = 0;
            for (KeyMerge.Match match : KeyMerge.of(saved, present)) {
                position += match.left() == null ? 0 : 1;
                found += match.right() == null ? 0 : 1;
                OldKey old = match.left() == null ? null : source.old(match.left());
                if (old == null || !isEqual(match, values)) {
                    decide(new Change(old, match.right(), position), to);
                }
            }
        });
        return this;
    }

    /** Without the values, only an expiring key that nobody has written since is known as equal. */
    private static boolean isEqual(KeyMerge.Match match, boolean values) {
        KeyValue old = match.left();
        KeyValue now = match.right();
        if (old == null || now == null || (old.getLease() == 0) != (now.getLease() == 0)) {
            return false;
        }
        return values
                ? match.hasSameValue()
                : old.getLease() != 0
                        && old.getLease() == now.getLease()
                        && old.getModRevision() == now.getModRevision();
    }

    private void decide(Change change, Consumer<Change> to) {
        OldKey old = change.old;
        Kind kind = old == null ? Kind.ABSENT : old.expires() ? Kind.EXPIRING : Kind.PERMANENT;
        switch (RestoreRule.ofRestore(kind, Kind.of(change.now))) {
            case PUT_BACK, DELETE -> {
                tally(change, 1);
                size.remove(change.now);
                if (old != null) {
                    size.add(old);
                }
                to.accept(change);
            }
            case LEAVE_ALONE -> leaveAlone(change);
            case NOTHING -> {}
        }
    }

    private void tally(Change change, int count) {
        if (change.old == null) {
            deleted += count;
        } else if (change.now == null) {
            created += count;
        } else {
            replaced += count;
        }
    }

    private void leaveAlone(Change change) {
        leftAlone.add(change.key());
        withheld += change.old == null ? 0 : 1;
    }

    /** Takes a change back, because a client wrote the key after this pass had read it. */
    void overtaken(Change change) {
        tally(change, -1);
        leaveAlone(change);
    }

    /** Returns the number of keys that have the backup's value afterwards. */
    long restored() {
        return source.keys() - withheld;
    }

    long keysBefore() {
        return found;
    }

    long keysAfter() {
        return found + created - deleted;
    }

    long changes() {
        return created + replaced + deleted;
    }

    /** Returns how many of the cluster's keys lose their values. */
    long lost() {
        return replaced + deleted;
    }

    /** Returns by how many bytes the state grows. */
    long growth() {
        return size.bytes();
    }

    String summary() {
        return created + " created, " + replaced + " replaced, " + deleted + " deleted";
    }

    void countsJson(Json json) {
        json.put("created", created).put("replaced", replaced).put("deleted", deleted);
    }

    /** Returns a line for each reason to leave keys out. */
    List<String> leftOut() {
        List<String> lines = new ArrayList<>();
        if (source.skipped().count() > 0) {
            lines.add("Not restored (locks or expired keys): " + source.skipped());
        }
        if (leftAlone.count() > 0) {
            lines.add("Left unchanged (expiring keys that a client may still be using): "
                    + leftAlone);
        }
        return lines;
    }

    void leftOutJson(Json json) {
        json.put("skippedKeys", source.skipped().count())
                .array("skipped", source.skipped().first(), RestorePass::key)
                .put("keptKeys", leftAlone.count())
                .array("kept", leftAlone.first(), RestorePass::key);
    }

    private static void key(Json json, ByteString key) {
        json.bytes("key", key.toByteArray());
    }
}
