package io.raftctl.storage.keys;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * Recognizes what kube-apiserver has stored. The value decides, because the prefix of its keys is a
 * setting, and other programs use {@code /registry/} too.
 */
final class KubernetesObjects {
    /** How protobuf, encrypted and CBOR objects begin. */
    private static final List<ByteString> BINARY =
            List.of(copyFromUtf8("k8s\0"), copyFromUtf8("k8s:enc:"), ByteString.fromHex("d9d9f7"));

    private static final ByteString JSON = copyFromUtf8("{\"");
    private static final ByteString ROOT = copyFromUtf8("/");

    private KubernetesObjects() {}

    static boolean isOne(ByteString key, ByteString value) {
        return key.startsWith(ROOT)
                && (BINARY.stream().anyMatch(value::startsWith)
                        || value.startsWith(JSON) && isJsonObject(value.toStringUtf8()));
    }

    private static boolean isJsonObject(String json) {
        return json.contains("\"apiVersion\":\"") && json.contains("\"creationTimestamp\":\"");
    }
}
