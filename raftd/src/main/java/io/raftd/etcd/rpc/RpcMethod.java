package io.raftd.etcd.rpc;

import com.google.protobuf.Message;

import java.util.List;

/**
 * Describes one method of the etcd-compatible API, which clients can call over gRPC or as JSON.
 *
 * @param path the gRPC path, such as {@code /etcdserverpb.KV/Range}
 * @param request the default instance of the request type
 * @param jsonPaths the paths for JSON, such as {@code /v3/kv/range}
 */
public record RpcMethod(String path, Kind kind, Message request, List<String> jsonPaths) {
    /** How many messages a call carries. */
    public enum Kind {
        /** One request and one response. */
        UNARY,
        /** One request and any number of responses. */
        SERVER_STREAM,
        /** Any number of requests and responses. */
        BIDIRECTIONAL
    }

    public RpcMethod(String path, Kind kind, Message request, String... jsonPaths) {
        this(path, kind, request, List.of(jsonPaths));
    }
}
