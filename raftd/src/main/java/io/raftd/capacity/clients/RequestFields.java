package io.raftd.capacity.clients;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;

import java.io.IOException;

/**
 * Counts the fields of an encoded protobuf request, without parsing it. The node can then estimate
 * the heap that the parsed request will take, and <i>charge</i> it to the client (count it against
 * the client's limit of memory) before it is allocated. The encoded length says little about that
 * heap: a field of two bytes becomes an object when it is parsed, and another one when a request of
 * etcd's API is translated to raftd's own.
 */
public final class RequestFields {
    public static final int MAX_NESTING = 100;
    public static final int MAX_FIELDS = 1 << 16;

    /** The bytes of heap that are charged for each field, in addition to its encoded length. */
    public static final int FIELD_BYTES = 128;

    /** The length up to which the fixed charge for every request also covers its fields. */
    private static final int SHORT_BYTES = 96;

    private RequestFields() {}

    /**
     * Returns the number of fields to charge for in an encoded message, including those of nested
     * messages. It is 0 for a message of at most {@link #SHORT_BYTES} bytes.
     */
    public static int count(byte[] message, Descriptor type) throws IOException {
        return message.length <= SHORT_BYTES
                ? 0
                : count(CodedInputStream.newInstance(message), type, 0);
    }

    /**
     * Parses a message, and discards the fields that its type does not define. {@link #count}
     * cannot see what is nested in such fields, so keeping them could take more heap than was
     * charged.
     */
    public static <T extends Message> T parse(byte[] message, Parser<T> parser)
            throws InvalidProtocolBufferException {
        return DiscardUnknownFieldsParser.wrap(parser).parseFrom(message);
    }

    private static int count(CodedInputStream in, Descriptor type, int depth) throws IOException {
        int fields = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            fields++;
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean delimited = field != null
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (delimited
                    && field.getType() == FieldDescriptor.Type.MESSAGE
                    && depth < MAX_NESTING) {
                int outer = in.pushLimit(in.readRawVarint32());
                fields += count(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else if (delimited && field.isPackable()) {
                int length = in.readRawVarint32();
                in.skipRawBytes(length);
                fields += length / (FIELD_BYTES / Long.BYTES);
            } else {
                in.skipField(tag);
            }
        }
        return fields;
    }
}
