package io.raftd.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.Message;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.etcd.wire.EmptyRequest;
import io.raftd.etcd.wire.EmptyResponse;
import io.raftd.etcd.wire.NameRequest;
import io.raftd.etcd.wire.RoleGrantRequest;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.UserAddRequest;
import io.raftd.etcd.wire.UserGrantRequest;
import io.raftd.fixture.EtcdTestClient;

/** Manages users and roles through etcd's API. Each user's password is {@link #passwordOf} it. */
record AuthCalls(EtcdTestClient client) {
    static String passwordOf(String user) {
        return "secret-of-" + user;
    }

    void call(String method, Message.Builder request) throws Exception {
        client.grpc().call("/etcdserverpb.Auth/" + method, request.build(), EmptyResponse.parser());
    }

    void addUser(String name, String... roles) throws Exception {
        call("UserAdd", UserAddRequest.newBuilder().setName(name).setPassword(passwordOf(name)));
        for (String role : roles) {
            grant(name, role);
        }
    }

    void grant(String user, String role) throws Exception {
        call("UserGrantRole", UserGrantRequest.newBuilder().setUser(user).setRole(role));
    }

    void addRole(String name, RolePermission.Type type, String prefix) throws Exception {
        call("RoleAdd", NameRequest.newBuilder().setName(name));
        call(
                "RoleGrantPermission",
                RoleGrantRequest.newBuilder()
                        .setName(name)
                        .setPerm(RolePermission.newBuilder()
                                .setPermType(type)
                                .setKey(copyFromUtf8(prefix))
                                .setRangeEnd(EtcdTestClient.prefix(prefix).getRangeEnd())));
    }

    /** Adds root, turns authentication on, and goes on as root. */
    void protect() throws Exception {
        addUser("root", "root");
        call("AuthEnable", EmptyRequest.newBuilder());
        logIn("root");
    }

    String tokenOf(String user) throws Exception {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(passwordOf(user));
        return client.grpc()
                .call(
                        "/etcdserverpb.Auth/Authenticate",
                        request.build(),
                        AuthenticateResponse.parser())
                .getToken();
    }

    void logIn(String user) throws Exception {
        client.grpc().setMetadata("token", tokenOf(user));
    }
}
