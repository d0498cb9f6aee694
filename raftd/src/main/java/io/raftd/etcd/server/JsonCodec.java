package io.raftd.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.raftd.capacity.clients.RequestFields;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.text.Advice;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts etcd's messages to and from JSON, as etcd does: 64-bit numbers are strings, bytes are
 * base64, default values are left out, and unknown fields are ignored. The codec works without a
 * JSON tree, because a tree would need many times as much memory as the text.
 */
final class JsonCodec {
    private static final int MAX_PATH_LENGTH = 200;
    private static final int MAX_NUMBER_LENGTH = 32;

    private JsonCodec() {}

    static Message parse(ByteBuf json, Message prototype) throws GrpcException {
        JsonReader in = new JsonReader(new InputStreamReader(new ByteBufInputStream(json), UTF_8));
        in.setNestingLimit(RequestFields.MAX_NESTING);
        try {
            return readMessage(in, prototype.newBuilderForType());
        } catch (IOException e) {
            throw new GrpcException(RpcCode.INVALID_ARGUMENT, "invalid JSON at " + path(in));
        } catch (IllegalStateException | IllegalArgumentException | ArithmeticException e) {
            throw new GrpcException(
                    RpcCode.INVALID_ARGUMENT,
                    Advice.join(
                            "invalid value at " + path(in),
                            "check the field's type, and encode bytes in base64"));
        }
    }

    /**
     * Returns the reader's JSON path for an error message. The path is shortened, because a field
     * name can be as long as the whole request.
     */
    private static String path(JsonReader in) {
        String path = in.getPath();
        return path.length() > MAX_PATH_LENGTH ? path.substring(0, MAX_PATH_LENGTH) + "..." : path;
    }

    private static Message readMessage(JsonReader in, Message.Builder message) throws IOException {
        in.beginObject();
        while (in.hasNext()) {
            FieldDescriptor field = field(message, in.nextName());
            if (field == null || in.peek() == JsonToken.NULL) {
                in.skipValue();
            } else if (field.isRepeated()) {
                in.beginArray();
                while (in.hasNext()) {
                    message.addRepeatedField(field, readValue(in, message, field));
                }
                in.endArray();
            } else {
                message.setField(field, readValue(in, message, field));
            }
        }
        in.endObject();
        return message.build();
    }

    private static @Nullable FieldDescriptor field(Message.Builder message, String name) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getName().equals(name) || field.getJsonName().equals(name)) {
                return field;
            }
        }
        return null;
    }

    private static Object readValue(JsonReader in, Message.Builder parent, FieldDescriptor field)
            throws IOException {
        return switch (field.getType()) {
            case MESSAGE -> readMessage(in, parent.newBuilderForField(field));
            case BOOL -> in.nextBoolean();
            case STRING -> readString(in);
            case BYTES ->
                ByteString.copyFrom(Base64.getDecoder()
                        .decode(readString(in)
                                .replace('-', '+')
                                .replace('_', '/')
                                .replace("\n", "")
                                .replace("\r", "")));
            case ENUM -> readEnum(in, field);
            case UINT64 -> Long.parseUnsignedLong(in.nextString());
            case INT64 -> readLong(in);
            default -> Math.toIntExact(readLong(in));
        };
    }

    private static String readString(JsonReader in) throws IOException {
        if (in.peek() != JsonToken.STRING) {
            throw new IllegalArgumentException("not a string");
        }
        return in.nextString();
    }

    private static long readLong(JsonReader in) throws IOException {
        String text = in.nextString();
        if (text.length() > MAX_NUMBER_LENGTH) {
            throw new IllegalArgumentException("too many digits");
        }
        return new BigDecimal(text).longValueExact();
    }

    private static EnumValueDescriptor readEnum(JsonReader in, FieldDescriptor field)
            throws IOException {
        EnumValueDescriptor value = in.peek() == JsonToken.NUMBER
                ? field.getEnumType().findValueByNumberCreatingIfUnknown(in.nextInt())
                : field.getEnumType().findValueByName(in.nextString());
        if (value == null) {
            throw new IllegalArgumentException("unknown name");
        }
        return value;
    }

    static void write(Message message, JsonWriter out) throws IOException {
        writeFields(message, out.beginObject());
        out.endObject();
    }

    static void writeFields(Message message, JsonWriter out) throws IOException {
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            writeValue(entry.getKey(), entry.getValue(), out.name(entry.getKey().getName()));
        }
    }

    static void writeValue(FieldDescriptor field, Object value, JsonWriter out) throws IOException {
        if (value instanceof List<?> elements) {
            out.beginArray();
            for (Object element : elements) {
                writeValue(field, element, out);
            }
            out.endArray();
            return;
        }
        switch (field.getType()) {
            case MESSAGE -> write((Message) value, out);
            case BOOL -> out.value((Boolean) value);
            case STRING, INT64 -> out.value(value.toString());
            case BYTES ->
                out.value(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
            case ENUM -> out.value(((EnumValueDescriptor) value).getName());
            case UINT64 -> out.value(Long.toUnsignedString((Long) value));
            case UINT32 -> out.value(Integer.toUnsignedLong((Integer) value));
            default -> out.value((Number) value);
        }
    }
}
