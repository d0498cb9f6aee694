package io.raftd.server.call;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import io.raftd.accounts.Accounts;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.CommandResult.Executed;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.TransactionResult;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.List;

/**
 * Converts results from the key-value store to the wire format of responses. It handles
 * transactions, lease operations, and reads of the history of changes to keys.
 */
public final class ResultEncoder {
    private ResultEncoder() {}

    /**
     * Converts the summary of a transaction. A client that retries a completed transaction gets
     * only this summary, because the store does not keep the detailed results.
     */
    public static Response.Builder executed(Executed summary) {
        return Response.newBuilder().setTxn(summary(summary).setResultsOmitted(true));
    }

    public static Response.Builder transaction(TransactionResult result) {
        return Response.newBuilder().setTxn(detailed(result));
    }

    private static TxnResult.Builder summary(Executed summary) {
        TxnResult.Builder wire = TxnResult.newBuilder()
                .setRevision(summary.revision())
                .setDeleted(summary.deleted());
        return summary.failed() == Executed.NONE_FAILED
                ? wire
                : wire.setFailedCompare(summary.failed());
    }

    private static TxnResult.Builder detailed(TransactionResult result) {
        TxnResult.Builder wire = summary(result.summary());
        for (TransactionResult.OpResult op : result.results()) {
            TxnResult.OpResult.Builder one = TxnResult.OpResult.newBuilder()
                    .setRevision(op.revision())
                    .setCount(op.count())
                    .setMore(op.more());
            op.items().forEach(item -> one.addItems(item(item)));
            wire.addResults(op.nested() == null ? one : one.setTxn(detailed(op.nested())));
        }
        return wire;
    }

    public static KeyValue.Builder item(Item item) {
        return KeyValue.newBuilder()
                .setKey(unsafeWrap(item.key()))
                .setValue(unsafeWrap(item.value()))
                .setCreateRevision(item.createRevision())
                .setModRevision(item.modRevision())
                .setVersion(item.version())
                .setLease(item.lease());
    }

    public static Response.Builder leases(List<LeaseInfo> leases, boolean more, long revision) {
        LeaseList.Builder wire = LeaseList.newBuilder().setRevision(revision).setMore(more);
        for (LeaseInfo lease : leases) {
            LeaseList.Entry.Builder entry = LeaseList.Entry.newBuilder()
                    .setId(lease.id())
                    .setTtlMs(lease.ttlMs())
                    .setRemainingMs(lease.remainingMs());
            lease.keys().forEach(key -> entry.addKeys(unsafeWrap(key)));
            wire.addLeases(entry);
        }
        return Response.newBuilder().setLeases(wire);
    }

    public static ChangePage.Builder changes(List<Change> changes, boolean previous) {
        ChangePage.Builder wire = ChangePage.newBuilder();
        for (Change change : changes) {
            ChangePage.KeyChange.Builder one = ChangePage.KeyChange.newBuilder()
                    .setItem(
                            change.item() == null
                                    ? KeyValue.newBuilder()
                                            .setKey(unsafeWrap(change.key()))
                                            .setModRevision(change.revision())
                                    : item(change.item()));
            wire.addChanges(
                    previous && change.previous() != null
                            ? one.setPrevious(item(change.previous()))
                            : one);
        }
        return wire;
    }

    public static Response.Builder declined(Declined declined) {
        long revision = declined.revision();
        Response.Builder response = switch (declined.cause()) {
            case COMPACTED ->
                rejected(
                        ErrorCode.NOT_FOUND,
                        Rejection.Cause.COMPACTED,
                        "the requested revision has been compacted;"
                                + " the history begins at revision " + revision);
            case FUTURE_REVISION ->
                rejected(
                        ErrorCode.NOT_FOUND,
                        Rejection.Cause.FUTURE_REVISION,
                        "the requested revision is in the future; the newest revision is "
                                + revision);
            case LEASE_NOT_FOUND ->
                rejected(
                        ErrorCode.NOT_FOUND,
                        Rejection.Cause.LEASE_NOT_FOUND,
                        "the lease does not exist or has expired");
            case LEASE_EXISTS ->
                rejected(
                        ErrorCode.COMPARE_FAILED,
                        Rejection.Cause.LEASE_EXISTS,
                        "a lease with that id already exists");
            case KEY_NOT_FOUND ->
                rejected(
                        ErrorCode.NOT_FOUND,
                        Rejection.Cause.KEY_NOT_FOUND,
                        "the key does not exist");
            case LOCK_LOST ->
                rejected(
                        ErrorCode.COMPARE_FAILED,
                        Rejection.Cause.LOCK_LOST,
                        Advice.of("the lock is no longer held").withoutEffect());
            case FOREIGN_LEASE ->
                rejected(
                        ErrorCode.DENIED,
                        Rejection.Cause.OUTSIDE_PREFIX,
                        "the lease is attached to keys that this client is not allowed to write");
            case USER_EXISTS -> like(declined, ErrorCode.COMPARE_FAILED, "the user already exists");
            case USER_NOT_FOUND ->
                like(declined, ErrorCode.NOT_FOUND, "no such user", Step.run("user", "list"));
            case ROLE_EXISTS -> like(declined, ErrorCode.COMPARE_FAILED, "the role already exists");
            case ROLE_NOT_FOUND ->
                like(declined, ErrorCode.NOT_FOUND, "no such role", Step.run("role", "list"));
            case ROLE_NOT_GRANTED ->
                like(declined, ErrorCode.NOT_FOUND, "the user does not have that role");
            case PERMISSION_NOT_GRANTED ->
                like(
                        declined,
                        ErrorCode.NOT_FOUND,
                        "the role has no permission for exactly that range");
            case NO_ROOT_USER ->
                like(
                        declined,
                        ErrorCode.REFUSED,
                        "authentication requires the user root to exist",
                        Step.run("user", "add", "root"));
            case NO_ROOT_ROLE ->
                like(
                        declined,
                        ErrorCode.REFUSED,
                        "the user root must have the role root",
                        Step.run("user", "grant-role", "root", "root"));
            case ROOT_IS_NEEDED ->
                like(
                        declined,
                        ErrorCode.REFUSED,
                        "the user root and its role cannot be removed while authentication is on");
            case TOO_MANY_ACCOUNTS ->
                like(
                        declined,
                        ErrorCode.REFUSED,
                        "the users and roles would exceed " + Phrases.size(Accounts.MAX_BYTES),
                        Step.of("delete some users or roles"));
            case WRITTEN_TO ->
                like(
                        declined,
                        ErrorCode.COMPARE_FAILED,
                        "a client has already written to the cluster");
            case OUTSIDE_PREFIX ->
                rejected(
                        ErrorCode.DENIED,
                        Rejection.Cause.OUTSIDE_PREFIX,
                        "the lease has keys outside the certificate's prefix");
        };
        response.getRejectionBuilder().setRevision(revision);
        return response;
    }

    /** For a cause that has the same name on the wire. */
    private static Response.Builder like(
            Declined declined, ErrorCode code, String problem, Step... next) {
        return rejected(
                code,
                Rejection.Cause.valueOf(declined.cause().name()),
                new Advice(problem, List.of(next)));
    }

    public static Response.Builder rejected(ErrorCode code, Rejection.Cause cause, String problem) {
        return rejected(code, cause, Advice.of(problem));
    }

    public static Response.Builder rejected(ErrorCode code, Rejection.Cause cause, Advice why) {
        return WireAdvice.response(why)
                .setCode(code.number())
                .setRejection(Rejection.newBuilder().setCause(cause));
    }
}
