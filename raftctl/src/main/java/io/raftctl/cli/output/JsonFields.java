package io.raftctl.cli.output;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one JSON object. If a field is missing or has the wrong type, the getter
 * throws an {@link IllegalArgumentException} that names the field. The {@code OrNull} getters also
 * accept a JSON null.
 */
public final class JsonFields {
    private final JsonObject object;

    JsonFields(JsonObject object) {
        this.object = object;
    }

    /** Parses a JSON object. Throws {@link IllegalArgumentException} for any other text. */
    public static JsonFields of(String text) {
        try {
            return new JsonFields(JsonParser.parseString(text).getAsJsonObject());
        } catch (JsonParseException | IllegalStateException e) {
            throw new IllegalArgumentException("not a JSON object", e);
        }
    }

    /**
     * Binds the fields to the components of a record. Every component must have its field, and only
     * a nullable one may be null. Other fields are ignored.
     */
    public <T extends Record> T as(Class<T> type) {
        return JsonRecords.read(object, type);
    }

    public Set<String> names() {
        return object.keySet();
    }

    public boolean has(String name) {
        return object.has(name);
    }

    public String string(String name) {
        JsonPrimitive value = primitive(present(name), name);
        if (!value.isString()) {
            throw wrongType(name);
        }
        return value.getAsString();
    }

    public @Nullable String stringOrNull(String name) {
        return isNull(name) ? null : string(name);
    }

    /** Returns an integer. Fractions and values that do not fit a long are rejected. */
    public long number(String name) {
        JsonPrimitive value = primitive(present(name), name);
        try {
            if (value.isNumber()) {
                return value.getAsBigDecimal().longValueExact();
            }
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(wrongType(name).getMessage(), e);
        }
        throw wrongType(name);
    }

    public @Nullable Long numberOrNull(String name) {
        return isNull(name) ? null : number(name);
    }

    /** Returns a time that {@link Json#time} has written, in milliseconds since the epoch. */
    public long timeMs(String name) {
        try {
            return Instant.parse(string(name)).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "field '" + name + "' is not a time: '" + string(name) + "'", e);
        }
    }

    public boolean bool(String name) {
        JsonPrimitive value = primitive(present(name), name);
        if (!value.isBoolean()) {
            throw wrongType(name);
        }
        return value.getAsBoolean();
    }

    public @Nullable Boolean boolOrNull(String name) {
        return isNull(name) ? null : (Boolean) bool(name);
    }

    /** Returns a nested object. */
    public JsonFields member(String name) {
        return new JsonFields(object(present(name), name));
    }

    /** Returns the elements of an array of objects. */
    public List<JsonFields> objects(String name) {
        List<JsonFields> all = new ArrayList<>();
        array(name).forEach(item -> all.add(new JsonFields(object(item, name))));
        return all;
    }

    /** Returns the elements of an array of strings. */
    public List<String> strings(String name) {
        List<String> all = new ArrayList<>();
        array(name).forEach(item -> all.add(primitive(item, name).getAsString()));
        return all;
    }

    /**
     * Returns the object as compact JSON. The result does not depend on the white space or the
     * escapes of the parsed text.
     *
     * @param omitted the name of a top-level field to leave out
     * @param order a function that takes an object's keys and returns them in the order in which
     *     they should be written
     */
    public String compact(String omitted, Function<Set<String>, List<String>> order) {
        JsonObject rest = object.deepCopy();
        rest.remove(omitted);
        return ordered(rest, order).toString();
    }

    private static JsonElement ordered(
            JsonElement value, Function<Set<String>, List<String>> order) {
        if (value instanceof JsonObject fields) {
            JsonObject copy = new JsonObject();
            order.apply(fields.keySet())
                    .forEach(key -> copy.add(key, ordered(fields.get(key), order)));
            return copy;
        }
        if (value instanceof JsonArray items) {
            JsonArray copy = new JsonArray();
            items.forEach(item -> copy.add(ordered(item, order)));
            return copy;
        }
        return value;
    }

    private JsonElement present(String name) {
        JsonElement value = object.get(name);
        if (value == null) {
            throw new IllegalArgumentException("field '" + name + "' is missing");
        }
        return value;
    }

    public boolean isNull(String name) {
        return present(name).isJsonNull();
    }

    private JsonArray array(String name) {
        JsonElement value = present(name);
        if (!value.isJsonArray()) {
            throw wrongType(name);
        }
        return value.getAsJsonArray();
    }

    private static JsonObject object(JsonElement value, String name) {
        if (!value.isJsonObject()) {
            throw wrongType(name);
        }
        return value.getAsJsonObject();
    }

    private static JsonPrimitive primitive(JsonElement value, String name) {
        if (!value.isJsonPrimitive()) {
            throw wrongType(name);
        }
        return value.getAsJsonPrimitive();
    }

    private static IllegalArgumentException wrongType(String name) {
        return new IllegalArgumentException("field '" + name + "' has the wrong type");
    }
}
