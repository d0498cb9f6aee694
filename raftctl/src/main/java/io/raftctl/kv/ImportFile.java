package io.raftctl.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;

import io.raftctl.cli.Failure;
import io.raftctl.offline.Expiry;
import io.raftctl.offline.InputFile;
import io.raftctl.offline.RewindableFile;
import io.raftctl.offline.SnapshotFile;
import io.raftctl.output.JsonFields;
import io.raftd.files.TextFile;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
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

    /** The field of the line with which a failed export ends. */
    static final String FAILED = "exportFailed";

    private static final Set<String> FIELDS =
            Set.of("key", "keyBase64", "value", "valueBase64", EXPIRES_AT);

    /** The numbers that raftctl prints with a key, and that an import has no use for. */
    private static final Set<String> IGNORED =
            Set.of("schema", "createRevision", "modRevision", "version", "revision");

    private static final String FORMAT =
            "write one object on each line: {\"key\":\"port\",\"value\":\"80\"}";
    private static final String BASE64 =
            "what the file has in Base64 belongs in keyBase64 or valueBase64";

    private static final int BUFFER_BYTES = 64 << 10;

    private final InputFile input;
    private final Path scratch;

    /** The writes. In place of a time to live, they have their deadline. */
    private final FileChannel spool;

    /** The number of the last line of each key that may be repeated. */
    private final Map<ByteString, Long> lastLines = new HashMap<>();

    private long lines;
    private long superseded;

    /** Decides which keys have expired, so that all passes agree on that. */
    private final long startMs = System.currentTimeMillis();

    private long expired;
    private int largestBytes;
    private String largest = "";

    /** {@code scratch} is the directory for the temporary file. */
    ImportFile(InputFile input, Path scratch) {
        this.input = input;
        this.scratch = scratch;
        spool = RewindableFile.temporary(input.name(), scratch);
    }

    /** Reads the whole input. Fails at the first invalid line. */
    void load() {
        CodedOutputStream out = CodedOutputStream.newInstance(new SpoolOutput(), BUFFER_BYTES);
        IntStream.Builder hashes = IntStream.builder();
        try (BufferedInputStream in = new BufferedInputStream(input.open(), BUFFER_BYTES);
                TextFile text = new TextFile(in, input.name())) {
            if (SnapshotFile.isSnapshot(in)) {
                throw Failure.usage(input.name() + " is a snapshot, not a file of JSON lines")
                        .withNext(Step.note("to replace all keys with its keys, use")
                                .command("snapshot", "restore", "FILE"));
            }
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                if (!line.isBlank()) {
                    String place = input.name() + ":" + text.lineNumber() + ": ";
                    Txn.Put put = parse(line, place);
                    measure(put, place);
                    out.writeMessageNoTag(put);
                    hashes.add(hash(put));
                    lines++;
                    expired += hasExpired(put) ? 1 : 0;
                }
            }
            out.flush();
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
                        && lastLines.put(put.getKey(), line) != null) {
                    superseded++;
                }
            });
        }
    }

    private static int hash(Txn.Put put) {
        CRC32C hash = new CRC32C();
        hash.update(put.getKey().toByteArray());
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

    private void measure(Txn.Put put, String place) {
        int bytes = put.getKey().size() + put.getValue().size();
        if (bytes > largestBytes) {
            largestBytes = bytes;
            largest = place + "'" + put.getKey().toStringUtf8() + "'";
        }
    }

    /** Fails if a key and its value together are larger than the limit. */
    void checkSizes(int maxBytes) {
        if (largestBytes > maxBytes) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            largest + ": key and value are larger than " + Phrases.size(maxBytes))
                    .withNext("remove that key from the file, or raise --max-request of raftd");
        }
    }

    private static Txn.Put parse(String line, String place) {
        try {
            JsonFields fields = JsonFields.of(line);
            checkFields(fields, place);
            ByteString key = bytes(fields, "key", place);
            if (key.isEmpty() || key.size() > KvCommand.MAX_KEY) {
                throw Failure.usage(place + "the key has " + key.size() + " bytes")
                        .withNext("use a key of 1 to " + KvCommand.MAX_KEY + " bytes");
            }
            if (LockKeys.name(key.toStringUtf8()) != null) {
                throw Failure.usage(
                                place + "'" + key.toStringUtf8() + "' would hold a lock for ever")
                        .withNext("remove the line");
            }
            Txn.Put.Builder put =
                    Txn.Put.newBuilder().setKey(key).setValue(bytes(fields, "value", place));
            String deadline = fields.has(EXPIRES_AT) ? fields.stringOrNull(EXPIRES_AT) : null;
            return (deadline == null ? put : put.setTtlMs(deadlineMs(deadline, place))).build();
        } catch (IllegalArgumentException e) {
            throw malformed(line.strip(), String.valueOf(e.getMessage()), place);
        }
    }

    /** Refuses the records of other programs, whose keys and values may mean something else. */
    private static void checkFields(JsonFields fields, String place) {
        if (fields.has(FAILED)) {
            throw new Failure(
                            ErrorCode.FAILED,
                            place + "the export has failed, so nothing is imported")
                    .withDetails(List.of(fields.string(FAILED)))
                    .withNext("remove the cause, and export again");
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
            return Math.max(0, Instant.parse(text).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw Failure.usage(place + "'" + text + "' in " + EXPIRES_AT + " is not a time")
                    .withNext("write a time such as 2030-01-31T12:00:00Z");
        }
    }

    private boolean hasExpired(Txn.Put put) {
        return put.hasTtlMs() && put.getTtlMs() <= startMs;
    }

    /** Names the usual ways in which a file of JSON differs from a file of JSON lines. */
    private static Failure malformed(String line, String problem, String place) {
        if (line.startsWith("[")) {
            return Failure.usage(place + "the file holds a JSON array, not one object on each line")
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
            throw new IllegalArgumentException("field '" + twin + "' is not Base64", e);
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
    void forEach(Consumer<Txn.Put> consumer) throws IOException {
        forEachKey(put -> {
            if (!hasExpired(put)) {
                consumer.accept(
                        put.hasTtlMs() ? Expiry.until(put.getTtlMs(), put.toBuilder()) : put);
            }
        });
    }

    private void forEachKey(Consumer<Txn.Put> consumer) throws IOException {
        forEachLine((put, line) -> {
            if (lastLines.getOrDefault(put.getKey(), line) == line) {
                consumer.accept(put);
            }
        });
    }

    private void forEachLine(ObjLongConsumer<Txn.Put> consumer) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(
                Channels.newInputStream(spool.position(0)), BUFFER_BYTES);
        for (long i = 0; i < lines; i++) {
            consumer.accept(Txn.Put.parseFrom(in.readByteArray()), i);
            // The stream would refuse to go beyond 2 GiB.
            in.resetSizeCounter();
        }
    }

    @Override
    public void close() throws IOException {
        spool.close();
    }
}
