package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.RestoreRule;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.past.OldKey;
import io.raftd.files.TextFile;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/**
 * Validates the input of {@code raftctl kv import}, and holds its keys and values until they are
 * written to the cluster. The input has one JSON object per line. The data is kept in a temporary
 * file, because the input may be a pipe that can be read only once, and may be larger than the
 * heap.
 */
final class ImportFile implements Closeable {
    /** The field with the deadline of an expiring key. */
    static final String EXPIRES_AT = "expiresAt";

    /** The field that the keys of one lease have in common. */
    static final String LEASE = "lease";

    /** The field with which {@code kv get} and {@code kv scan} say whether a key expires. */
    static final String EXPIRING = "expiring";

    /** The field of the line with which a failed export ends. */
    static final String FAILED = "exportFailed";

    private static final Set<String> FIELDS =
            Set.of("key", "keyBase64", "value", "valueBase64", EXPIRES_AT, LEASE, EXPIRING);

    /** The numbers that raftctl prints with a key, and that an import has no use for. */
    private static final Set<String> IGNORED =
            Set.of("schema", "createRevision", "modRevision", "version", "revision");

    private static final String FORMAT =
            "write one object on each line: {\"key\":\"port\",\"value\":\"80\"}";
    private static final String BASE64 = "put Base64 data in the fields keyBase64 and valueBase64";

    private static final int BUFFER_BYTES = 64 << 10;

    private final InputFile input;
    private final Path scratch;

    /** The keys, each as its name, its value, its deadline and its group. */
    private final FileChannel spool;

    /** The number of the last line of each key that may be repeated. */
    private final Map<ByteString, Long> lastLines = new HashMap<>();

    private long lines;
    private long superseded;

    /** The groups that have more than one key, sorted. */
    private long[] sharedGroups = {};

    /** Decides which keys have expired, so that all passes agree on that. */
    private final long startMs;

    private long expired;
    private int largestBytes;
    private String largest = "";

    /** {@code scratch} is the directory for the temporary file. */
    ImportFile(InputFile input, Path scratch, long startMs) {
        this.startMs = startMs;
        this.input = input;
        this.scratch = scratch;
        spool = RewindableFile.temporary(input.name(), scratch);
    }

