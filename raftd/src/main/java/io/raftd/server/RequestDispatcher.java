package io.raftd.server;

import com.google.protobuf.ByteString;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Query;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.metrics.RequestMeter;
import io.raftd.metrics.RequestType;
import io.raftd.names.EventType;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.JournalPage;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Diagnose;
import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.EventsRead;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.InjectFaults;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Transferred;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Passwords;
import io.raftd.server.admin.ActivityReport;
import io.raftd.server.admin.AddressOverrides;
import io.raftd.server.admin.ArchiveRequests;
import io.raftd.server.admin.EventRequests;
import io.raftd.server.admin.FaultInjection;
import io.raftd.server.admin.FaultRequests;
import io.raftd.server.admin.LogRequests;
import io.raftd.server.admin.MembershipRequests;
import io.raftd.server.admin.SnapshotRequests;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.admin.TraceRequests;
import io.raftd.server.admin.UploadRequests;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.events.EventJournal;
import io.raftd.server.store.AccountRequests;
import io.raftd.server.store.BranchPage;
import io.raftd.server.store.MvccRequests;
import io.raftd.server.store.RestoreRequests;
import io.raftd.server.store.ScanPage;
import io.raftd.server.store.StoreCalls;
import io.raftd.server.store.StoreServices;
import io.raftd.server.store.TxnDecoder;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates client requests and passes them to the node. An invalid request gets an error at once
 * and never reaches the node.
 */
public final class RequestDispatcher {

    private final Inbox inbox;
    private final StatusReport report;
    private final StoreServices services;
    private final @Nullable FaultInjection faults;
    private final LogRequests logs;
    private final ActivityReport activity;
    private final StoreCalls calls;
    private final MvccRequests coordination;
    private final AccountRequests accounts;
    private final Map<RequestType, RequestMeter> meters = RequestMeter.perType();
    private final EventJournal journal;
    private final ArchiveRequests archive;
    private final SnapshotRequests snapshots;
    private final AddressOverrides addresses;
    private final int maxBytes;

    /**
     * Creates a dispatcher.
     *
     * @param faults null if fault injection is off
     */
    public RequestDispatcher(
            Inbox inbox,
            StatusReport report,
            StoreServices services,
            @Nullable FaultInjection faults,
            EventJournal journal,
            ArchiveRequests archive,
            SnapshotRequests snapshots,
            AddressOverrides addresses,
            Passwords passwords,
            RequestLimits limits,
            Runnable served) {
        maxBytes = limits.maxBytes();
        this.inbox = inbox;
        this.report = report;
        this.services = services;
        this.faults = faults;
        this.journal = journal;
        this.archive = archive;
        this.snapshots = snapshots;
        this.addresses = addresses;
        this.logs = new LogRequests(report);
        this.activity = new ActivityReport(report);
        this.calls =
                new StoreCalls(inbox, report::node, services.readers(), journal, maxBytes, served);
        this.coordination = new MvccRequests(calls, services, report::node, limits.maxOperations());
        accounts = new AccountRequests(calls, passwords, services.store());
    }

    public ActivityReport activity() {
        return activity;
    }

    StoreServices services() {
        return services;
    }

    /** Returns the metrics for each type of request. They count the responses. */
    public Map<RequestType, RequestMeter> meters() {
        return meters;
    }

    public void execute(Arrival arrival, Request request, byte[] body) {
        Advice excess = excess(request, body);
        if (excess != null) {
            arrival.answer(ClientResponse.failed(ErrorCode.TOO_LARGE, excess));
            return;
        }
        try {
            dispatch(arrival, request, body);
        } catch (IllegalArgumentException e) {
            arrival.answer(ClientResponse.invalid(e));
        }
    }

    /** Returns an error message if the request exceeds a size limit, otherwise null. */
    private @Nullable Advice excess(Request request, byte[] body) {
        if (request.hasRestore()) {
            NodeStatus.StateSize now = report.node().machine().size();
            Advice restore = RestoreRequests.excess(request.getRestore(), now);
            if (restore != null) {
                return restore;
            }
        }
        int key = longestKey(request);
        if (key > Command.MAX_KEY_BYTES) {
            return Advice.of("the key is too long: " + key + " bytes; the limit is "
                    + Command.MAX_KEY_BYTES);
        }
        int value = Math.max(body.length, request.getCompareAndSet().getValue().size());
        int pair = request.hasTxn()
                ? TxnDecoder.largestPut(
                        request.getTxn(),
                        put -> put.getKey().size() + put.getValue().size())
                : key + value;
        if (pair > maxBytes) {
            return Advice.of("the key and value exceed the limit of " + Phrases.size(maxBytes));
        }
        return null;
    }

