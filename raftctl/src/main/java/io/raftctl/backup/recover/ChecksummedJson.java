package io.raftctl.backup.recover;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.storage.files.InputFile;
import io.raftd.files.Sha256;
import io.raftd.files.TextFile;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.InvalidInputException;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes and decodes the JSON files that an operator copies between hosts during recovery. The
 * last field is the SHA-256 of all preceding text, so a truncated or edited file is detected.
 *
 * <p>Editors and tools such as jq change the encoding, the white space or the order of keys. The
 * decoder therefore restores the original form before it verifies the checksum.
 */
final class ChecksummedJson {
    private static final int MAX_BYTES = 64 << 20;
    private static final String CHECKSUM = "checksum";

    /**
     * The keys of each kind of object in surveys and plans, in the order in which raftctl writes
     * them.
     */
    private static final List<List<String>> KEY_ORDERS = List.of(
            keys(Survivor.class, "schema", "kind"),
            keys(PlanFile.class, "schema", "kind"),
            keys(PlanFile.SurveyedNode.class),
            keys(PlanFile.Half.class),
            keys(Survivor.MemberInfo.class),
            keys(Survivor.Parent.class));

    private ChecksummedJson() {}

    private static List<String> keys(Class<? extends Record> type, String... header) {
        return Stream.concat(
                        Stream.of(header),
                        Stream.of(type.getRecordComponents()).map(RecordComponent::getName))
                .toList();
    }

    /** Returns the document and its checksum as one line. */
    static String encode(String kind, Record content) {
        String whole = Json.object(json -> json.put("kind", kind).fields(content));
        String open = whole.substring(0, whole.length() - 1);
        return open + ",\"checksum\":\"" + checksum(JsonFields.of(whole)) + "\"}\n";
    }

    /**
     * Reads and decodes a file. Fails if the file is missing, its checksum is wrong, its "kind"
     * field differs from {@code kind}, or the decoder rejects its fields.
     */
    static <T> T decode(String kind, InputFile file, Function<JsonFields, T> decoder) {
        JsonFields fields = parse(kind, file);
        if (!fields.has(CHECKSUM)) {
            throw damaged(kind, file, "it has no checksum");
        }
        if (!matchesChecksum(fields)) {
            throw damaged(kind, file, "its content does not match its checksum");
        }
        try {
            if (fields.number("schema") != 1) {
                throw new IllegalArgumentException("it has schema " + fields.number("schema"));
            }
            if (!fields.string("kind").equals(kind)) {
                throw Failure.usage(
                                file.name() + " is a " + fields.string("kind") + ", not a " + kind)
                        .withNext("use the file that raftctl recover " + kind + " wrote");
            }
            return decoder.apply(fields);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(file.name() + " was written by a different version of raftctl")
                    .withDetails(List.of(String.valueOf(e.getMessage())))
                    .withNext("use the same version of raftctl on all hosts");
        }
    }

    private static JsonFields parse(String kind, InputFile file) {
        try (TextFile in = new TextFile(file.open(), file.name())) {
            String text = in.readAll(MAX_BYTES);
            if (text.isBlank()) {
                throw new Failure(ErrorCode.CORRUPT, title(kind, file) + " is empty")
                        .withNext("run raftctl recover " + kind + " again, and check for errors");
            }
            return JsonFields.of(text);
        } catch (IOException e) {
            throw file.unreadable(kind, e);
        } catch (InvalidInputException e) {
            throw damaged(kind, file, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw damaged(kind, file, "it is not a single, complete JSON object");
        }
    }

    private static Failure damaged(String kind, InputFile file, String cause) {
        return new Failure(ErrorCode.CORRUPT, title(kind, file) + " is incomplete or was edited")
                .withDetails(List.of(cause))
                .withNext("copy it again");
    }

    private static String title(String kind, InputFile file) {
        return InputFile.isStream(file.path())
                ? "the " + kind + " on stdin"
                : kind + " " + file.name();
    }

    private static boolean matchesChecksum(JsonFields fields) {
        try {
            return checksum(fields).equalsIgnoreCase(fields.string(CHECKSUM));
        } catch (IllegalArgumentException notText) {
            return false;
        }
    }

    /** Hashes the document as it was written, without its checksum and its closing brace. */
    private static String checksum(JsonFields fields) {
        String text = fields.compact(CHECKSUM, ChecksummedJson::originalOrder);
        return sha256(text.substring(0, text.length() - 1));
    }

    /**
     * Returns an object's keys in the order in which raftctl writes them. If the set of keys is
     * unknown, keeps the order of the file, because a newer raftctl may have added a key.
     */
    private static List<String> originalOrder(Set<String> keys) {
        return KEY_ORDERS.stream()
                .filter(order -> keys.equals(Set.copyOf(order)))
                .findFirst()
                .orElseGet(() -> List.copyOf(keys));
    }

    private static String sha256(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Sha256 sha = new Sha256();
        sha.update(bytes, 0, bytes.length);
        return sha.hex();
    }
}
