package io.raftd.etcd;

import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.kv.command.Declined;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import io.raftd.read.Readers;
import io.raftd.security.Denial;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.ResultEncoder;
import io.raftd.text.Advice;
import io.raftd.text.TerminalText;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The errors that raftd returns from its etcd-compatible API. The messages that begin with
 * "etcdserver" must not change, because clients recognize errors by comparing these messages.
 */
final class EtcdErrors {
    static final RpcStatus EMPTY_KEY = invalid("key is not provided");
    static final RpcStatus KEY_NOT_FOUND = invalid("key not found");
    static final RpcStatus VALUE_PROVIDED = invalid("value is provided");
    static final RpcStatus LEASE_PROVIDED = invalid("lease is provided");
    static final RpcStatus INVALID_SORT = invalid("invalid sort option");
    static final RpcStatus TOO_MANY_OPERATIONS = invalid("too many operations in txn request");
    static final RpcStatus REQUEST_TOO_LARGE = invalid("request is too large");
    static final RpcStatus TTL_TOO_LARGE = error(RpcCode.OUT_OF_RANGE, "too large lease TTL");
    static final RpcStatus LEASE_NOT_FOUND = error(RpcCode.NOT_FOUND, "requested lease not found");
    static final RpcStatus DENIED = error(RpcCode.PERMISSION_DENIED, "permission denied");
    static final RpcStatus NO_AUTHENTICATION =
            error(RpcCode.FAILED_PRECONDITION, "authentication is not enabled");
    static final RpcStatus NO_USER = invalid("user name is empty");
    static final RpcStatus NO_ROLE = invalid("role name is empty");
    static final RpcStatus NO_PERMISSION = invalid("permission not given");
    static final RpcStatus INVALID_MANAGEMENT = invalid("invalid auth management");
    static final RpcStatus WRONG_LOGIN =
            invalid("authentication failed, invalid user ID or password");
    static final RpcStatus NO_LEADER = error(RpcCode.UNAVAILABLE, "no leader");
    static final RpcStatus REVISION_GONE = new RpcStatus(
            RpcCode.UNAVAILABLE,
            "raftd: the revision being read is no longer available: either this node has"
                    + " installed a snapshot, or the values overwritten during the read no longer"
                    + " fit in the memory for open reads");
    /**
     * Ends a stream that has lost a right. Clients then log in and create their watches again, and
     * only those are refused that a node which has caught up refuses.
     */
    static final RpcStatus RIGHTS_CHANGED =
            new RpcStatus(RpcCode.UNAVAILABLE, "raftd: the users or roles have changed");

    static final RpcStatus OUTCOME_LOST = new RpcStatus(
            RpcCode.UNKNOWN,
            Advice.join(
                    "raftd: the transaction ran, but the leader did not have enough memory to"
                            + " return its results",
                    "read the keys to see what the transaction changed"));

    private EtcdErrors() {}

    /** Returns the error of a call that has written, but cannot return the keys it asked for. */
    static RpcStatus resultLost(RpcStatus cause) {
        return new RpcStatus(
                RpcCode.UNKNOWN,
                Advice.join(
                        "raftd: the write took effect, but its result was lost (" + cause.message()
                                + ")",
                        "read the keys in a separate request"));
    }

    static RpcStatus of(Readers.Loss loss) {
        return new RpcStatus(RpcCode.UNAVAILABLE, "raftd: " + loss.text());
    }

    static RpcStatus of(Declined declined) {
        return of(ResultEncoder.declined(declined).build());
    }

