package io.raftctl.output;

import com.google.gson.FormattingStyle;
import com.google.gson.stream.JsonWriter;
import io.raftd.text.TerminalText;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of one JSON object, in the order of the calls. A field with an unknown value is
 * written as null and is never omitted.
 */
public final class Json {
    private static final long SCHEMA = 1;

    private final JsonWriter writer;

    private Json(JsonWriter writer) {
        this.writer = writer;
    }

    /**
     * Returns a top-level object on one line. The first field is {@code schema}, the version of the
     * output format. The callback writes the other fields.
     */
    public static String object(Consumer<Json> members) {
        return element(json -> members.accept(json.put("schema", SCHEMA)));
    }

    /**
     * Returns the start of a JSON document, up to the opening bracket of the array {@code name}.
     */
    static String opening(String name) {
        return "{\"schema\":" + SCHEMA + ",\"" + name + "\":[";
    }

    /**
     * Returns a one-line object for use inside another object. The {@code schema} field is omitted.
     */
    static String element(Consumer<Json> members) {
        StringWriter text = new StringWriter();
        JsonWriter writer = new JsonWriter(text);
        writer.setFormattingStyle(FormattingStyle.COMPACT);
        writer.setHtmlSafe(false);
        writer.setSerializeNulls(true);
        Json json = new Json(writer);
        json.braces(() -> members.accept(json));
        return escapeControls(text.toString());
    }

    /** Escapes the terminal control characters that JSON would allow unescaped in a string. */
    private static String escapeControls(String json) {
        StringBuilder safe = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c >= 0x7f && TerminalText.isControl(c)) {
                safe.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                safe.append(c);
            }
        }
        return safe.toString();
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

    /** Converts milliseconds since the epoch to an RFC 3339 time and writes it. */
    public Json time(String name, @Nullable Long epochMs) {
        return put(name, epochMs == null ? null : Text.time(epochMs));
    }

    /**
     * Writes bytes as two fields. The field {@code name} holds the bytes as text, or null if they
     * are not UTF-8. The field {@code name + "Base64"} holds the bytes in Base64.
     */
    public Json bytes(String name, byte[] value) {
        put(name, Text.utf8(value));
        return put(name + "Base64", Base64.getEncoder().encodeToString(value));
    }

    public Json object(String name, Runnable members) {
        return write(() -> {
            writer.name(name);
            braces(members);
        });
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
