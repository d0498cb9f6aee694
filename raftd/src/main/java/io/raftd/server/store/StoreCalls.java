package io.raftd.server.store;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CallerName;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Session;
import io.raftd.read.Readers;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import io.raftd.server.events.EventJournal;
import io.raftd.text.Phrases;

import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Passes the reads and writes of the store to the node, and their results back to the clients.
 *
 * @param maxBytes the limit for the combined size of a key and its value
 * @param served runs for each completed read or write
 */
public record StoreCalls(
        Inbox inbox,
        Supplier<NodeStatus> node,
        Readers readers,
        EventJournal journal,
        int maxBytes,
        Runnable served) {
    /**
     * An encoded transaction may exceed {@link #maxBytes}, the size limit for a key plus its value,
     * by this many bytes.
     */
    private static final int TRANSACTION_OVERHEAD = 64 << 10;

    private static SessionStamp stamp(Request request, Command command) {
        if (!request.hasSession()) {
            if (command instanceof MvccCommand) {
                return SessionStamp.NONE;
            }
            throw new IllegalArgumentException("a write needs a session");
        }
        Session session = request.getSession();
        return new SessionStamp(
                new UUID(session.getHigh(), session.getLow()),
                session.getSequence(),
                session.getFirstIncomplete(),
                session.getClusterTimeMs());
    }

    public void propose(Arrival arrival, Request request, Command write) {
        propose(arrival, request, write, 0, ClientResponse::written);
    }

    /**
     * Proposes a write that visits this many keys, and answers with what {@code answer} makes of
     * its result.
     */
    void propose(
            Arrival arrival,
            Request request,
            Command write,
            long visits,
            Function<StateMachine.Result, ClientResponse> answer) {
        Command command = request.hasFence()
                ? new MvccCommand.Fenced(
                        request.getFence().getKey().toByteArray(),
                        request.getFence().getToken(),
                        write)
                : write;
        CallerName caller = arrival.caller().nameFor(request);
        Proposal proposal = new Proposal(
                stamp(request, write),
                command,
                caller.getNameBytes().toByteArray(),
                caller.getCheckedAt());
        byte[] encoded = CommandCodec.encode(proposal);
        if (write instanceof MvccCommand && encoded.length > maxBytes + TRANSACTION_OVERHEAD) {
            arrival.answer(ClientResponse.failed(
                    ErrorCode.TOO_LARGE,
                    "the transaction exceeds the limit of " + Phrases.size(maxBytes)));
            return;
        }

        boolean traced = request.getTrace();
        Consumer<ClientResponse> onRestored =
                RestoreRequests.recorder(arrival, request, journal, node);
        ClientRequest<StateMachine.Result> pending =
                new ClientRequest<>(arrival, Kind.WRITE, result -> {
                    served.run();
                    ClientResponse written = answer.apply(result);
                    onRestored.accept(written);
                    return traced ? locate(written, node.get()) : written;
                });
        RequestOrigin.Place place = arrival.connection().placeOf(request);
        pending.submit(
                inbox,
                new Input.Propose(encoded, visits, place.client(), place.waitedNs(), pending));
    }

    /** Answers with a page that is begun once the store is recent enough. */
    public void readPage(
            Arrival arrival, boolean stale, Function<PageAnswer.Context, PageAnswer> page) {
        ClientRequest<ClientResponse> pending =
                new ClientRequest<>(arrival, Kind.READ, response -> response);
        ClientOutput output = arrival.connection().output();
        Reply<StateMachine.Answer> confirmed = new Reply<>() {
            @Override
            public void done(StateMachine.Answer unused) {
                served.run();
                output.reads.continueWith(
                        page.apply(new PageAnswer.Context(pending, output, readers)));
            }

            @Override
            public void refused(Refusal refusal) {
                pending.refused(refusal);
            }
        };
        pending.submit(inbox, new Input.Read(StoreReader.QUERY, stale, confirmed, pending::serve));
    }

    public void read(
            Arrival arrival,
            StateMachine.Query query,
            boolean stale,
            Function<StateMachine.Answer, ClientResponse> f) {
        ClientRequest<StateMachine.Answer> pending =
                new ClientRequest<>(arrival, Kind.READ, answer -> {
                    served.run();
                    return f.apply(answer);
                });
        pending.submit(inbox, new Input.Read(query, stale, pending, pending::serve));
    }

    /**
     * Adds a write's position in the log to its response. {@code now} must be the node's status
     * immediately after the write was applied.
     */
    private static ClientResponse locate(ClientResponse written, NodeStatus now) {
        written.header()
                .getTracedBuilder()
                .setLeader(now.self().node())
                .setTerm(now.term())
                .setIndex(now.log().appliedIndex());
        return written;
    }
}
