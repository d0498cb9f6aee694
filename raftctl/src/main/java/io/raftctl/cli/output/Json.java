package io.raftctl.cli.output;

import com.google.gson.FormattingStyle;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of one JSON object, in the order of the calls. A field with an unknown value is
 * written as null and is never omitted.
 */
public final class Json {
    private static final long SCHEMA = 1;

    private final JsonSink sink;
    private final JsonWriter writer;

    private Json(Consumer<String> to) {
        sink = new JsonSink(to);
        writer = new JsonWriter(sink);
        writer.setFormattingStyle(FormattingStyle.COMPACT);
        writer.setHtmlSafe(false);
        writer.setSerializeNulls(true);
    }

    /**
     * Returns a top-level object on one line. The first field is {@code schema}, the version of the
     * output format. The callback writes the other fields.
     */
    public static String object(Consumer<Json> members) {
        StringBuilder text = new StringBuilder();
        object(members, text::append);
        return text.toString();
    }

    /** Passes such an object on in pieces, so that it may be larger than the heap. */
    static void object(Consumer<Json> members, Consumer<String> to) {
        element(json -> members.accept(json.put("schema", SCHEMA)), to);
    }

    /**
     * Returns the start of a JSON document, up to the opening bracket of the array {@code name}.
     */
    static String opening(String name) {
        return "{\"schema\":" + SCHEMA + ",\"" + name + "\":[";
    }

    /** Passes on a one-line object for use inside another object. It has no {@code schema}. */
    static void element(Consumer<Json> members, Consumer<String> to) {
        Json json = new Json(to);
        json.braces(() -> members.accept(json));
        json.sink.flush();
    }

    /** Returns the end of the document that {@link #opening} has begun, with further fields. */
    static String closing(Consumer<Json> members) {
        StringBuilder object = new StringBuilder();
        element(members, object::append);
        return (object.length() == "{}".length() ? "]" : "],") + object.substring(1);
    }

    public Json put(String name, @Nullable String value) {
        return write(() -> writer.name(name).value(value));
    }

    public Json put(String name, @Nullable Long value) {
        return write(() -> writer.name(name).value(value));
    }

    public Json put(String name, @Nullable Integer value) {
        return write(() -> writer.name(name).value(value));
    }

    public Json put(String name, @Nullable Boolean value) {
        return write(() -> writer.name(name).value(value));
    }

    /** Writes a number, such as a rate, rounded to one decimal place. */
    public Json put(String name, @Nullable Double value) {
        return write(
                () -> writer.name(name).value(value == null ? null : Math.rint(value * 10) / 10));
    }

    /**
     * Writes the fields that every verb with {@code --dry-run} has.
     *
     * @param wouldChange whether the command has changed something, or would but for the dry run
     */
    public Json change(boolean dryRun, boolean wouldChange) {
        return put("changed", wouldChange && !dryRun)
                .put("dryRun", dryRun)
                .put("wouldChange", wouldChange);
    }

    /** Converts milliseconds since the epoch to an RFC 3339 time and writes it. */
    public Json time(String name, @Nullable Long epochMs) {
        return put(name, epochMs == null ? null : Text.time(epochMs));
    }

    /**
     * Writes bytes as two fields. The field {@code name} holds the bytes as text, or null if they
     * are not UTF-8. The field {@code name + "Base64"} holds the bytes in Base64.
     */
    public Json bytes(String name, byte[] value) {
        return bytes(name, new StoredBytes(ByteBuffer.wrap(value)));
    }

    public Json bytes(String name, StoredBytes value) {
        if (value.isUtf8()) {
            pieces(name, () -> value.utf8(sink::writeEscaped));
        } else {
            nothing(name);
        }
        return pieces(name + "Base64", () -> value.base64(sink::writePlain));
    }

    /** Writes a string whose text goes straight to the sink. Gson takes only whole strings. */
    private Json pieces(String name, Runnable text) {
        write(() -> writer.name(name).jsonValue("\""));
        text.run();
        sink.writePlain("\"");
        return this;
    }

    public Json object(String name, Runnable members) {
        return write(() -> {
            writer.name(name);
            braces(members);
        });
    }

    /** Writes each component of a record as a field, for {@link JsonFields#as}. */
    public Json fields(Record value) {
        JsonRecords.write(value)
                .asMap()
                .forEach((name, field) ->
                        write(() -> writer.name(name).jsonValue(field.toString())));
        return this;
    }

    public Json nothing(String name) {
        return write(() -> writer.name(name).nullValue());
    }

    /** Writes an array of objects. */
    public <T> Json array(String name, Iterable<T> items, BiConsumer<Json, T> members) {
        return write(() -> {
            writer.name(name).beginArray();
            for (T item : items) {
                braces(() -> members.accept(this, item));
            }
            writer.endArray();
        });
    }

    /** Writes an array of strings. */
    public Json strings(String name, Iterable<String> items) {
        return write(() -> {
            writer.name(name).beginArray();
            for (String item : items) {
                writer.value(item);
            }
            writer.endArray();
        });
    }

    /** Writes an array of integers. */
    public Json numbers(String name, Iterable<Long> items) {
        return write(() -> {
            writer.name(name).beginArray();
            for (Long item : items) {
                writer.value(item);
            }
            writer.endArray();
        });
    }

    private void braces(Runnable members) {
        write(() -> {
            writer.beginObject();
            members.run();
            writer.endObject();
        });
    }

    private interface WriteAction {
        void run() throws IOException;
    }

    private Json write(WriteAction action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return this;
    }
}
