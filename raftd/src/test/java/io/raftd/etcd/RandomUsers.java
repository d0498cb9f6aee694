package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.raftd.etcd.wire.AuthStatusResponse;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.etcd.wire.DeleteRangeRequest;
import io.raftd.etcd.wire.EmptyRequest;
import io.raftd.etcd.wire.EmptyResponse;
import io.raftd.etcd.wire.LeaseTimeToLiveRequest;
import io.raftd.etcd.wire.LeaseTimeToLiveResponse;
import io.raftd.etcd.wire.NameRequest;
import io.raftd.etcd.wire.PutRequest;
import io.raftd.etcd.wire.RangeRequest;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.RoleGetResponse;
import io.raftd.etcd.wire.RoleGrantRequest;
import io.raftd.etcd.wire.RoleRequest;
import io.raftd.etcd.wire.RoleRevokeRequest;
import io.raftd.etcd.wire.RolesResponse;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.etcd.wire.UserGrantRequest;
import io.raftd.etcd.wire.UserListResponse;
import io.raftd.etcd.wire.UserPasswordRequest;
import io.raftd.etcd.wire.UserRevokeRequest;
import io.raftd.etcd.wire.WatchCreateRequest;
import io.raftd.etcd.wire.WatchRequest;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.kv.command.Transaction;
import io.raftd.protocol.Txns;
import io.raftd.server.store.TxnDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes random calls as random users, and changes the users and roles in between. It avoids what
 * the manual lists as different: empty passwords, built-in roles and lists of leases.
 */
final class RandomUsers {
    private static final List<String> USERS = List.of("root", "ann", "bob", "eve");
    private static final List<String> ROLES = List.of("root", "red", "green", "blue");
    private static final List<String> PASSWORDS = List.of("pw", "größe", "x".repeat(72));

    final AnswerLog log = new AnswerLog();
    private final EtcdTestClient client;
    private final Random random;
    private final RandomRequests requests;
    private final Map<String, String> passwords = new TreeMap<>();
    private final Map<String, String> tokens = new HashMap<>();

    /** One range for each first key, because etcd keeps a second one beside it in any order. */
    private final Map<ByteString, ByteString> ends = new HashMap<>();

    private String caller = "";
    private boolean enabled;

    RandomUsers(EtcdTestClient client, long seed) {
        this.client = client;
        random = new Random(seed);
        requests = new RandomRequests(random);
    }

    void step() throws Exception {
        if (!enabled && requests.oneIn(20)) {
            protect();
        }
        int draw = random.nextInt(100);
        if (draw < 6) {
            logIn(passwords.isEmpty() ? "ann" : any(List.copyOf(passwords.keySet())));
        } else if (draw < 32) {
            if (enabled && requests.oneIn(10)) {
                logIn("root");
            }
            become(requests.oneIn(8) ? any(USERS) : "root");
            manage();
        } else {
            become(requests.oneIn(25) ? "" : any(USERS));
            use();
        }
    }

