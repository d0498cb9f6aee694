package io.raftctl.storage.past;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.LeaseTimes;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.protocol.wire.KeyValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Gives the keys of a backup in the form in which a cluster gives its own. */
public final class BackupKeys {
    /** A page ends with the key that reaches this size. */
    private static final int PAGE_BYTES = 256 << 10;

    private final Globals globals;
    private final InputFile input;
    private final SnapshotFile file;
    private final long startMs;

    BackupKeys(Globals globals, InputFile input, SnapshotFile file) {
        this.globals = globals;
        this.input = input;
        this.file = file;
        startMs = globals.machine().currentTimeMillis();
    }

    /**
     * Lets {@code reader} take the keys that it needs, and returns its result once the rest of the
     * file is verified too.
     *
     * @param path a file, a directory of backups, or {@code -}
     */
    public static <T> T read(Globals globals, Path path, Function<BackupKeys, T> reader) {
        InputFile input = SnapshotArgument.resolved(globals, path).input(globals);
        try (InputStream in = input.open()) {
            return new BackupKeys(globals, input, SnapshotFile.open(input.name(), in))
                    .offerTo(reader);
        } catch (IOException e) {
            throw input.unreadable(SnapshotFile.KIND, e);
        }
    }

    /**
     * Works like {@link #read}, but verifies the whole file before the reader sees any key. The
     * reader may call {@link #deadlineMs}.
     */
    public static <T> T readVerified(Globals globals, Path path, Function<BackupKeys, T> reader) {
        try (RewindableFile file = SnapshotArgument.resolved(globals, path).open(globals)) {
            try {
                SnapshotFile.read(file.input().name(), file.rewind());
                LeaseTimes leases =
                        new LeaseTimes(RewindableFile.scratch(globals.console().environment()));
                SnapshotFile again = SnapshotFile.open(file.input().name(), file.rewind(), leases);
                return new BackupKeys(globals, file.input(), again).offerTo(reader);
            } catch (IOException e) {
                throw file.input().unreadable(SnapshotFile.KIND, e);
            }
        }
    }

    private <T> T offerTo(Function<BackupKeys, T> reader) {
        T result = reader.apply(this);
        checked(file::end);
        return result;
    }

    public InputFile input() {
        return input;
    }

    public String clusterId() {
        return file.clusterId();
    }

    /** Returns the store's revision at the time of the backup. */
    public long revision() {
        return file.revision();
    }

    /** Returns when a key with a lease expires, in milliseconds since 1970. */
    public long deadlineMs(KeyValue item) {
        return file.deadlineMs(item.getLease(), startMs);
    }

    /** Returns the keys of a range. Only one range can be read. */
    public KeyCursor<KeyValue> keys(KeyRange range) {
        return new KeyCursor<>(last -> checked(() -> page(range)));
    }

    private KeyCursor.Page<KeyValue> page(KeyRange range) throws IOException {
        List<KeyValue> page = new ArrayList<>();
        long bytes = 0;
        while (bytes < PAGE_BYTES) {
            Failure.checkInterrupted();
            Item item = file.next();
            if (item != null && range.contains(item.key())) {
                page.add(wire(item));
                bytes += item.bytes();
            } else if (item == null || Arrays.compareUnsigned(item.key(), range.key()) > 0) {
                return new KeyCursor.Page<>(page, false);
            }
        }
        return new KeyCursor.Page<>(page, true);
    }

    private static KeyValue wire(Item item) {
        return KeyValue.newBuilder()
                .setKey(unsafeWrap(item.key()))
                .setValue(unsafeWrap(item.value()))
                .setCreateRevision(item.createRevision())
                .setModRevision(item.modRevision())
                .setVersion(item.version())
                .setLease(item.lease())
                .build();
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    private <T> T checked(Read<T> read) {
        try {
            return read.run();
        } catch (DamageException e) {
            throw failure(e);
        } catch (IOException e) {
            throw failure(input.unreadable(SnapshotFile.KIND, e));
        }
    }

    private CodedException failure(CodedException e) {
        return globals.output().hasBegun()
                ? Failure.of(e).withMessage("the output is incomplete: " + e.getMessage())
                : e;
    }
}
