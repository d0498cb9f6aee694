package io.raftctl.storage.files;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.UnsafeByteOperations;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.entries.Operation;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Continues a {@link Replay}, and tells how each entry changes some keys, as the history would. A
 * restore and the writes of feature level 1 leave no history, and a huge change does not fit into
 * it, so there it compares two views.
 */
public final class ReplayedChanges {
    private final Replay replay;
    private final KeyRange keys;
    private final Consumer<KeyChange> to;

    public ReplayedChanges(Replay replay, KeyRange keys, Consumer<KeyChange> to) {
        this.replay = replay;
        this.keys = keys;
        this.to = to;
    }

    /** Returns the index of the last entry applied. */
    public long index() {
        return replay.index();
    }

    public long revision() {
        return replay.revision();
    }

    /** Applies the page of a log that follows {@link #index}. */
    public void applyPage(NodeLog log) {
        replay.nextPage(log).forEach(this::apply);
    }

    private void apply(Entry entry) {
        StoreReader before = replay.reader();
        long next = before.revision() + 1;
        KeyRange compared = entry.type() == EntryType.COMMAND ? compared(entry, before) : null;
        before.retainFrom(next);
        try (KeyView old = before.keys(0)) {
            replay.apply(entry);
            if (compared == null && readHistory(next, entry.index())) {
                return;
            }
            KeyRange range = compared == null ? keys : compared;
            try (KeyView now = replay.reader().keys(0)) {
                compare(old.cursor(range), now.cursor(range), entry.index());
            }
        }
    }

    /** Returns the keys whose changes by this command no history will show, or null for none. */
    private @Nullable KeyRange compared(Entry entry, StoreReader store) {
        Command command;
        try {
            command = CommandCodec.decode(
                            entry.buffer(), entry.payloadOffset(), entry.payloadLength())
                    .command();
        } catch (IllegalArgumentException unreadable) {
            // The replay reports it.
            return null;
        }
        while (command instanceof MvccCommand.Fenced fenced) {
            command = fenced.command();
        }
        if (command instanceof RestoreStep) {
            return command instanceof RestoreStep.Commit ? keys : null;
        }
        List<Operation> operations = store.keepsHistory() ? List.of() : Operation.of(command);
        return operations.isEmpty() || !keys.contains(operations.getFirst().key())
                ? null
                : KeyRange.of(operations.getFirst().key());
    }

    /** Passes on the changes from a revision on. Returns false if the history has dropped some. */
    private boolean readHistory(long revision, long index) {
        StoreReader store = replay.reader();
        if (!store.keepsHistory() || store.revision() < revision) {
            return true;
        }
        if (store.oldestRetained() > revision) {
            return false;
        }
        ChangeCursor cursor = store.changes(revision, 0, keys);
        while (cursor.advance(new WorkBudget(Long.MAX_VALUE))) {
            if (cursor.isIn(keys)) {
                Change change = cursor.change();
                tell(change.key(), change.previous(), change.item(), index);
            }
        }
        return true;
    }

    private void compare(KeyCursor old, KeyCursor now, long index) {
        Item before = next(old);
        Item after = next(now);
        while (before != null || after != null) {
            int order = before == null
                    ? 1
                    : after == null ? -1 : Arrays.compareUnsigned(before.key(), after.key());
            Item was = order <= 0 ? before : null;
            Item is = order >= 0 ? after : null;
            if (was == null || is == null || was.modRevision() != is.modRevision()) {
                tell(requireNonNull(was == null ? is : was).key(), was, is, index);
            }
            before = order <= 0 ? next(old) : before;
            after = order >= 0 ? next(now) : after;
        }
    }

    private static @Nullable Item next(KeyCursor cursor) {
        return cursor.advance() ? cursor.item() : null;
    }

    private void tell(byte[] key, @Nullable Item before, @Nullable Item after, long index) {
        KeyChange.Builder change = KeyChange.newBuilder().setLogIndex(index);
        if (before != null) {
            change.setPrevious(wire(before));
        }
        to.accept(change.setItem(
                        after == null
                                ? KeyValue.newBuilder()
                                        .setKey(UnsafeByteOperations.unsafeWrap(key))
                                        .setModRevision(revision())
                                : wire(after))
                .build());
    }

    private static KeyValue.Builder wire(Item item) {
        return KeyValue.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(item.key()))
                .setValue(UnsafeByteOperations.unsafeWrap(item.value()))
                .setModRevision(item.modRevision())
                .setVersion(item.version())
                .setLease(item.lease());
    }
}
