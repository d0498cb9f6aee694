package io.raftd.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.SharedElements;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes a large message as JSON, in one pass. The text equals that of {@link JsonCodec}. */
final class JsonEncoder implements PieceEncoder, MessagePass.Visitor {
    /** The cost of an element and of a character, which is higher than with protobuf. */
    private static final int ELEMENT_COST = 8 * WorkBudget.KEY;

    private static final int CHARACTER_COST = 2;

    private final StringWriter text = new StringWriter();
    private final JsonWriter json = new JsonWriter(text);
    private final Consumer<ByteBuf> output;
    private final String suffix;
    private final MessagePass pass;

    /** Whether the large field of the innermost message has had an element yet. */
    private boolean named;

    /** For each open message: whether its large field is an array. */
    private final ArrayDeque<Boolean> repeated = new ArrayDeque<>(2);

    private boolean begun;

    /** {@code prefix} and {@code suffix} enclose the message. */
    JsonEncoder(LargeMessage message, String prefix, String suffix, Consumer<ByteBuf> output) {
        this.output = output;
        this.suffix = suffix;
        text.write(prefix);
        pass = new MessagePass(message, this);
    }

    @Override
    public boolean encode(WorkBudget budget) {
        boolean complete = pass.advance(budget);
        StringBuffer piece = text.append(complete ? suffix : "").getBuffer();
        if (piece.length() > 0) {
            begun = true;
            output.accept(Unpooled.wrappedBuffer(piece.toString().getBytes(UTF_8)));
            piece.setLength(0);
            piece.trimToSize();
        }
        return complete;
    }

    @Override
    public boolean hasBegun() {
        return begun;
    }

    @Override
    public void begin(@Nullable LargeMessage parent, LargeMessage message) {
        try {
            if (parent != null) {
                name(parent);
            }
            JsonCodec.writeFields(message.head(), json.beginObject());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        repeated.push(field(message).isRepeated());
        named = false;
    }

    @Override
    public long element(LargeMessage parent, Object element) {
        int before = text.getBuffer().length();
        try {
            if (!(element instanceof SharedElements shared)) {
                JsonCodec.writeValue(field(parent), element, name(parent));
            } else if (!shared.isEmpty()) {
                name(parent).jsonValue(shared.json(JsonEncoder::joined));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ELEMENT_COST + (long) CHARACTER_COST * (text.getBuffer().length() - before);
    }

    @Override
    public void end(@Nullable LargeMessage parent, @Nullable Message tail) {
        try {
            if (repeated.pop() && named) {
                json.endArray();
            }
            if (tail != null) {
                JsonCodec.writeFields(tail, json);
            }
            json.endObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        named = true;
    }

    /** Names the large field before its first element. A field without elements is left out. */
    private JsonWriter name(LargeMessage message) throws IOException {
        if (!named) {
            named = true;
            json.name(field(message).getName());
            if (field(message).isRepeated()) {
                json.beginArray();
            }
        }
        return json;
    }

    private static FieldDescriptor field(LargeMessage message) {
        return message.head().getDescriptorForType().findFieldByNumber(message.field());
    }

    private static String joined(List<? extends Message> messages) {
        StringWriter joined = new StringWriter();
        try {
            for (Message message : messages) {
                joined.write(joined.getBuffer().length() == 0 ? "" : ",");
                JsonCodec.write(message, new JsonWriter(joined));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return joined.toString();
    }
}
