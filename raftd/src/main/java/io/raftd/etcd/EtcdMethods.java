package io.raftd.etcd;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcMethod;
import io.raftd.etcd.rpc.RpcMethod.Kind;
import io.raftd.etcd.wire.AlarmRequest;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.CampaignRequest;
import io.raftd.etcd.wire.CompactionRequest;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.EmptyRequest;
import io.raftd.etcd.wire.HashRequest;
import io.raftd.etcd.wire.HealthCheckRequest;
import io.raftd.etcd.wire.LeaderRequest;
import io.raftd.etcd.wire.LeaseGrantRequest;
import io.raftd.etcd.wire.LeaseKeepAliveRequest;
import io.raftd.etcd.wire.LeaseLeasesRequest;
import io.raftd.etcd.wire.LeaseRevokeRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LockRequest;
import io.raftd.etcd.wire.MemberListRequest;
import io.raftd.etcd.wire.NameRequest;
import io.raftd.etcd.wire.ProclaimRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.ResignRequest;
import io.raftd.etcd.wire.RoleGrantRequest;
import io.raftd.etcd.wire.RoleRequest;
import io.raftd.etcd.wire.RoleRevokeRequest;
import io.raftd.etcd.wire.SnapshotRequest;
import io.raftd.etcd.wire.StatusRequest;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.UnlockRequest;
import io.raftd.etcd.wire.UserAddRequest;
import io.raftd.etcd.wire.UserGrantRequest;
import io.raftd.etcd.wire.UserPasswordRequest;
import io.raftd.etcd.wire.UserRevokeRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.security.Permissions.Need;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The methods of etcd's API that raftd supports, and the class that serves each. */
final class EtcdMethods {
    private final IdentityHashMap<RpcMethod, Function<EtcdCall, RpcListener>> services =
            new IdentityHashMap<>();

    EtcdMethods() {
        addKeys();
        addLeases();
        addCluster();
        addAuth();
        addProbes();
        addElections();
    }

    List<RpcMethod> list() {
        return List.copyOf(services.keySet());
    }

    RpcListener serve(EtcdCall call) {
        return requireNonNull(services.get(call.rpc().method())).apply(call);
    }

    private void addKeys() {
        String kv = "/etcdserverpb.KV/";
        unary(kv + "Range", RangeRequest.getDefaultInstance(), KvService::range, "/v3/kv/range");
        unary(kv + "Put", PutRequest.getDefaultInstance(), KvService::put, "/v3/kv/put");
        unary(
                kv + "DeleteRange",
                DeleteRangeRequest.getDefaultInstance(),
                KvService::deleteRange,
                "/v3/kv/deleterange");
        unary(kv + "Txn", TxnRequest.getDefaultInstance(), KvService::txn, "/v3/kv/txn");
        unary(
                kv + "Compact",
                CompactionRequest.getDefaultInstance(),
                KvService::compact,
                "/v3/kv/compaction");
        add(
                "/etcdserverpb.Watch/Watch",
                Kind.BIDIRECTIONAL,
                WatchRequest.getDefaultInstance(),
                WatchStream::new,
                "/v3/watch");
    }

    private void addLeases() {
        String lease = "/etcdserverpb.Lease/Lease";
        unary(
                lease + "Grant",
                LeaseGrantRequest.getDefaultInstance(),
                LeaseService::grant,
                "/v3/lease/grant");
        unary(
                lease + "Revoke",
                LeaseRevokeRequest.getDefaultInstance(),
                LeaseService::revoke,
                "/v3/lease/revoke",
                "/v3/kv/lease/revoke");
        unary(
                lease + "TimeToLive",
                LeaseTimeToLiveRequest.getDefaultInstance(),
                LeaseLists::timeToLive,
                "/v3/lease/timetolive",
                "/v3/kv/lease/timetolive");
        unary(
                lease + "Leases",
                LeaseLeasesRequest.getDefaultInstance(),
                (call, _) -> LeaseLists.leases(call),
                "/v3/lease/leases",
                "/v3/kv/lease/leases");
        add(
                lease + "KeepAlive",
                Kind.BIDIRECTIONAL,
                LeaseKeepAliveRequest.getDefaultInstance(),
                KeepAliveStream::new,
                "/v3/lease/keepalive");
    }

    private void addCluster() {
        String maintenance = "/etcdserverpb.Maintenance/";
        unary(
                "/etcdserverpb.Cluster/MemberList",
                MemberListRequest.getDefaultInstance(),
                needing(Need.LOGIN, ClusterService::memberList),
                "/v3/cluster/member/list");
        unary(
                maintenance + "Status",
                StatusRequest.getDefaultInstance(),
                needing(Need.LOGIN, (call, _) -> ClusterService.status(call)),
                "/v3/maintenance/status");
        unary(
                maintenance + "Alarm",
                AlarmRequest.getDefaultInstance(),
                ClusterService::alarm,
                "/v3/maintenance/alarm");
        add(
                maintenance + "Snapshot",
                Kind.SERVER_STREAM,
                SnapshotRequest.getDefaultInstance(),
                SnapshotStream::new,
                "/v3/maintenance/snapshot");
        unary(
                maintenance + "Hash",
                EmptyRequest.getDefaultInstance(),
                (call, _) -> HashService.hash(call, 0, false),
                "/v3/maintenance/hash");
        unary(
                maintenance + "HashKV",
                HashRequest.getDefaultInstance(),
                (call, request) -> HashService.hash(call, request.getRevision(), true),
                "/v3/maintenance/hashkv");
        // The state has no gaps that a defragmentation could close.
        unary(
                maintenance + "Defragment",
                EmptyRequest.getDefaultInstance(),
                needing(Need.MANAGEMENT, (call, _) -> call.replyEmpty()),
                "/v3/maintenance/defragment");
    }

