package io.raftctl.cli.output;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Binds records to JSON objects. Each component is a key, and is a string, a long, a boolean, an
 * {@link Instant}, a record, or a list of strings or records. Binding uses reflection, which is too
 * slow for the start of a small command.
 */
final class JsonRecords {
    private static final JsonSerializer<Instant> TIME_WRITER =
            (time, _, _) -> new JsonPrimitive(Text.time(time.toEpochMilli()));
    private static final JsonDeserializer<Instant> TIME_READER =
            (text, _, _) -> Instant.parse(text.getAsString());
    private static final Gson GSON = new GsonBuilder()
            .serializeNulls()
            .registerTypeAdapter(Instant.class, TIME_WRITER)
            .registerTypeAdapter(Instant.class, TIME_READER)
            .create();

    private JsonRecords() {}

    static JsonObject write(Record value) {
        return GSON.toJsonTree(value).getAsJsonObject();
    }

    static <T extends Record> T read(JsonObject object, Class<T> type) {
        check(new JsonFields(object), type);
        return GSON.fromJson(object, type);
    }

    /** Gson would take a missing field as null or zero, and convert a value of another type. */
    private static void check(JsonFields fields, Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name = component.getName();
            if (fields.isNull(name)
                    && component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                continue;
            }
            switch (component.getGenericType()) {
                case Class<?> c when c == String.class -> fields.string(name);
                case Class<?> c when c == long.class || c == Long.class -> fields.number(name);
                case Class<?> c when c == boolean.class -> fields.bool(name);
                case Class<?> c when c == Instant.class -> fields.timeMs(name);
                case Class<?> c when c.isRecord() -> check(fields.member(name), c);
                case ParameterizedType list
                when list.getActualTypeArguments()[0] instanceof Class<?> c && c.isRecord() ->
                    fields.objects(name).forEach(item -> check(item, c));
                default -> fields.strings(name);
            }
        }
    }
}
