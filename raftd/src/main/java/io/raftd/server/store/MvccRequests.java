package io.raftd.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.MvccCommand.Confined;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.Query;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.mvcc.LeaseAccess;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CallerName;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.security.Rights;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.ResultEncoder;
import io.raftd.text.Advice;
import io.raftd.tls.AccessRole;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Handles client requests for transactions, for leases, and for the history of changes to keys
 * (which includes watches). The methods throw IllegalArgumentException for an invalid request.
 */
public record MvccRequests(
        StoreCalls calls, StoreServices services, Supplier<NodeStatus> node, int maxOperations) {
    public void transaction(Arrival arrival, Request request) {
        Transaction transaction = TxnDecoder.transaction(request.getTxn());
        if (transaction.exceeds(maxOperations)) {
            reject(
                    arrival,
                    Rejection.Cause.TOO_MANY_OPERATIONS,
                    "a transaction may have at most " + maxOperations
                            + " conditions, and at most " + maxOperations
                            + " operations in each branch");
            return;
        }
        byte[] duplicate = transaction.duplicateKey();
        if (duplicate != null) {
            reject(
                    arrival,
                    Rejection.Cause.DUPLICATE_KEY,
                    "the transaction writes the key '" + new String(duplicate, UTF_8) + "' twice");
        } else if (transaction.isReadOnly()) {
            Txn wire = request.getTxn();
            calls.readPage(
                    arrival, wire.getStale(), context -> TxnPage.of(context, wire, transaction));
        } else {
            write(arrival, request, transaction);
        }
    }

    private void write(Arrival arrival, Request request, Transaction transaction) {
        var cost = (QueryResult.Cost) services.store().query(new Query.Cost(transaction));
        if (cost.excessive()) {
            reject(
                    arrival,
                    Rejection.Cause.TOO_MANY_OPERATIONS,
                    "the transaction would scan more than four times as many keys as the store has",
                    "use fewer or narrower ranges, or split the transaction");
        } else {
            byte[] prefix = prefix(arrival, request.getTxn().getPrefix());
            String user = limitedUser(arrival, request);
            List<Long> leases = prefix.length == 0 && user.isEmpty()
                    ? List.of()
                    : attachedLeases(transaction).distinct().toList();
            propose(
                    arrival,
                    request,
                    new Confined(prefix, user, leases, transaction),
                    cost.visits(),
                    ClientResponse::written);
        }
    }

    private static Stream<Long> attachedLeases(TransactionOp op) {
        if (op instanceof Transaction t) {
            return Stream.concat(t.then().stream(), t.otherwise().stream())
                    .flatMap(MvccRequests::attachedLeases);
        }
        return op instanceof TransactionOp.Put put && put.expiry() == TransactionOp.Expiry.LEASE
                ? Stream.of(put.operand())
                : Stream.empty();
    }

    /** Proposes a command, with its condition if that restricts anything. */
    private void propose(
            Arrival arrival,
            Request request,
            Confined write,
            long visits,
            Function<StateMachine.Result, ClientResponse> answer) {
        boolean unrestricted = write.prefix().length == 0 && write.user().isEmpty()
                || write.leases().isEmpty();
        calls.propose(arrival, request, unrestricted ? write.command() : write, visits, answer);
    }

    /** Returns the caller's key prefix, or else the one that a forwarding node has passed on. */
    private static byte[] prefix(Arrival arrival, ByteString forwarded) {
        ByteString own = arrival.caller().prefix();
        return (own.isEmpty() ? forwarded : own).toByteArray();
    }

    /** Returns the name of the user behind a write, or "" unless it may write only some keys. */
    private static String limitedUser(Arrival arrival, Request request) {
        CallerName caller = arrival.caller().nameFor(request);
        return caller.getLimited() ? caller.getName() : "";
    }

    /** Returns true if the caller may use the leases of its request, and else denies it. */
    private boolean permits(
            Arrival arrival, byte[] prefix, String user, Predicate<LeaseAccess> check) {
        if (prefix.length == 0 && user.isEmpty()) {
            return true;
        }
        StoreReader store = services.store().reader();
        if (store.isDiscarded()) {
            arrival.answer(ClientResponse.failed(ErrorCode.BUSY, "the node is loading a snapshot"));
            return false;
        }
        if (check.test(LeaseAccess.of(store.currentLeases(), prefix, user, store.accounts()))) {
            return true;
        }
        arrival.answer(ClientResponse.written(new Declined(
                Declined.Cause.FOREIGN_LEASE, services.store().reader().revision())));
        return false;
    }

    private static void reject(
            Arrival arrival, Rejection.Cause cause, String problem, String... next) {
        arrival.answer(ClientResponse.of(
                ResultEncoder.rejected(ErrorCode.INVALID, cause, Advice.of(problem, next))));
    }

    public void lease(Arrival arrival, Request request) {
        LeaseOp op = request.getLease();
        byte[] prefix = prefix(arrival, op.getPrefix());
        switch (op.getKindCase()) {
            case GRANT -> grant(arrival, request, prefix);
            case REVOKE -> revoke(arrival, request, prefix);
            case RENEW -> renew(arrival, request, prefix);
            case READ -> readLeases(arrival, op.getRead(), prefix);
            case KIND_NOT_SET -> throw ClientResponse.unsupported("request");
        }
    }

    private void grant(Arrival arrival, Request request, byte[] prefix) {
        LeaseOp.Grant grant = request.getLease().getGrant();
        calls.propose(
                arrival, request, new MvccCommand.Grant(grant.getId(), grant.getTtlMs(), prefix));
    }

    private void revoke(Arrival arrival, Request request, byte[] prefix) {
        long id = request.getLease().getRevoke().getId();
        boolean ifEmpty = request.getLease().getRevoke().getIfEmpty();
        Revoke revoke = ifEmpty ? Revoke.ifEmpty(id) : new Revoke(id, prefix);
        propose(
                arrival,
                request,
                new Confined(prefix, limitedUser(arrival, request), List.of(id), revoke),
                0,
                result -> ifEmpty && isDeclined(result, Declined.Cause.OUTSIDE_PREFIX)
                        ? ClientResponse.failed(
                                ErrorCode.COMPARE_FAILED, "the lease still has keys attached")
                        : ClientResponse.written(result));
    }

    private static boolean isDeclined(StateMachine.Result result, Declined.Cause cause) {
        return result instanceof Declined declined && declined.cause() == cause;
    }

    private void renew(Arrival arrival, Request request, byte[] prefix) {
        List<Long> ids = request.getLease().getRenew().getIdsList();
        long checkedAt = arrival.caller().nameFor(request).getCheckedAt();
        if (ids.size() > RenewalBatcher.MAX_IDS) {
            throw new IllegalArgumentException("the request renews " + ids.size()
                    + " leases; the limit is " + RenewalBatcher.MAX_IDS);
        }
        if (checkedAt < services.store().reader().accounts().restrictedAt()) {
            // In a batch, it would take the renewals of other clients with it.
            arrival.answer(ClientResponse.written(CommandResult.Rejected.RIGHTS_CHANGED));
            return;
        }
        if (!permits(
                arrival,
                prefix,
                limitedUser(arrival, request),
                may -> ids.stream().allMatch(may::mayRenew))) {
            return;
        }
        ClientRequest<StateMachine.Result> pending =
                new ClientRequest<>(arrival, Kind.WRITE, ClientResponse::written);
        if (pending.await()) {
            services.renewals().renew(ids, checkedAt, pending);
        }
    }

    private void readLeases(Arrival arrival, LeaseOp.Read read, byte[] prefix) {
        calls.readPage(
                arrival,
                false,
                context -> new LeasePage(
                        context,
                        read,
                        new LeaseSight(arrival.caller(), prefix),
                        node.get().machine().clusterTimeMs()));
    }

    public void history(Arrival arrival, Request request) {
        HistoryOp op = request.getHistory();
        if (op.getRead().getFrom() < 0 || op.getWatch().getFrom() < 0) {
            throw new IllegalArgumentException("the revision is negative");
        }
        StoreReader store = services.store().reader();
        if ((op.hasEnable() || op.hasWatch()) && !store.keepsHistory()) {
            arrival.answer(ClientResponse.failed(
                    ErrorCode.BUSY, "this node does not keep a revision history yet"));
            return;
        }
        switch (op.getKindCase()) {
            case ENABLE ->
                arrival.answer(ClientResponse.written(
                        new CommandResult.Written(store.revision(), false, 0)));
            case READ -> readChanges(arrival, op.getRead());
            case WATCH ->
                arrival.answer(arrival.connection().watches().open(arrival.id(), op.getWatch()));
            case CANCEL ->
                arrival.answer(
                        arrival.connection().watches().cancel(op.getCancel().getRequest()));
            case COMPACT -> compact(arrival, request, op.getCompact().getRevision());
            case KIND_NOT_SET -> throw ClientResponse.unsupported("request");
        }
    }

    /** A compaction fails only if a client, and not the store itself, has dropped the revision. */
    private void compact(Arrival arrival, Request request, long revision) {
        calls.propose(arrival, request, new MvccCommand.Compact(revision), 0, result -> {
            QueryResult.Totals totals = services.store().totals();
            return ClientResponse.written(
                    isDeclined(result, Declined.Cause.COMPACTED) && revision > totals.compacted()
                            ? new CommandResult.Written(totals.revision(), false, 0)
                            : result);
        });
    }

    private void readChanges(Arrival arrival, HistoryOp.Read read) {
        KeyRange keys = TxnDecoder.range(read.getKeys());
        Rights rights = arrival.caller().rights();
        boolean admin = rights != null && rights.include(AccessRole.ADMIN);
        calls.readPage(
                arrival,
                false,
                context -> new HistoryPage(context, services.store(), read, keys, admin));
    }
}
