package io.raftd.server.call;

import io.netty.util.concurrent.Ticker;
import io.raftd.capacity.clients.ClientMeter;
import io.raftd.capacity.clients.Pool;
import io.raftd.metrics.RequestMeter;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Caller;
import io.raftd.server.access.Authorizer;
import io.raftd.text.Advice;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pending client request. The client gets one response: the node's answer, or an error if the
 * deadline passes first. Work that grows with the data can {@link #extend} the deadline.
 */
public final class ClientRequest<T> implements Reply<T> {
    /** The kind of request. The kind determines which error the client gets on a timeout. */
    public enum Kind {
        /** A write. It may still take effect after a timeout. */
        WRITE,
        /**
         * A read. A timeout means that no leader was known, that no quorum confirmed the read, or
         * that the node is busy with earlier entries.
         */
        READ,
        /** A request that involves only this node. A timeout means that the disk is slow. */
        LOCAL,
        /**
         * An operation on a snapshot. After a timeout, the operation continues in the background,
         * and the client may retry.
         */
        SNAPSHOT
    }

    public static final Refusal STOPPED =
            new Refusal(Refusal.Reason.BUSY, Advice.of("the node has stopped").withoutEffect());

    /** How often within its timeout a patient request is checked for progress. */
    private static final int CHECKS = 4;

    private final RequestOrigin connection;
    private final Arrival arrival;
    private final Kind kind;
    private final Function<T, ClientResponse> answer;
    private final Pool.Account account;

    /** Whether only this node's own work is left: the quorum has confirmed the read. */
    private boolean confirmed;

    /** Whether the confirmed read has got further since {@link #checkedAt}. */
    private boolean advanced;

    private long checkedAt;
    private long deadline;
    private boolean ended;
    private boolean withdrawn;
    private boolean counted;

    /** A request, its caller as it was checked, and the authorizer that can check it again. */
    public record Clearance(Caller caller, Request request, Authorizer authorizer) {}

    /** Creates a request. {@code answer} converts the node's result into the response. */
    public ClientRequest(Arrival arrival, Kind kind, Function<T, ClientResponse> answer) {
        this.connection = arrival.connection();
        this.arrival = arrival;
        this.kind = kind;
        this.answer = answer;
        account = connection.account(arrival.clearance.request, arrival.bytes);
        checkedAt = arrival.time;
        deadline = arrival.deadline;
    }

    /**
     * The origin, size and deadline of an incoming request. The times are readings of
     * {@code clock}. {@code meter} records the response in the node's metrics, and {@code answers}
     * for its client.
     */
    public record Arrival(
            RequestOrigin connection,
            Clearance clearance,
            long id,
            int bytes,
            long time,
            long deadline,
            RequestMeter meter,
            ClientMeter.Answers answers,
            Ticker clock) {
        /** Returns this arrival after another check of its caller. */
        public Arrival as(Caller checked) {
            Clearance again = new Clearance(checked, clearance.request, clearance.authorizer);
            return new Arrival(connection, again, id, bytes, time, deadline, meter, answers, clock);
        }

        public Caller caller() {
            return clearance.caller();
        }

        /** Responds immediately, without involving the node. */
        public void answer(ClientResponse answer) {
            count(answer);
            connection.answer(id, answer);
        }

        private void count(ClientResponse response) {
            meter.record(response.header(), clock.nanoTime() - time);
            answers.count(response.header());
        }
    }

    /**
     * Charges the request and registers it with its connection, or refuses it and returns false.
     * The charge lasts until the node has finished the request, even if the client has gone.
     */
    public boolean await() {
        if (account.take(bytes())) {
            connection.await(this);
            return true;
        }
        ClientResponse refused =
                ClientResponse.refused(new Refusal(Refusal.Reason.BUSY, account.refusal()));
        count(refused);
        connection.answer(id(), refused);
        return false;
    }

    /** Registers the request, and passes its input to the node. */
    public void submit(Inbox inbox, Input input) {
        if (await() && !inbox.offer(input)) {
            refused(STOPPED);
        }
    }

    /** Runs the query of a confirmed read when it is the client's turn. */
    public void serve(Runnable query) {
        confirmed = true;
        connection.output().reads.execute(query);
    }

    public long id() {
        return arrival.id;
    }

    @Override
    public @Nullable String caller() {
        String name = arrival.caller().nameFor(arrival.clearance.request).getName();
        return name.isEmpty() ? null : name;
    }

    public int bytes() {
        return arrival.bytes;
    }

    public long deadline() {
        return deadline;
    }

    /** Returns whether the client takes interim responses. */
    public boolean isPatient() {
        return arrival.clearance.request.getPatient();
    }

    /** Returns when the request has to be extended or expired next. */
    public long nextCheck() {
        return isPatient()
                ? checkedAt + Math.min(timeout() / CHECKS, deadline - checkedAt)
                : deadline;
    }

    private long timeout() {
        return arrival.deadline - arrival.time;
    }

    /** Notes that the node has worked on the answer to this read. */
    public void advance() {
        advanced = true;
    }

    /**
     * Restarts the timeout if a check is due and finds progress.
     *
     * @param slicedAt when the node last got further with a large entry
     * @param appliedAt when it last finished an entry, which brings a write closer to its turn
     * @return the interim response, or null if the deadline stays
     */
    public @Nullable ClientResponse extend(long now, long slicedAt, long appliedAt) {
        if (now - checkedAt < timeout() / CHECKS) {
            return null;
        }
        boolean sliced = (isWrite() || kind == Kind.READ) && slicedAt - checkedAt > 0;
        boolean progress = confirmed ? advanced : sliced || isWrite() && appliedAt - checkedAt > 0;
        checkedAt = now;
        advanced = false;
        if (!progress) {
            return null;
        }
        deadline = now + timeout();
        String why = sliced
                ? "the cluster is applying a large write"
                : "the write is waiting for earlier writes";
        return ClientResponse.of(Response.newBuilder()
                .setInterim(true)
                .setMessage(confirmed ? "the node is busy with a large read" : why));
    }

    @Override
    public boolean isAnswered() {
        return counted;
    }

    /** Notes that the client no longer wants the answer, although it is still connected. */
    public void withdraw() {
        withdrawn = true;
    }

    @Override
    public boolean isAbandoned() {
        return withdrawn || !connection.isOpen();
    }

    public boolean isWrite() {
        return kind == Kind.WRITE;
    }

    /**
     * Counts the response in the metrics, unless an earlier response was counted. A response counts
     * even if its client has disconnected.
     */
    public void count(ClientResponse response) {
        if (!counted) {
            counted = true;
            arrival.count(response);
        }
    }

    @Override
    public void done(T value) {
        ClientResponse response = answer.apply(value);
        Clearance clearance = arrival.clearance;
        if (isWrite()) {
            end(response);
        } else {
            clearance.authorizer.confirm(
                    clearance.caller,
                    clearance.request,
                    (_, denial) -> end(denial == null ? response : ClientResponse.denied(denial)),
                    () -> end(ClientResponse.BEHIND));
        }
    }

    @Override
    public void refused(Refusal refusal) {
        end(ClientResponse.refused(refusal));
    }

    private void end(ClientResponse outcome) {
        if (!ended) {
            ended = true;
            account.release(bytes());
            connection.settle(this, outcome);
            count(outcome);
        }
    }

    public void expire(NodeStatus status) {
        ClientResponse timeout = expired(status);
        connection.settle(this, timeout);
        count(timeout);
    }

    private ClientResponse expired(NodeStatus status) {
        if (confirmed) {
            return ClientResponse.TOO_LATE;
        }
        return switch (kind) {
            case WRITE ->
                ClientResponse.failed(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "the request was accepted, but its commit was not confirmed in time");
            case READ -> unconfirmed(status);
            case LOCAL ->
                ClientResponse.failed(ErrorCode.FAILED, "the disk did not respond in time");
            case SNAPSHOT ->
                ClientResponse.failed(ErrorCode.BUSY, "a snapshot is still in progress");
        };
    }

    private static ClientResponse unconfirmed(NodeStatus status) {
        long next = status.log().appliedIndex() + 1;
        if (status.leader() == null) {
            return ClientResponse.failed(ErrorCode.NO_LEADER, "no leader");
        }
        return next <= status.log().commitIndex()
                ? ClientResponse.failed(
                        ErrorCode.BUSY, status.self().node() + " is still applying entry " + next)
                : ClientResponse.failed(ErrorCode.NO_QUORUM, "no quorum to confirm the read");
    }
}
