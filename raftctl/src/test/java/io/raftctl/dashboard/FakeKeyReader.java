package io.raftctl.dashboard;

import com.google.protobuf.ByteString;

import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.keys.kv.Branch;
import io.raftctl.keys.kv.KeyStory;
import io.raftd.protocol.wire.KeyValue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Serves a small tree of keys to a dashboard, and holds its answers until the test passes them on.
 */
public final class FakeKeyReader implements KeyReader {
    public final Map<String, List<Branch>> tree = new HashMap<>(Map.of(
            "",
                    List.of(
                            branch("registry/", 44_531, 406 << 20),
                            branch("orders/", 9_120, 8 << 20),
                            branch("version", 1, 12)),
            "registry/",
                    List.of(
                            branch("events/", 41_200, 310 << 20),
                            branch("pods/", 3_118, 96 << 20),
                            branch("leases/", 212, 88 << 10),
                            branch("flags", 1, 60))));
    public ByteString value =
            ByteString.copyFromUtf8("{\"checkout\":true,\"regions\":[\"eu\",\"us\"],\"x\":{}}");
    public int requests;
    private final List<UiEvent> answers = new ArrayList<>();

    public static Branch branch(String name, long keys, long bytes) {
        return new Branch(ByteString.copyFromUtf8(name), keys, bytes);
    }

    @Override
    public ByteString root() {
        return ByteString.EMPTY;
    }

    @Override
    public void list(ByteString prefix) {
        requests++;
        List<Branch> branches = tree.get(prefix.toStringUtf8());
        answers.add(new UiEvent.KeysListed(
                branches == null
                        ? new Listed(prefix, List.of(), "no leader")
                        : new Listed(prefix, branches, null)));
    }

    @Override
    public void read(ByteString key) {
        requests++;
        KeyValue item = KeyValue.newBuilder()
                .setKey(key)
                .setValue(value)
                .setModRevision(8214)
                .setVersion(7)
                .build();
        answers.add(new UiEvent.KeyRead(new Read(
                key, new KeyStory(item, List.of("8214 put", "8190 put", "7702 put")), null)));
    }

    public void answer(Consumer<UiEvent> dashboard) {
        answers.forEach(dashboard);
        answers.clear();
    }
}
