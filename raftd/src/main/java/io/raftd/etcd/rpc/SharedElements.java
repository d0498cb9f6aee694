package io.raftd.etcd.rpc;

import com.google.protobuf.Message;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Elements of a repeated field that go to many clients. They are encoded once for each protocol.
 */
public final class SharedElements {
    private final List<? extends Message> messages;
    private byte @Nullable [] protobuf;
    private @Nullable String json;

    public SharedElements(List<? extends Message> messages) {
        this.messages = messages;
    }

    public boolean isEmpty() {
        return messages.isEmpty();
    }

    public byte[] protobuf(Function<List<? extends Message>, byte[]> encoder) {
        if (protobuf == null) {
            protobuf = encoder.apply(messages);
        }
        return protobuf;
    }

    public String json(Function<List<? extends Message>, String> encoder) {
        if (json == null) {
            json = encoder.apply(messages);
        }
        return json;
    }
}
