package io.raftd.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RequestOp;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each request, method and page must need, written apart from the code that decides. The lists
 * of them come from the code, so a new one has to be added here.
 */
final class AccessRules {
    /** What a call needs. For READ and WRITE, that depends on its key. */
    enum Right {
        NOTHING,
        LOGIN,
        /** Being a user, or being able to read some key. */
        SOME_READ,
        /** Being a user, or being able to write some key. */
        SOME_WRITE,
        READ,
        WRITE,
        READ_WRITE,
        WRITE_ALL,
        ADMIN;

        boolean namesKey() {
            return this == READ || this == WRITE || this == READ_WRITE;
        }
    }

    private static final Map<Right, String> RULES = Map.of(
            Right.NOTHING,
            "Authenticate Health/Check Health/Watch /version /metrics /health /livez /readyz"
                    + " /livez/serializable_read /readyz/serializable_read"
                    + " /readyz/linearizable_read /readyz/data_corruption /readyz/non_learner",
            Right.LOGIN,
            "status barrier events_read trace_read activity_read log_stats snapshot_list"
                    + " archive_read MemberList Status Alarm",
            Right.SOME_READ,
            "lease.read history.enable history.cancel LeaseTimeToLive LeaseLeases",
            Right.SOME_WRITE,
            "lease.grant lease.renew lease.revoke LeaseGrant LeaseRevoke LeaseKeepAlive",
            Right.READ,
            "get scan txn.range history.read history.watch Range Watch Leader Observe",
            Right.WRITE,
            "put delete txn.put txn.delete txn.txn Put DeleteRange Unlock",
            Right.READ_WRITE,
            "compare_and_set increment Txn Lock Campaign Proclaim Resign",
            Right.WRITE_ALL,
            "history.compact Compact",
            Right.ADMIN,
            "transfer log_read log_verify change_members snapshot_take snapshot_read restore"
                    + " snapshot_send archive_read.snapshot archive_read.log backup_made diagnose"
                    + " messages_read inject_faults member_moved restart_notice"
                    + " auth_read auth_change snapshot_confirm snapshot_upload"
                    + " Snapshot Defragment Hash HashKV AuthEnable AuthDisable AuthStatus UserAdd"
                    + " UserGet UserList UserDelete UserChangePassword UserGrantRole UserRevokeRole"
                    + " RoleAdd RoleGet RoleList RoleDelete RoleGrantPermission"
                    + " RoleRevokePermission");

    private AccessRules() {}

    static Right of(String name) {
        List<Right> found = RULES.keySet().stream()
                .filter(right ->
                        List.of(requireNonNull(RULES.get(right)).split(" ")).contains(name))
                .toList();
        assertThat(found).as("the rule for %s", name).hasSize(1);
        return found.get(0);
    }

    static String name(RpcMethod method) {
        String path = method.path();
        return path.substring(path.lastIndexOf(path.startsWith("/grpc.") ? '.' : '/') + 1);
    }

    static List<String> pages() {
        return Stream.concat(Stream.of("/version"), MonitoringPages.paths().stream())
                .toList();
    }

    /** Returns every kind of native request by name. None of them can harm the cluster. */
    static Map<String, Request> requests(String key) {
        Map<String, Request> all = new TreeMap<>();
        for (FieldDescriptor op : Request.getDescriptor().getRealOneofs().get(0).getFields()) {
            Message.Builder empty = Request.newBuilder().newBuilderForField(op);
            Map<String, Message> kinds = switch (op.getName()) {
                case "lease", "history", "archive_read" -> kindsOf(empty, key);
                case "txn" -> transactions(key);
                default -> Map.of("", filled(empty, key));
            };
            kinds.forEach((kind, body) -> all.put(
                    op.getName() + kind, Request.newBuilder().setField(op, body).build()));
        }
        all.put(
                "archive_read",
                Request.newBuilder()
                        .setArchiveRead(ArchiveRead.getDefaultInstance())
                        .build());
        return all;
    }

    private static Map<String, Message> kindsOf(Message.Builder empty, String key) {
        Map<String, Message> kinds = new TreeMap<>();
        for (FieldDescriptor kind :
                empty.getDescriptorForType().getRealOneofs().get(0).getFields()) {
            Message body = filled(empty.newBuilderForField(kind), key);
            kinds.put("." + kind.getName(), empty.clone().setField(kind, body).build());
        }
        return kinds;
    }

    /** Each operation stands in the branch that does not run, and a nested one is a put. */
    private static Map<String, Message> transactions(String key) {
        Map<String, Message> kinds = kindsOf(Txn.Op.newBuilder(), key);
        Txn.Op put = (Txn.Op) requireNonNull(kinds.get(".put"));
        kinds.put(
                ".txn",
                Txn.Op.newBuilder().setTxn(Txn.newBuilder().addThen(put)).build());
        kinds.replaceAll(
                (kind, op) -> Txn.newBuilder().addOtherwise((Txn.Op) op).build());
        return kinds;
    }

    /** Returns a request of the method that is valid, as far as etcd checks that before rights. */
    static Message request(RpcMethod method, String key) {
        ByteString bytes = ByteString.copyFromUtf8(key);
        return switch (name(method)) {
            case "Authenticate" ->
                AuthenticateRequest.newBuilder()
                        .setName("nil")
                        .setPassword(AuthCalls.passwordOf("nil"))
                        .build();
            case "Watch" ->
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes))
                        .build();
            case "Txn" ->
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(
                                        PutRequest.newBuilder().setKey(bytes).setPrevKv(true)))
                        .build();
            default -> filled(method.request().newBuilderForType(), key);
        };
    }

    private static Message filled(Message.Builder message, String key) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                continue;
            }
            if (field.getType() == FieldDescriptor.Type.BYTES
                    && field.getName().matches("key|prefix|name")) {
                message.setField(field, ByteString.copyFromUtf8(key));
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE
                    && field.getName().matches("keys|leader")) {
                message.setField(field, filled(message.newBuilderForField(field), key));
            } else if (field.getType() == FieldDescriptor.Type.STRING
                    && field.getName().matches("target|name")) {
                message.setField(field, "nobody");
            }
        }
        return message.build();
    }

    static String json(Object value) {
        if (value instanceof Message message) {
            return message.getAllFields().entrySet().stream()
                    .map(field -> "\"" + field.getKey().getName() + "\":" + json(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(AccessRules::json).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof String text) {
            return "\"" + text + "\"";
        }
        return value instanceof ByteString bytes
                ? "\"" + Base64.getEncoder().encodeToString(bytes.toByteArray()) + "\""
                : value.toString();
    }
}