    /** Translates an error response of raftd's own protocol to an etcd error. */
    static RpcStatus of(Response response) {
        return switch (response.getRejection().getCause()) {
            case COMPACTED ->
                error(RpcCode.OUT_OF_RANGE, "mvcc: required revision has been compacted");
            case FUTURE_REVISION ->
                error(RpcCode.OUT_OF_RANGE, "mvcc: required revision is a future revision");
            case LEASE_NOT_FOUND -> LEASE_NOT_FOUND;
            case LEASE_EXISTS -> error(RpcCode.FAILED_PRECONDITION, "lease already exists");
            case KEY_NOT_FOUND -> KEY_NOT_FOUND;
            case DUPLICATE_KEY -> invalid("duplicate key given in txn request");
            case OLD_RIGHTS ->
                new RpcStatus(RpcCode.UNAVAILABLE, "raftd: " + response.getMessage());
            case NO_LOGIN -> NO_USER;
            case INVALID_LOGIN -> error(RpcCode.UNAUTHENTICATED, "invalid auth token");
            case USER_EXISTS -> unmet("user name already exists");
            case USER_NOT_FOUND -> unmet("user name not found");
            case ROLE_EXISTS -> unmet("role name already exists");
            case ROLE_NOT_FOUND -> unmet("role name not found");
            case ROLE_NOT_GRANTED -> unmet("role is not granted to the user");
            case PERMISSION_NOT_GRANTED -> unmet("permission is not granted to the role");
            case NO_ROOT_USER -> unmet("root user does not exist");
            case NO_ROOT_ROLE -> unmet("root user does not have root role");
            case ROOT_IS_NEEDED -> INVALID_MANAGEMENT;
            default -> byCode(response);
        };
    }

    static RpcStatus of(Denial denial) {
        return of(ClientResponse.denied(denial).response());
    }

    /** Returns an error as etcd puts it into the answer that cancels a watch. */
    static String cancelReason(RpcStatus error) {
        String code = Stream.of(error.code().name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + error.message();
    }

    private static RpcStatus unmet(String text) {
        return error(RpcCode.FAILED_PRECONDITION, text);
    }

    private static RpcStatus byCode(Response response) {
        ErrorCode code = ErrorCode.of(response.getCode());
        String own = "raftd: " + response.getMessage();
        return switch (code == null ? ErrorCode.FAILED : code) {
            case NO_LEADER -> NO_LEADER;
            case NOT_LEADER -> error(RpcCode.UNAVAILABLE, "leader changed");
            case NO_QUORUM, UNKNOWN_OUTCOME -> error(RpcCode.UNAVAILABLE, "request timed out");
            case NO_SPACE, STATE_FULL ->
                error(RpcCode.RESOURCE_EXHAUSTED, "mvcc: database space exceeded")
                        .because(response.getMessage());
            case BUSY -> RpcStatus.BUSY.because(response.getMessage());
            case DENIED -> DENIED;
            case TOO_LARGE -> REQUEST_TOO_LARGE;
            case INVALID -> new RpcStatus(RpcCode.INVALID_ARGUMENT, own);
            case REFUSED -> new RpcStatus(RpcCode.FAILED_PRECONDITION, own);
            default -> new RpcStatus(RpcCode.UNKNOWN, own);
        };
    }

    /**
     * Returns the error for a gRPC or JSON path that raftd does not serve. The error names the
     * raftctl command to use instead.
     */
    static RpcStatus unimplemented(String path) {
        String method = path.startsWith("/v3/") ? path : path.substring(path.lastIndexOf('/') + 1);

        String command = switch (method) {
            case "MemberAdd", "/v3/cluster/member/add" -> "member add";
            case "MemberRemove", "/v3/cluster/member/remove" -> "member remove";
            case "MemberUpdate", "/v3/cluster/member/update" -> "member update";
            case "MemberPromote", "/v3/cluster/member/promote" -> "member promote";
            case "MoveLeader", "/v3/maintenance/transfer-leadership" -> "leader transfer";
            case "Alarm" -> "doctor";
            case "Downgrade", "/v3/maintenance/downgrade" -> "version";
            default -> "--help";
        };
        return new RpcStatus(
                RpcCode.UNIMPLEMENTED,
                Advice.join(
                        "raftd does not support this " + TerminalText.escape(method) + " request",
                        "raftctl " + command));
    }

    private static RpcStatus invalid(String text) {
        return error(RpcCode.INVALID_ARGUMENT, text);
    }

    private static RpcStatus error(RpcCode code, String text) {
        return new RpcStatus(code, "etcdserver: " + text);
    }
}
