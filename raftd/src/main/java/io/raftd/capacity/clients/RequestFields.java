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
 * Tells what a request will cost on the heap before it is parsed. Its length says little about
 * that, because a field of two bytes becomes an object, and then another when it is translated.
 */
public final class RequestFields {
    public static final int MAX_NESTING = 100;
    public static final int MAX_FIELDS = 1 << 16;

    /** The memory that is charged for each field, besides its bytes. */
    public static final int FIELD_BYTES = 128;

    /** The fixed charge for a request covers the fields of one that is at most this long. */
    private static final int SHORT_BYTES = 96;

    private RequestFields() {}

    /** Returns how many fields of a protobuf message are charged for, including nested ones. */
    public static int count(byte[] message, Descriptor type) throws IOException {
        return message.length <= SHORT_BYTES
                ? 0
                : count(CodedInputStream.newInstance(message), type, 0);
    }

    /** Parses a message without its unknown fields, which {@link #count} does not look into. */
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
