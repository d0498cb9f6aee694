package io.raftctl.backup.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.raftctl.cli.Failure;
import io.raftd.client.ClientOptions;
import io.raftd.etcd.client.GrpcClient;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.etcd.wire.AuthenticateResponse;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.tls.TlsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connection through which an import or an export calls an etcd cluster. If one member fails,
 * the call is retried on the next member, so each call must be safe to repeat.
 */
final class EtcdConnection implements AutoCloseable {
    /** This is twice the largest value that raftd takes, and fits a small heap. */
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    private final ClientOptions options;
    private final @Nullable AuthenticateRequest login;
    private @Nullable GrpcClient client;
    private int current;
    private boolean loggedIn;

    /** Some calls to one member. */
    @FunctionalInterface
    interface Exchange<R> {
        R with(GrpcClient member) throws GrpcException, InterruptedException;
    }

    EtcdConnection(ClientOptions options, @Nullable AuthenticateRequest login) {
        this.options = options;
        this.login = login;
    }

    /**
     * Returns etcd's answer. Throws a {@link Failure} if no member answers.
     *
     * @throws GrpcException if etcd refuses the call
     */
    <R> R call(String method, Message request, Parser<R> parser) throws GrpcException {
        return attempt(member -> member.call("/etcdserverpb." + method, request, parser));
    }

    /** Works like {@link #call}, and repeats the whole exchange if a member fails. */
    <R> R attempt(Exchange<R> exchange) throws GrpcException {
        List<Failure.Endpoint> causes = new ArrayList<>();
        while (causes.size() < options.endpoints().size()) {
            Endpoint endpoint = options.endpoints().get(current);
            boolean reused = client != null;
            try {
                return exchange.with(connect(endpoint));
            } catch (IOException e) {
                if (e instanceof GrpcException refusal && !isTemporary(refusal)) {
                    throw refusal;
                }
                close();
                // A reused connection, or its login token, may simply have expired. Its failure is
                // therefore not counted, and the same member is tried again after the others.
                if (!reused) {
                    causes.add(new Failure.Endpoint(endpoint.toString(), cause(e)));
                }
                current = (current + 1) % options.endpoints().size();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
            }
        }
        throw new Failure(ErrorCode.UNREACHABLE, "cannot reach etcd", causes)
                .withNext("check --endpoints; if etcd uses TLS, check --cacert, --cert and --key");
    }

    private static String cause(IOException e) {
        TlsException tls = TlsException.within(e);
        return tls == null ? String.valueOf(e.getMessage()) : tls.advice().problem();
    }

    private static boolean isTemporary(GrpcException e) {
        return switch (e.status().code()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, UNAUTHENTICATED -> true;
            default -> false;
        };
    }

    private GrpcClient connect(Endpoint endpoint) throws IOException, InterruptedException {
        if (client == null) {
            client = GrpcClient.connect(endpoint, options.tls(), options.timeout());
            client.limitResponses(MAX_RESPONSE_BYTES);
            if (login != null) {
                checkMayCarryPassword(client, endpoint);
                logIn(client, login);
            }
        }
        return client;
    }

    private void checkMayCarryPassword(GrpcClient member, Endpoint endpoint) {
        if (options.tls() == null && !options.plainPasswords() && !member.isLoopback()) {
            close();
            throw new Failure(
                            ErrorCode.DENIED,
                            "the password was not sent to etcd at " + endpoint
                                    + ", because the connection does not use TLS")
                    .withNext("add --cacert FILE, or on a trusted network use http://" + endpoint);
        }
    }

    private void logIn(GrpcClient member, AuthenticateRequest request)
            throws GrpcException, InterruptedException {
        try {
            AuthenticateResponse granted = member.call(
                    "/etcdserverpb.Auth/Authenticate", request, AuthenticateResponse.parser());
            member.setMetadata("token", granted.getToken());
            loggedIn = true;
        } catch (GrpcException e) {
            // This code says that authentication is off. etcdctl then goes on too.
            if (e.status().code() != RpcCode.FAILED_PRECONDITION) {
                throw e;
            }
        }
    }

    boolean isLoggedIn() {
        return loggedIn;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