    private static int longestKey(Request request) {
        return switch (request.getOpCase()) {
            case PUT -> request.getPut().getKey().size();
            case GET -> request.getGet().getKey().size();
            case DELETE -> request.getDelete().getKey().size();
            case COMPARE_AND_SET -> request.getCompareAndSet().getKey().size();
            case INCREMENT -> request.getIncrement().getKey().size();
            case RESTORE ->
                request.getRestore().getBatch().getKeysList().stream()
                        .mapToInt(ByteString::size)
                        .max()
                        .orElse(0);
            case SCAN ->
                Math.max(
                        request.getScan().getPrefix().size(),
                        request.getScan().getAfter().size());
            case TXN ->
                TxnDecoder.largestPut(request.getTxn(), put -> put.getKey().size());
            case AUTH_CHANGE -> {
                KeySpan keys = request.getAuthChange().getPermission().getKeys();
                yield Math.max(keys.getKey().size(), keys.getEnd().size());
            }
            case BARRIER,
                    AUTH_READ,
                    LEASE,
                    HISTORY,
                    STATUS,
                    TRANSFER,
                    LOG_READ,
                    LOG_STATS,
                    LOG_VERIFY,
                    CHANGE_MEMBERS,
                    SNAPSHOT_TAKE,
                    SNAPSHOT_LIST,
                    SNAPSHOT_READ,
                    ARCHIVE_READ,
                    BACKUP_MADE,
                    DIAGNOSE,
                    MESSAGES_READ,
                    SNAPSHOT_SEND,
                    SNAPSHOT_CONFIRM,
                    SNAPSHOT_UPLOAD,
                    EVENTS_READ,
                    TRACE_READ,
                    ACTIVITY_READ,
                    INJECT_FAULTS,
                    MEMBER_MOVED,
                    RESTART_NOTICE,
                    OP_NOT_SET -> 0;
        };
    }

    private void dispatch(Arrival arrival, Request request, byte[] body) {
        switch (request.getOpCase()) {
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT ->
                calls.propose(arrival, request, command(request, body));
            case RESTORE -> RestoreRequests.execute(calls, arrival, request, body);
            case GET -> {
                Get get = request.getGet();
                if (get.getKey().isEmpty()) {
                    throw new IllegalArgumentException("the key is empty");
                }
                Query query = new Query.Get(get.getKey().toByteArray());
                calls.read(arrival, query, get.getStale(), ClientResponse::got);
            }
            case SCAN -> scan(arrival, request.getScan());
            case TXN -> coordination.transaction(arrival, request);
            case LEASE -> coordination.lease(arrival, request);
            case HISTORY -> coordination.history(arrival, request);
            case AUTH_READ -> accounts.read(arrival, request.getAuthRead());
            case AUTH_CHANGE -> accounts.change(arrival, request);
            case BARRIER -> barrier(arrival, false);
            case STATUS -> arrival.answer(report.answer());
            case TRANSFER -> transfer(arrival, request.getTransfer().getTarget());
            case CHANGE_MEMBERS ->
                MembershipRequests.change(arrival, request.getChangeMembers(), inbox);
            case LOG_READ -> logs.read(arrival, request.getLogRead(), inbox);
            case LOG_STATS -> arrival.answer(logs.stats());
            case LOG_VERIFY -> logs.verify(arrival, request.getLogVerify(), inbox);
            case SNAPSHOT_TAKE -> snapshots.take(arrival, request.getSnapshotTake(), inbox);
            case SNAPSHOT_LIST ->
                arrival.answer(snapshots.list(report.node().snapshots().newest()));
            case SNAPSHOT_READ -> SnapshotRequests.read(arrival, request.getSnapshotRead(), inbox);
            case SNAPSHOT_SEND -> SnapshotRequests.send(arrival, request.getSnapshotSend(), inbox);
            case SNAPSHOT_CONFIRM ->
                UploadRequests.confirm(arrival, request.getSnapshotConfirm(), inbox);
            case SNAPSHOT_UPLOAD ->
                UploadRequests.upload(arrival, request.getSnapshotUpload(), body, inbox);
            case ARCHIVE_READ ->
                archive.read(arrival, request.getArchiveRead(), report.node().log());
            case BACKUP_MADE -> recordBackup(arrival);
            case DIAGNOSE -> diagnose(arrival, request.getDiagnose());
            case MESSAGES_READ -> readMessages(arrival, request.getMessagesRead());
            case EVENTS_READ -> readEvents(arrival, request.getEventsRead());
            case TRACE_READ -> arrival.answer(TraceRequests.read(request.getTraceRead(), report));
            case ACTIVITY_READ -> arrival.answer(activity.answer(request.getActivityRead()));
            case INJECT_FAULTS -> injectFaults(arrival, request.getInjectFaults());
            case RESTART_NOTICE -> arrival.answer(ClientResponse.of(Response.newBuilder()));
            case MEMBER_MOVED ->
                arrival.answer(MembershipRequests.moved(
                        request.getMemberMoved().getMember(), report.node(), addresses));
            case OP_NOT_SET -> throw ClientResponse.unsupported("request");
        }
    }

