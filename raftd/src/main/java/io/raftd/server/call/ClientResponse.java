package io.raftd.server.call;

import static com.google.protobuf.UnsafeByteOperations.unsafeWrap;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.TransactionResult;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.security.Denial;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A response to a client. The factory methods convert the node's results to the wire format.
 *
 * @param encoded more fields of the header, which are encoded already
 */
public record ClientResponse(Response.Builder header, ByteString encoded, byte[] body) {
    private static final int DEFAULT_PAGE_BYTES = 256 << 10;
    private static final int MAX_PAGE_BYTES = 1 << 20;

    public static final ClientResponse NO_SPACE =
            failed(ErrorCode.BUSY, "too many answers are waiting for clients to read them");

    public static final ClientResponse TOO_LATE =
            failed(ErrorCode.BUSY, "the read timed out while queued or waiting for memory");

    public static final ClientResponse BEHIND =
            failed(ErrorCode.BUSY, "this node has not finished applying its log");

    public ClientResponse(Response.Builder header, byte[] body) {
        this(header, ByteString.EMPTY, body);
    }

    /** Returns a successful response whose result, in the field with this number, is encoded. */
    public static ClientResponse encoded(int field, ByteString result) {
        return new ClientResponse(
                Response.newBuilder(), WireBytes.field(field, result), Frame.EMPTY);
    }

    /**
     * Returns the size limit in bytes for one page of results. A page holds log entries, journal
     * events or a part of a snapshot.
     *
     * @param asked the limit that the client asked for, as an unsigned number. 0 selects the
     *     default.
     */
    public static int pageBytes(int asked) {
        int capped = asked < 0 ? MAX_PAGE_BYTES : Math.min(asked, MAX_PAGE_BYTES);
        return asked == 0 ? DEFAULT_PAGE_BYTES : capped;
    }

    public static ClientResponse of(Response.Builder header) {
        return new ClientResponse(header, Frame.EMPTY);
    }

    public static ClientResponse failed(ErrorCode code, Advice why) {
        return of(WireAdvice.response(why).setCode(code.number()));
    }

    /** Returns an error response without steps. */
    public static ClientResponse failed(ErrorCode code, String problem) {
        return failed(code, Advice.of(problem));
    }

    /** Returns the response to a request that could not be decoded. */
    public static ClientResponse invalid(IllegalArgumentException why) {
        return failed(
                ErrorCode.INVALID,
                why instanceof Unsupported known
                        ? known.advice
                        : Advice.of(String.valueOf(why.getMessage())));
    }

    /** Returns the exception for something in a newer client's request that this release lacks. */
    public static IllegalArgumentException unsupported(String what) {
        return new Unsupported(
                Advice.of("this raftd does not support that " + what, "upgrade raftd"));
    }

    private static final class Unsupported extends IllegalArgumentException {
        private final Advice advice;

        Unsupported(Advice advice) {
            super(advice.toString());
            this.advice = advice;
        }
    }

    /**
     * Shortens the response to a transaction by dropping the results of the individual operations.
     * The client still learns the transaction's outcome.
     */
    public ClientResponse shortened() {
        if (header.hasTxn()) {
            header.getTxnBuilder().clearResults().setResultsOmitted(true);
        }
        return this;
    }

    public Frame frame(long id) {
        byte[] fields = header.build().toByteArray();
        return Frame.of(
                FrameKind.RESPONSE,
                id,
                encoded.isEmpty() ? fields : unsafeWrap(fields).concat(encoded).toByteArray(),
                body);
    }

    /** Returns the whole header. */
    public Response response() {
        try {
            return encoded.isEmpty()
                    ? header.build()
                    : header.clone().mergeFrom(encoded).build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a response was encoded wrongly", e);
        }
    }

    public static ClientResponse denied(Denial denial) {
        return denial.cause() == Rejection.Cause.UNSPECIFIED
                ? failed(ErrorCode.DENIED, denial.message())
                : of(ResultEncoder.rejected(
                        denial.isFinal() ? ErrorCode.DENIED : ErrorCode.BUSY,
                        denial.cause(),
                        denial.message()));
    }

    public static ClientResponse refused(Refusal refusal) {
        ClientResponse answer = failed(code(refusal.reason()), refusal.advice());
        Member leader = refusal.leader();
        if (leader != null) {
            answer.header.setLeader(member(leader, true));
        }
        return answer;
    }

    private static ErrorCode code(Refusal.Reason reason) {
        return switch (reason) {
            case NOT_LEADER -> ErrorCode.NOT_LEADER;
            case NO_LEADER -> ErrorCode.NO_LEADER;
            case BUSY -> ErrorCode.BUSY;
            case NO_SPACE -> ErrorCode.NO_SPACE;
            case STATE_FULL -> ErrorCode.STATE_FULL;
            case UNSAFE -> ErrorCode.REFUSED;
            case NOT_FOUND -> ErrorCode.NOT_FOUND;
            case INVALID -> ErrorCode.INVALID;
            case FAILED -> ErrorCode.FAILED;
            case DAMAGED -> ErrorCode.CORRUPT;
            case UNKNOWN -> ErrorCode.UNKNOWN_OUTCOME;
        };
    }

