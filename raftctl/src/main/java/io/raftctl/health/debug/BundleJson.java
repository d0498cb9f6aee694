package io.raftctl.health.debug;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.raftctl.cli.output.Json;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.health.events.EventRows;
import io.raftd.names.EventType;
import io.raftd.protocol.Uuids;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the answers of nodes to lines of JSON for a support bundle, which is an archive of
 * diagnostic data. A bundle must not contain the user's keys or values.
 *
 * <p>Fields that are added to the protocol appear in the JSON automatically. Two kinds of field
 * could hold user data: fields of type bytes, and the text fields of events. The content of such a
 * field is omitted unless this class lists the field as safe.
 */
final class BundleJson {
    private static final String OMITTED = "(omitted)";

    /**
     * The fields of type {@code bytes} that are safe to include, because they hold a UUID. Other
     * fields of that type may hold a user's key.
     */
    private static final Set<String> ID_FIELDS = Set.of("cluster", "disk");

    /** The text fields of events that are known to hold no user data. */
    private static final Set<String> EVENT_TEXTS =
            Set.of(("action candidate cluster disk faults from heard hindrance kind leader learners"
                            + " leaving message notes other reason refusals result silent state"
                            + " step stepNode target to version voter voters votes who")
                    .split(" "));

    private BundleJson() {}

    static String of(NodeEvent event) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        event.fields().forEach((name, value) -> {
            boolean text = value instanceof String || value instanceof List;
            // An "access" event gives the reason why a client was refused. That reason can quote
            // the key prefix to which the client's certificate is limited.
            boolean harmless = EVENT_TEXTS.contains(name)
                    && !(event.is(EventType.ACCESS) && name.equals("reason"));
            fields.put(name, text && !harmless ? OMITTED : value);
        });
        NodeEvent safe = new NodeEvent(
                event.timeMs(), event.node(), event.seq(), event.type(), event.term(), fields);
        return Json.object(json -> EventRows.json(json, safe)) + "\n";
    }

    static String of(Message message) {
        return Json.object(json -> write(json, message)) + "\n";
    }

    private static void write(Json json, Message message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            String name = field.getJsonName();

            if (field.hasPresence() && !message.hasField(field)) {
                json.nothing(name);
                continue;
            }
            switch (message.getField(field)) {
                case List<?> items -> writeList(json, field, items);
                case Message inner -> json.object(name, () -> write(json, inner));
                case Boolean flag -> json.put(name, flag);
                case Double number -> json.put(name, number);
                case Number number -> json.put(name, number.longValue());
                case Object value -> json.put(name, text(name, value));
            }
        }
    }

    private static void writeList(Json json, FieldDescriptor field, List<?> items) {
        String name = field.getJsonName();
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            json.array(name, items, (entry, item) -> write(entry, (Message) item));
        } else {
            json.strings(name, items.stream().map(item -> text(name, item)).toList());
        }
    }

    private static String text(String name, Object value) {
        if (!(value instanceof ByteString bytes)) {
            return value.toString();
        }
        boolean id = ID_FIELDS.contains(name) && bytes.size() == Uuids.BYTES;
        return id ? Uuids.uuid(bytes).toString() : bytes.isEmpty() ? "" : OMITTED;
    }
}
