package io.raftd.server.call;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Puts protobuf messages together from encoded parts. A large answer can thus be encoded a slice at
 * a time, and the same bytes can go into many answers.
 */
public final class WireBytes {
    private WireBytes() {}

    /** Returns a field whose content is an encoded message. The content is not copied. */
    public static ByteString field(int number, ByteString content) {
        byte[] start = new byte
                [CodedOutputStream.computeTagSize(number)
                        + CodedOutputStream.computeUInt32SizeNoTag(content.size())];
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(start);
            out.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(content.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return unsafeWrap(start).concat(content);
    }
}
