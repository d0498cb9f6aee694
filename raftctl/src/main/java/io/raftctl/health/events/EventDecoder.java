package io.raftctl.health.events;

import com.google.protobuf.InvalidProtocolBufferException;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.JournalEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link NodeEvent} and the protobuf form in which nodes store and send events.
 */
public final class EventDecoder {
    private EventDecoder() {}

    /** Serializes an event. */
    public static byte[] bytes(NodeEvent event) {
        return wire(event).build().toByteArray();
    }

    private static JournalEvent.Builder wire(NodeEvent event) {
        JournalEvent.Builder wire = JournalEvent.newBuilder()
                .setSeq(event.seq())
                .setNode(event.node())
                .setTimeMs(event.timeMs())
                .setTerm(event.term())
                .setType(event.type());
        event.fields().forEach((name, value) -> wire.addFields(field(name, value)));
        event.copies()
                .forEach(copy ->
                        wire.addCopies(wire(copy.event()).setDisk(Uuids.bytes(copy.disk()))));
        return wire;
    }

    /** Deserializes an event. Returns null if the bytes are invalid. */
    public static @Nullable NodeEvent read(byte[] bytes) {
        JournalEvent event = parse(bytes);
        return event == null ? null : toNodeEvent(event, event.getSeq());
    }

    /** Parses the protobuf message. Returns null if the bytes are invalid. */
    static @Nullable JournalEvent parse(byte[] bytes) {
        try {
            return JournalEvent.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    static NodeEvent toNodeEvent(JournalEvent event, long seq) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        event.getFieldsList().forEach(field -> fields.put(field.getName(), value(field)));
        List<NodeEvent.Copy> copies = event.getCopiesList().stream()
                .map(copy -> new NodeEvent.Copy(
                        Uuids.uuid(copy.getDisk()), toNodeEvent(copy, copy.getSeq())))
                .toList();
        return new NodeEvent(
                event.getTimeMs(),
                event.getNode(),
                seq,
                event.getType(),
                event.getTerm(),
                fields,
                copies);
    }

    private static JournalEvent.Field field(String name, @Nullable Object value) {
        JournalEvent.Field.Builder field = JournalEvent.Field.newBuilder().setName(name);
        switch (value) {
            case null -> {}
            case Long number -> field.setNumber(number);
            case Boolean flag -> field.setFlag(flag);
            case List<?> texts ->
                field.setTexts(JournalEvent.Texts.newBuilder()
                        .addAllText(texts.stream().map(String::valueOf).toList()));
            default -> field.setText(value.toString());
        }
        return field.build();
    }

    private static @Nullable Object value(JournalEvent.Field field) {
        return switch (field.getValueCase()) {
            case TEXT -> field.getText();
            case NUMBER -> field.getNumber();
            case FLAG -> field.getFlag();
            case TEXTS -> List.copyOf(field.getTexts().getTextList());
            case VALUE_NOT_SET -> null;
        };
    }
}