    /** Reads the whole input. Fails at the first invalid line. */
    void load() {
        CodedOutputStream out = CodedOutputStream.newInstance(new SpoolOutput(), BUFFER_BYTES);
        IntStream.Builder hashes = IntStream.builder();
        LongStream.Builder groups = LongStream.builder();
        try (BufferedInputStream in = new BufferedInputStream(input.open(), BUFFER_BYTES);
                TextFile text = new TextFile(in, input.name())) {
            if (SnapshotFile.isSnapshot(in)) {
                throw Failure.usage(input.name() + " is a snapshot, not a file of JSON lines")
                        .withNext(Step.note("to replace all keys with the snapshot's keys, use")
                                .command("snapshot", "restore", "FILE"));
            }
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                if (!line.isBlank()) {
                    String place = input.name() + ":" + text.lineNumber() + ": ";
                    OldKey put = parse(line, place);
                    measure(put, place);
                    out.writeBytesNoTag(put.key());
                    out.writeBytesNoTag(put.value());
                    out.writeInt64NoTag(put.deadlineMs());
                    out.writeInt64NoTag(put.group());
                    if (put.group() != 0) {
                        groups.add(put.group());
                    }
                    hashes.add(hash(put));
                    lines++;
                    expired += hasExpired(put) ? 1 : 0;
                }
            }
            out.flush();
            long[] sorted = groups.build().sorted().toArray();
            sharedGroups = IntStream.range(1, sorted.length)
                    .filter(i ->
                            sorted[i] == sorted[i - 1] && (i == 1 || sorted[i] != sorted[i - 2]))
                    .mapToLong(i -> sorted[i])
                    .toArray();
            findRepeatedKeys(hashes.build().sorted().toArray());
            if (expired > 0 && superseded > 0) {
                expired = 0;
                forEachKey(put -> expired += hasExpired(put) ? 1 : 0);
            }
        } catch (IOException e) {
            throw input.unreadable("JSON lines", e);
        }
    }

    /** Fills {@link #lastLines}. Only keys that share their hash are kept in memory. */
    private void findRepeatedKeys(int[] sortedHashes) throws IOException {
        int[] shared = IntStream.range(1, sortedHashes.length)
                .filter(i -> sortedHashes[i] == sortedHashes[i - 1])
                .map(i -> sortedHashes[i])
                .toArray();
        if (shared.length > 0) {
            forEachLine((put, line) -> {
                if (Arrays.binarySearch(shared, hash(put)) >= 0
                        && lastLines.put(put.key(), line) != null) {
                    superseded++;
                }
            });
        }
    }

    private static int hash(OldKey put) {
        CRC32C hash = new CRC32C();
        hash.update(put.key().toByteArray());
        return (int) hash.getValue();
    }

    /** Writes to the temporary file, whose failures are not those of the input. */
    private final class SpoolOutput extends OutputStream {
        private final OutputStream file = Channels.newOutputStream(spool);

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                file.write(bytes, offset, length);
            } catch (IOException e) {
                Failure.checkInterrupted();
                throw RewindableFile.cannotCopy(input.name(), scratch, e);
            }
        }
    }

    private void measure(OldKey put, String place) {
        int bytes = put.key().size() + put.value().size();
        if (bytes > largestBytes) {
            largestBytes = bytes;
            largest = place + "'" + put.key().toStringUtf8() + "'";
        }
    }

    /** Fails if a key and its value together are larger than the limit. */
    void checkSizes(int maxBytes) {
        if (largestBytes > maxBytes) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            largest + ": the key and value exceed the limit of "
                                    + Phrases.size(maxBytes))
                    .withNext("remove that key from the file, or raise raftd's --max-request");
        }
    }

    private static OldKey parse(String line, String place) {
        try {
            JsonFields fields = JsonFields.of(line);
            checkFields(fields, place);
            ByteString key = bytes(fields, "key", place);
            if (key.isEmpty() || key.size() > KvCommand.MAX_KEY) {
                throw Failure.usage(
                                place + "the key has an invalid length: " + key.size() + " bytes")
                        .withNext("use a key of 1 to " + KvCommand.MAX_KEY + " bytes");
            }
            if (LockKeys.name(key.toStringUtf8()) != null) {
                throw Failure.usage(place + "'" + key.toStringUtf8()
                                + "' is a lock key; if it were imported, the lock would"
                                + " never be released")
                        .withNext("remove the line");
            }
            return expiry(OldKey.permanent(key, bytes(fields, "value", place)), fields, place);
        } catch (IllegalArgumentException e) {
            throw malformed(line.strip(), String.valueOf(e.getMessage()), place);
        }
    }

    /** Adds the deadline and the group, if the key expires. */
    private static OldKey expiry(OldKey put, JsonFields fields, String place) {
        String deadline = fields.has(EXPIRES_AT) ? fields.stringOrNull(EXPIRES_AT) : null;
        String lease = fields.has(LEASE) ? fields.stringOrNull(LEASE) : null;
        if (deadline != null) {
            long deadlineMs = deadlineMs(deadline, place);
            // A line whose deadline was edited leaves its group.
            long group = lease == null ? 0 : leaseId(lease, place) * 31 + deadlineMs;
            return new OldKey(put.key(), put.value(), deadlineMs, group);
        }
        if (lease != null
                || fields.has(EXPIRING) && !Boolean.FALSE.equals(fields.boolOrNull(EXPIRING))) {
            throw Failure.usage(place + KeyTally.quote(put.key())
                            + " may expire, but the line has no " + EXPIRES_AT + " field")
                    .withDetails(List.of("the output of kv scan and kv get has no expiry times,"
                            + " and raftd 2.0 does not even report which keys have a TTL"))
                    .withNext(
                            Step.of("to keep the TTLs, import the output of")
                                    .command("kv", "export"),
                            Step.note("to make the key permanent, remove the fields '" + LEASE
                                    + "' and '" + EXPIRING + "'"));
        }
        return put;
    }

    private static long leaseId(String text, String place) {
        try {
            return Long.parseUnsignedLong(text, 16);
        } catch (NumberFormatException e) {
            throw Failure.usage(place + "'" + text + "' in the field '" + LEASE
                            + "' is not a valid lease id")
                    .withNext("remove the field, or write a hexadecimal number");
        }
    }

    /** Refuses the records of other programs, whose keys and values may mean something else. */
    private static void checkFields(JsonFields fields, String place) {
        if (fields.has(FAILED)) {
            throw new Failure(
                            ErrorCode.FAILED,
                            place + "this file comes from a failed export, so nothing was imported")
                    .withDetails(List.of(fields.string(FAILED)))
                    .withNext("fix the cause, and export again");
        }
        for (String name : fields.names()) {
            if (IGNORED.contains(name)) {
                fields.numberOrNull(name);
            } else if (!FIELDS.contains(name)) {
                throw Failure.usage(place + "the field '" + name + "' is unknown")
                        .withNext(FORMAT, BASE64);
            }
        }
    }

    private static long deadlineMs(String text, String place) {
        try {
            return Math.clamp(Instant.parse(text).toEpochMilli(), 0, OldKey.NEVER - 1);
        } catch (DateTimeException | ArithmeticException e) {
            throw Failure.usage(place + "'" + text + "' in the field '" + EXPIRES_AT
                            + "' is not a valid time")
                    .withNext("write a time such as 2030-01-31T12:00:00Z");
        }
    }

    private boolean hasExpired(OldKey put) {
        return RestoreRule.ofImport(put.kind(startMs)) != RestoreRule.Verdict.PUT_BACK;
    }

    /** Names the usual ways in which a file of JSON differs from a file of JSON lines. */
    private static Failure malformed(String line, String problem, String place) {
        if (line.startsWith("[")) {
            return Failure.usage(
                            place + "the file contains a JSON array, not one object on each line")
                    .withNext(FORMAT, BASE64);
        }
        if (line.equals("{")) {
            return Failure.usage(place + "the object is spread over several lines")
                    .withNext(FORMAT, BASE64);
        }
        if (line.endsWith(",")) {
            return Failure.usage(place + "the line ends with a comma")
                    .withNext("remove the comma, and write one whole object on each line");
        }
        if (line.endsWith("}") && line.substring(0, line.length() - 1).strip().endsWith(",")) {
            return Failure.usage(place + "the last field is followed by a comma")
                    .withNext("remove the comma");
        }
        return Failure.usage(place + problem).withNext(FORMAT);
    }

    /**
     * Reads a key or a value. A line may give it as text, as Base64, or in both forms. If both
     * forms are given, they must match.
     */
    private static ByteString bytes(JsonFields fields, String name, String place) {
        String twin = name + "Base64";
        if (!fields.has(twin) || fields.stringOrNull(twin) == null) {
            return ByteString.copyFromUtf8(fields.string(name));
        }
        ByteString decoded;
        try {
            decoded = ByteString.copyFrom(Base64.getDecoder().decode(fields.string(twin)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("field '" + twin + "' is not valid Base64", e);
        }
        String text = fields.has(name) ? fields.stringOrNull(name) : null;
        if (text != null && !decoded.equals(ByteString.copyFromUtf8(text))) {
            throw Failure.usage(place + "the fields '" + name + "' and '" + twin + "' differ")
                    .withNext("if you have edited one of them, remove the other");
        }
        return decoded;
    }

    long keys() {
        return lines - superseded - expired;
    }

    /** Returns the number of keys that are left out, because their deadline has passed. */
    long expired() {
        return expired;
    }

    /**
     * Passes all keys to the consumer, in the file's order. Of a repeated key, the last line
     * counts.
     */
    void forEach(Consumer<OldKey> consumer) throws IOException {
        forEachKey(put -> {
            if (!hasExpired(put)) {
                consumer.accept(put);
            }
        });
    }

    private void forEachKey(Consumer<OldKey> consumer) throws IOException {
        forEachLine((put, line) -> {
            if (lastLines.getOrDefault(put.key(), line) == line) {
                consumer.accept(put);
            }
        });
    }

    private void forEachLine(ObjLongConsumer<OldKey> consumer) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(
                Channels.newInputStream(spool.position(0)), BUFFER_BYTES);
        for (long i = 0; i < lines; i++) {
            ByteString key = in.readBytes();
            ByteString value = in.readBytes();
            long deadlineMs = in.readInt64();
            long group = in.readInt64();
            boolean shared = Arrays.binarySearch(sharedGroups, group) >= 0;
            consumer.accept(new OldKey(key, value, deadlineMs, shared ? group : 0), i);
            // The stream would refuse to go beyond 2 GiB.
            in.resetSizeCounter();
        }
    }

    @Override
    public void close() throws IOException {
        spool.close();
    }
}
