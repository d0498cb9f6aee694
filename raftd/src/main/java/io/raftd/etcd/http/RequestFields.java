package io.raftd.etcd.http;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;

import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;

import java.io.IOException;

/**
 * Limits the number of fields in a request, to protect the heap. The limit on a request's size is
 * not enough, because a field of two bytes can take hundreds of bytes once it is parsed.
 */
final class RequestFields {
    static final int MAX_NESTING = 100;
    private static final int MAX_FIELDS = 1 << 16;
    private static final int MIN_FIELD_BYTES = 2;

    private RequestFields() {}

    /** Parses a protobuf request, and drops its unknown fields. */
    static Message parse(byte[] body, Message prototype) throws IOException, GrpcException {
        if (body.length > MIN_FIELD_BYTES * MAX_FIELDS) {
            checkCount(
                    count(CodedInputStream.newInstance(body), prototype.getDescriptorForType(), 0));
        }
        return DiscardUnknownFieldsParser.wrap(prototype.getParserForType()).parseFrom(body);
    }

    static void checkCount(int fields) throws GrpcException {
        if (fields > MAX_FIELDS) {
            throw new GrpcException(RpcCode.INVALID_ARGUMENT, "etcdserver: request is too large");
        }
    }

    /**
     * Counts the fields, including nested fields. The count stops at the nesting depth beyond which
     * the parser refuses a message anyway.
     */
    private static int count(CodedInputStream in, Descriptor type, int depth) throws IOException {
        int fields = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            fields++;
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null
                    && field.getType() == FieldDescriptor.Type.MESSAGE
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    && depth < MAX_NESTING) {
                int outer = in.pushLimit(in.readRawVarint32());
                fields += count(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
        return fields;
    }
}