    /** By chance alone, authentication would be off for most of a short run. */
    private void protect() throws Exception {
        become("");
        setPassword("UserAdd", "root");
        grantRole("root", "root");
        enabled = change("AuthEnable", EmptyRequest.newBuilder());
        logIn("root");
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** etcd minds a stale token even while authentication is off, and in a login. */
    private void become(String user) {
        caller = user;
        client.grpc().setMetadata("token", enabled ? tokens.getOrDefault(user, "") : "");
    }

    private void logIn(String user) throws Exception {
        become("");
        String password = requests.oneIn(16) ? "wrong" : passwords.getOrDefault(user, "none");
        var request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        log.record(request, () -> {
            var answer = auth("Authenticate", request, AuthenticateResponse.parser());
            tokens.put(user, answer.getToken());
            return EmptyResponse.getDefaultInstance();
        });
    }

    private <R> R auth(String method, Message request, Parser<R> parser) throws Exception {
        return client.grpc().call("/etcdserverpb.Auth/" + method, request, parser);
    }

    private boolean call(String what, Message request, Callable<Message> call) throws Exception {
        Message response = log.record(caller + ": " + what + " " + request, call);
        if (response != null) {
            var header = response.getDescriptorForType().findFieldByName("header");
            requests.saw(((ResponseHeader) response.getField(header)).getRevision());
        }
        return response != null;
    }

    private boolean manage(String method, Message.Builder request, Parser<? extends Message> parser)
            throws Exception {
        return call(method, request.build(), () -> auth(method, request.build(), parser));
    }

    private boolean change(String method, Message.Builder request) throws Exception {
        return manage(method, request, EmptyResponse.parser());
    }

    private void manage() throws Exception {
        String user = requests.oneIn(40) ? "" : any(USERS);
        String role = requests.oneIn(40) ? "" : any(ROLES);
        var named = NameRequest.newBuilder().setName(user);
        switch (random.nextInt(30)) {
            case 0, 1 -> enabled |= change("AuthEnable", EmptyRequest.newBuilder());
            case 2 ->
                enabled &= !(requests.oneIn(8) && change("AuthDisable", EmptyRequest.newBuilder()));
            case 3 -> setPassword("UserAdd", user);
            case 4 -> setPassword(requests.oneIn(3) ? "UserChangePassword" : "UserAdd", user);
            case 6 -> change(requests.oneIn(4) ? "UserDelete" : "UserGet", named);
            case 7, 8, 9, 10 -> grantRole(user, role);
            case 11, 12 ->
                change(
                        "UserRevokeRole",
                        UserRevokeRequest.newBuilder().setName(user).setRole(role));
            case 13, 14 -> change("RoleAdd", named.setName(role));
            case 15 ->
                change(
                        requests.oneIn(3) ? "RoleDelete" : "RoleGet",
                        RoleRequest.newBuilder().setRole(role));
            case 16 -> manage("UserGet", named, RolesResponse.parser());
            case 17 ->
                manage("RoleGet", RoleRequest.newBuilder().setRole(role), RoleGetResponse.parser());
            case 18 -> manage("UserList", EmptyRequest.newBuilder(), UserListResponse.parser());
            case 19 -> manage("RoleList", EmptyRequest.newBuilder(), RolesResponse.parser());
            case 20 -> call("AuthStatus", EmptyRequest.getDefaultInstance(), this::status);
            default -> changePermission(role);
        }
    }

    private Message status() throws Exception {
        return auth("AuthStatus", EmptyRequest.getDefaultInstance(), AuthStatusResponse.parser())
                .toBuilder()
                .clearAuthRevision()
                .build();
    }

    /** Few users may be root, or nothing would be refused. */
    private void grantRole(String user, String role) throws Exception {
        if (!role.equals("root") || user.equals("root") || requests.oneIn(6)) {
            change("UserGrantRole", UserGrantRequest.newBuilder().setUser(user).setRole(role));
        }
    }

    private void setPassword(String method, String user) throws Exception {
        String password = any(PASSWORDS);
        if (change(method, UserPasswordRequest.newBuilder().setName(user).setPassword(password))) {
            passwords.put(user, password);
        }
    }

    private void changePermission(String role) throws Exception {
        ByteString key = requests.oneIn(6) ? copyFromUtf8("\0") : requests.key();
        if (random.nextInt(3) == 0) {
            ByteString end = ends.getOrDefault(key, ByteString.EMPTY);
            change(
                    "RoleRevokePermission",
                    RoleRevokeRequest.newBuilder().setRole(role).setKey(key).setRangeEnd(end));
            return;
        }
        RoleGrantRequest.Builder grant = RoleGrantRequest.newBuilder().setName(role);
        if (!requests.oneIn(40)) {
            grant.getPermBuilder()
                    .setPermTypeValue(random.nextInt(3))
                    .setKey(key)
                    .setRangeEnd(ends.computeIfAbsent(key, first -> requests.end()));
        }
        change("RoleGrantPermission", grant);
    }

    private void use() throws Exception {
        long lease = requests.lease();
        var ofLease =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        RangeRequest range = draw(requests::range);
        PutRequest put = requests.put();
        DeleteRangeRequest delete = draw(requests::delete);
        TxnRequest txn = draw(requests::txn);
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> call("range", range, () -> client.range(range));
            case 4, 5, 6, 7, 8 -> call("put", put, () -> client.put(put));
            case 9 -> call("delete", delete, () -> client.delete(delete));
            case 10, 11, 12 -> call("txn", txn, () -> client.txn(txn));
            case 13, 14 -> call("grant", ofLease, () -> client.grant(lease, 86_400));
            case 15 -> call("revoke", ofLease, () -> client.revoke(lease));
            case 16 -> call("keep alive", ofLease, () -> client.keepAlive(lease));
            case 17 -> call("time to live", ofLease, () -> keysOf(ofLease));
            default -> {
                // etcd checks only the first key of a watch without an end.
                if (!range.getRangeEnd().equals(copyFromUtf8("\0"))) {
                    call("watch", range, () -> watch(range));
                }
            }
        }
    }

    private static <T extends Message> T draw(Supplier<T> requests) {
        return Stream.generate(requests)
                .filter(RandomUsers::hasNoEmptyRange)
                .filter(request -> !(request instanceof TxnRequest txn)
                        || txn.toString().contains("key:") && writesNoKeyTwice(txn))
                .findFirst()
                .orElseThrow();
    }

    /** Whether etcd allows an empty range depends on how the permissions are cut. */
    private static boolean hasNoEmptyRange(Object part) {
        if (!(part instanceof Message message)) {
            return !(part instanceof List<?> list)
                    || list.stream().allMatch(RandomUsers::hasNoEmptyRange);
        }
        var end = message.getDescriptorForType().findFieldByName("range_end");
        if (end == null) {
            return message.getAllFields().values().stream().allMatch(RandomUsers::hasNoEmptyRange);
        }
        var key = (ByteString)
                message.getField(message.getDescriptorForType().findFieldByName("key"));
        return Txns.range(KvTranslation.span(key, (ByteString) message.getField(end)))
                .contains(key.toByteArray());
    }

    /** Of a transaction that is denied as well, raftd says that first, and etcd second. */
    private static boolean writesNoKeyTwice(TxnRequest txn) {
        return KvValidation.check(txn, Transaction.MAX_OPERATIONS) != null
                || TxnDecoder.transaction(KvTranslation.txn(txn).build()).duplicateKey() == null;
    }

    private Message keysOf(LeaseTimeToLiveRequest request) throws Exception {
        var found = client.grpc()
                .call(
                        "/etcdserverpb.Lease/LeaseTimeToLive",
                        request,
                        LeaseTimeToLiveResponse.parser());
        return LeaseTimeToLiveResponse.newBuilder()
                .setHeader(found.getHeader())
                .addAllKeys(found.getKeysList().stream()
                        .sorted(ByteString.unsignedLexicographicalComparator())
                        .toList())
                .build();
    }

    private Message watch(RangeRequest keys) throws Exception {
        try (var stream = client.watches()) {
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(keys.getKey())
                            .setRangeEnd(keys.getRangeEnd()))
                    .build());
            return EtcdTestClient.next(stream);
        }
    }
}