    /** Guards a method that sends no native request, whose rule would otherwise apply. */
    private static <T> BiConsumer<EtcdCall, T> needing(Need need, BiConsumer<EtcdCall, T> service) {
        return (call, request) -> call.require(need, () -> service.accept(call, request));
    }

    private void addAuth() {
        NameRequest name = NameRequest.getDefaultInstance();
        RoleRequest role = RoleRequest.getDefaultInstance();
        auth(
                "Authenticate",
                "authenticate",
                AuthenticateRequest.getDefaultInstance(),
                AuthService::authenticate);
        auth("AuthEnable", "enable", AuthService::enable);
        auth("AuthDisable", "disable", AuthService::disable);
        auth("AuthStatus", "status", AuthService::status);
        auth("UserList", "user/list", AuthService::listUsers);
        auth("UserGet", "user/get", name, AuthService::getUser);
        auth("UserAdd", "user/add", UserAddRequest.getDefaultInstance(), AuthService::addUser);
        auth("UserDelete", "user/delete", name, AuthService::deleteUser);
        auth(
                "UserChangePassword",
                "user/changepw",
                UserPasswordRequest.getDefaultInstance(),
                AuthService::changePassword);
        auth(
                "UserGrantRole",
                "user/grant",
                UserGrantRequest.getDefaultInstance(),
                AuthService::grantRole);
        auth(
                "UserRevokeRole",
                "user/revoke",
                UserRevokeRequest.getDefaultInstance(),
                AuthService::revokeRole);
        auth("RoleList", "role/list", AuthService::listRoles);
        auth("RoleGet", "role/get", role, AuthService::getRole);
        auth("RoleAdd", "role/add", name, AuthService::addRole);
        auth("RoleDelete", "role/delete", role, AuthService::deleteRole);
        auth(
                "RoleGrantPermission",
                "role/grant",
                RoleGrantRequest.getDefaultInstance(),
                AuthService::grantPermission);
        auth(
                "RoleRevokePermission",
                "role/revoke",
                RoleRevokeRequest.getDefaultInstance(),
                AuthService::revokePermission);
    }

    private void auth(String method, String json, Consumer<EtcdCall> service) {
        auth(method, json, EmptyRequest.getDefaultInstance(), (call, _) -> service.accept(call));
    }

    private <T extends Message> void auth(
            String method, String json, T type, BiConsumer<EtcdCall, T> service) {
        unary("/etcdserverpb.Auth/" + method, type, service, "/v3/auth/" + json);
    }

    private void addProbes() {
        String health = "/grpc.health.v1.Health/";
        HealthCheckRequest type = HealthCheckRequest.getDefaultInstance();
        unary(health + "Check", type, ProbeService::check);
        add(
                health + "Watch",
                Kind.SERVER_STREAM,
                type,
                call -> request -> ProbeService.watch(call, (HealthCheckRequest) request));
    }

    private void addElections() {
        String election = "/v3electionpb.Election/";
        add(
                "/v3lockpb.Lock/Lock",
                Kind.UNARY,
                LockRequest.getDefaultInstance(),
                QueueWaiter::new,
                "/v3/lock/lock");
        unary(
                "/v3lockpb.Lock/Unlock",
                UnlockRequest.getDefaultInstance(),
                ElectionService::unlock,
                "/v3/lock/unlock");
        add(
                election + "Campaign",
                Kind.UNARY,
                CampaignRequest.getDefaultInstance(),
                QueueWaiter::new,
                "/v3/election/campaign");
        unary(
                election + "Proclaim",
                ProclaimRequest.getDefaultInstance(),
                ElectionService::proclaim,
                "/v3/election/proclaim");
        unary(
                election + "Leader",
                LeaderRequest.getDefaultInstance(),
                ElectionService::leader,
                "/v3/election/leader");
        add(
                election + "Observe",
                Kind.SERVER_STREAM,
                LeaderRequest.getDefaultInstance(),
                ElectionObserver::new,
                "/v3/election/observe");
        unary(
                election + "Resign",
                ResignRequest.getDefaultInstance(),
                ElectionService::resign,
                "/v3/election/resign");
    }

    @SuppressWarnings("unchecked") // the transport parses each request as the method's type
    private <T extends Message> void unary(
            String path, T type, BiConsumer<EtcdCall, T> service, String... json) {
        add(path, Kind.UNARY, type, call -> request -> service.accept(call, (T) request), json);
    }

    private void add(
            String path,
            Kind kind,
            Message type,
            Function<EtcdCall, RpcListener> service,
            String... json) {
        services.put(new RpcMethod(path, kind, type, json), service);
    }
}