    private static Command command(Request request, byte[] body) {
        return switch (request.getOpCase()) {
            case PUT -> new Command.Put(request.getPut().getKey().toByteArray(), body);
            case DELETE -> new Command.Delete(request.getDelete().getKey().toByteArray());
            case INCREMENT ->
                new Command.Increment(
                        request.getIncrement().getKey().toByteArray(),
                        request.getIncrement().getBy());
            case COMPARE_AND_SET -> compareAndSet(request.getCompareAndSet(), body);
            default -> throw new IllegalStateException(request.getOpCase() + " is not a write");
        };
    }

    private static Command compareAndSet(CompareAndSet wire, byte[] body) {
        Command.Expect expect = switch (wire.getExpectCase()) {
            case VALUE -> new Command.Expect.Value(wire.getValue().toByteArray());
            case REVISION -> new Command.Expect.Revision(wire.getRevision());
            case ABSENT -> new Command.Expect.Absent();
            case EXPECT_NOT_SET ->
                throw new IllegalArgumentException("a compare-and-set needs a condition: an"
                        + " expected value, an expected revision, or an absent key");
        };
        return new Command.CompareAndSet(wire.getKey().toByteArray(), expect, body);
    }

    /** A barrier is a read whose result is ignored. */
    void barrier(Arrival arrival, boolean stale) {
        calls.read(
                arrival, StoreReader.QUERY, stale, _ -> ClientResponse.of(Response.newBuilder()));
    }

    private void scan(Arrival arrival, Scan scan) {
        if (scan.getLimit() < 0) {
            throw new IllegalArgumentException(
                    "the scan limit " + scan.getLimit() + " is negative");
        }
        boolean sums =
                scan.getDetail() == Scan.Detail.BRANCHES || scan.getDetail() == Scan.Detail.TOTAL;
        calls.readPage(
                arrival,
                scan.getStale(),
                context -> sums ? new BranchPage(context, scan) : new ScanPage(context, scan));
    }

    private void transfer(Arrival arrival, String target) {
        ClientRequest<Long> pending = new ClientRequest<>(arrival, Kind.WRITE, this::transferred);
        pending.submit(
                inbox, new Input.TransferLeadership(target.isEmpty() ? null : target, pending));
    }

    private ClientResponse transferred(long term) {
        ReplicaId leader = report.node().leader();
        return ClientResponse.of(Response.newBuilder()
                .setTransferred(Transferred.newBuilder()
                        .setTerm(term)
                        .setLeader(leader == null ? "" : leader.node())));
    }

    private void readEvents(Arrival arrival, EventsRead wire) {
        String self = report.node().self().node();
        ClientRequest<JournalPage> pending =
                new ClientRequest<>(arrival, Kind.LOCAL, page -> EventRequests.page(page, self));
        if (pending.await()) {
            int maxPage = ClientResponse.pageBytes(wire.getMaxBytes());
            journal.read(EventRequests.after(wire, self), maxPage, pending);
        }
    }

    /** The answer can be large, so it is built only once the client has taken the earlier ones. */
    private void readMessages(Arrival arrival, MessagesRead wire) {
        ClientRequest<MessagesPage> pending = new ClientRequest<>(
                arrival,
                Kind.LOCAL,
                page -> ClientResponse.of(Response.newBuilder().setMessages(page)));
        if (pending.await()) {
            pending.serve(() -> pending.done(report.housekeeping().self().messages(wire)));
        }
    }

    private void recordBackup(Arrival arrival) {
        report.housekeeping().backups().record(System.currentTimeMillis());
        arrival.answer(ClientResponse.of(Response.newBuilder()));
    }

    private void diagnose(Arrival arrival, Diagnose wire) {
        ClientRequest<Diagnostics> pending = new ClientRequest<>(
                arrival,
                Kind.LOCAL,
                found -> ClientResponse.of(Response.newBuilder().setDiagnostics(found)));
        if (pending.await()) {
            report.housekeeping().diagnose(wire, pending::done);
        }
    }

    private void injectFaults(Arrival arrival, InjectFaults wire) {
        NodeStatus now = report.node();

        ClientResponse answer =
                FaultRequests.put(wire.getFaults(), faults, now.self().node());
        if (faults != null) {
            String active = faults.active().toString();
            journal.record(EventType.FAULT_INJECTED, now.term(), Map.of("faults", active));
        }
        arrival.answer(answer);
    }
}