    public static MemberInfo member(Member member, boolean voter) {
        return MemberInfo.newBuilder()
                .setNode(member.replica().node())
                .setDisk(Uuids.bytes(member.replica().disk()))
                .setAddress(member.address())
                .setVoter(voter)
                .build();
    }

    public static io.raftd.protocol.wire.Lease lease(ReadLease lease) {
        return io.raftd.protocol.wire.Lease.newBuilder()
                .setDurationMs(lease.durationMs())
                .setMaxDriftPpm(lease.maxDriftPpm())
                .build();
    }

    /** Returns the response to a write. */
    public static ClientResponse written(StateMachine.Result result) {
        return switch (result) {
            case CommandResult.Written w ->
                of(Response.newBuilder()
                        .setWritten(Written.newBuilder()
                                .setRevision(w.revision())
                                .setExisted(w.existed())
                                .setValue(w.value())));
            case TransactionResult t -> of(ResultEncoder.transaction(t));
            case CommandResult.Executed e -> of(ResultEncoder.executed(e));
            case CommandResult.Renewed r ->
                of(ResultEncoder.leases(r.leases(), false, r.revision()));
            case CommandResult.CompareFailed c -> compareFailed(c);
            case CommandResult.Rejected r -> rejected(r);
            case CommandResult.NotRestored r -> notRestored(r);
            case Declined d -> of(ResultEncoder.declined(d));
            default ->
                throw new IllegalStateException("a command had the unexpected result " + result);
        };
    }

    private static ClientResponse compareFailed(CommandResult.CompareFailed c) {
        String state = c.version() == 0
                ? "the key does not exist"
                : "the key changed at revision " + c.modRevision();
        ClientResponse answer = failed(ErrorCode.COMPARE_FAILED, state);
        answer.header
                .getGotBuilder()
                .setCreateRevision(c.createRevision())
                .setModRevision(c.modRevision())
                .setVersion(c.version());
        return answer;
    }

    private static ClientResponse notRestored(CommandResult.NotRestored r) {
        return switch (r) {
            case NO_STAGING ->
                failed(
                        ErrorCode.NOT_FOUND,
                        Advice.of(
                                "the restore was aborted or replaced by another one",
                                "run the restore again"));
            case OUT_OF_SEQUENCE ->
                failed(ErrorCode.INVALID, "a batch of the restore is out of sequence");
            case OUT_OF_ORDER ->
                failed(ErrorCode.INVALID, "the keys of the restore are not in ascending order");
            case TOO_LARGE ->
                failed(
                        ErrorCode.TOO_LARGE,
                        "the data to restore is larger than the client declared, or exceeds the"
                                + " limit of " + Phrases.size(RestoreStep.MAX_BYTES));
            case INCOMPLETE ->
                failed(
                        ErrorCode.FAILED,
                        Advice.of(
                                "the data of the restore is incomplete or damaged",
                                "run the restore again"));
        };
    }

    private static ClientResponse rejected(CommandResult.Rejected r) {
        return switch (r) {
            case NOT_A_NUMBER -> failed(ErrorCode.FAILED, "the value is not an integer");
            case OVERFLOW ->
                failed(ErrorCode.FAILED, "the result does not fit in a 64-bit integer");
            case SESSION_EXPIRED -> failed(ErrorCode.SESSION_EXPIRED, "the session has expired");
            case RIGHTS_CHANGED ->
                failed(ErrorCode.BUSY, "the users or roles have changed in the meantime");
            case STALE ->
                failed(ErrorCode.INVALID, "stale request: this session has already completed it");
        };
    }

    /** Returns the response to a {@link io.raftd.kv.command.Query.Get}. */
    public static ClientResponse got(StateMachine.Answer answer) {
        Got got = (Got) answer;
        Item item = got.item();
        if (item == null) {
            ClientResponse none = failed(ErrorCode.NOT_FOUND, "the key does not exist");
            none.header.getGotBuilder().setRevision(got.revision());
            return none;
        }
        Response.Builder header = Response.newBuilder();
        header.getGotBuilder()
                .setCreateRevision(item.createRevision())
                .setModRevision(item.modRevision())
                .setVersion(item.version())
                .setExpiring(item.lease() != 0)
                .setRevision(got.revision());
        return new ClientResponse(header, item.value());
    }

    /** Returns the response to a log read. The body holds the entries in their disk format. */
    public static ClientResponse records(List<Entry> entries, long commit) {
        int length = 0;
        for (Entry e : entries) {
            length += e.length();
        }
        ByteBuffer body = ByteBuffer.allocate(length);
        for (Entry e : entries) {
            body.put(e.buffer(), e.offset(), e.length());
        }
        Response.Builder header = Response.newBuilder();
        header.getLogRecordsBuilder()
                .setFirstIndex(entries.getFirst().index())
                .setLastIndex(entries.getLast().index())
                .setCommitIndex(commit);
        return new ClientResponse(header, body.array());
    }
}
