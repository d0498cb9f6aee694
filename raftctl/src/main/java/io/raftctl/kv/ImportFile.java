package io.raftctl.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;

import io.raftctl.cli.Failure;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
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
    private static final int BUFFER_BYTES = 64 << 10;

    private final InputFile input;
    private final Path scratch;
    private final FileChannel spool;

    /** The number of the last line of each key that may be repeated. */
    private final Map<ByteString, Long> lastLines = new HashMap<>();

    private long lines;
    private long superseded;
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
                }
            }
            out.flush();
            findRepeatedKeys(hashes.build().sorted().toArray());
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
            return Txn.Put.newBuilder()
                    .setKey(key)
                    .setValue(bytes(fields, "value", place))
                    .build();
        } catch (IllegalArgumentException e) {
            throw malformed(line.strip(), String.valueOf(e.getMessage()), place);
        }
    }

    /** Names the usual ways in which a file of JSON differs from a file of JSON lines. */
    private static Failure malformed(String line, String problem, String place) {
        if (line.startsWith("[")) {
            return Failure.usage(place + "the file holds a JSON array, not one object on each line")
                    .withNext("jq -c '.[]' FILE | raftctl kv import -");
        }
        if (line.equals("{")) {
            return Failure.usage(place + "the object is spread over several lines")
                    .withNext("jq -c . FILE | raftctl kv import -");
        }
        if (line.endsWith(",")) {
            return Failure.usage(place + "the line ends with a comma")
                    .withNext("remove the comma, and write one whole object on each line");
        }
        if (line.endsWith("}") && line.substring(0, line.length() - 1).strip().endsWith(",")) {
            return Failure.usage(place + "the last field is followed by a comma")
                    .withNext("remove the comma");
        }
        return Failure.usage(place + problem)
                .withNext("write one object on each line: {\"key\":\"port\",\"value\":\"80\"}");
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
        return lines - superseded;
    }

    /**
     * Passes all keys to the consumer, in the file's order. Of a repeated key, the last line
     * counts.
     */
    void forEach(Consumer<Txn.Put> consumer) throws IOException {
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
