package io.raftctl.recover;

import io.raftctl.cli.Failure;
import io.raftctl.output.Json;
import io.raftctl.output.JsonFields;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encodes and decodes the JSON files that an operator copies between hosts during recovery. The
 * last field is the SHA-256 of all preceding text, so a truncated or edited file is detected.
 */
final class ChecksummedJson {
    /** The maximum number of bytes to read. Every valid document is smaller. */
    private static final int MAX_BYTES = 1 << 20;

    private static final Pattern DOCUMENT = Pattern.compile(
            "(\\{\"schema\":1,\"kind\":\"([a-z]+)\",.*),\"checksum\":\"([0-9a-f]{64})\"\\}\\s*",
            Pattern.DOTALL);

    private ChecksummedJson() {}

    /** Returns the document and its checksum as one line. */
    static String encode(String kind, Consumer<Json> members) {
        String whole = Json.object(json -> members.accept(json.put("kind", kind)));
        String open = whole.substring(0, whole.length() - 1);
        return open + ",\"checksum\":\"" + sha256(open) + "\"}\n";
    }

    /**
     * Reads and decodes a file. Fails if the file is missing, its checksum is wrong, its "kind"
     * field differs from {@code kind}, or the decoder rejects its fields.
     */
    static <T> T decode(String kind, Path file, Function<JsonFields, T> decoder) {
        Matcher matcher = DOCUMENT.matcher(read(file));
        if (!matcher.matches() || !sha256(matcher.group(1)).equals(matcher.group(3))) {
            throw new Failure(
                    ErrorCode.CORRUPT,
                    file + " is not, or not all of, a " + kind + " as raftctl" + " has written it");
        }
        if (!matcher.group(2).equals(kind)) {
            throw Failure.usage(file + " is a " + matcher.group(2) + ", not a " + kind);
        }
        try {
            return decoder.apply(JsonFields.of(matcher.group(1) + "}"));
        } catch (IllegalArgumentException e) {
            throw Failure.usage(file + " is of another version of raftctl: " + e.getMessage());
        }
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            throw new Failure(ErrorCode.NOT_FOUND, "no file " + file);
        } catch (IOException e) {
            throw new Failure(
                    ErrorCode.FAILED, "can't read " + file + ": " + FileProblem.reason(e));
        }
    }

    private static String sha256(String text) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
