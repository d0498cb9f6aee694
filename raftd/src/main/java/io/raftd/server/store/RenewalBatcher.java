package io.raftd.server.store;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.server.call.ClientRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Combines the lease renewals of many clients into few log entries. A renewal is proposed at once,
 * unless an earlier batch is still on its way through the log. The renewals that arrive meanwhile
 * form the next batch, which waits only briefly. Use this class only on the event loop.
 */
public final class RenewalBatcher {
    /** The maximum number of lease ids in one request. A batch of this size does not wait. */
    public static final int MAX_IDS = 8192;

    /** A renewal counts only from its entry on, so a lease can expire while its batch waits. */
    private static final long MAX_WAIT_NS = 20_000_000;

    private final Inbox inbox;
    private @Nullable Batch open;
    private int inFlight;

    /** The time of the last turn after which no batch was waiting. */
    private long clearAt;

    public RenewalBatcher(Inbox inbox) {
        this.inbox = inbox;
    }

    /**
     * Renews the leases. The reply is a {@link Renewed} that lists only these leases.
     *
     * @param checkedAt as in {@link Proposal}. The oldest in a batch counts for all.
     */
    public void renew(List<Long> ids, long checkedAt, Reply<Result> reply) {
        Batch batch = open == null ? new Batch() : open;
        open = batch;
        batch.ids.addAll(ids);
        batch.checkedAt = Math.min(batch.checkedAt, checkedAt);
        batch.requests.add(new Waiting(ids, reply));
        proposeIfDue();
    }

    /** Proposes a batch that has waited too long. Call this after each turn of the node. */
    public void turn(long now) {
        if (open != null && now - clearAt >= MAX_WAIT_NS) {
            propose(open);
        }
        if (open == null) {
            clearAt = now;
        }
    }

    private void proposeIfDue() {
        if (open != null && (inFlight == 0 || open.ids.size() >= MAX_IDS)) {
            propose(open);
        }
    }

    private void propose(Batch batch) {
        open = null;
        inFlight++;
        byte[] command = CommandCodec.encode(
                Proposal.checked(new MvccCommand.Renew(List.copyOf(batch.ids)), batch.checkedAt));
        if (!inbox.offer(Input.Propose.urgent(command, batch))) {
            batch.refused(ClientRequest.STOPPED);
        }
    }

    private void landed() {
        inFlight--;
        proposeIfDue();
    }

    private record Waiting(List<Long> ids, Reply<Result> reply) {}

    private final class Batch implements Reply<Result> {
        final Set<Long> ids = new LinkedHashSet<>();
        final List<Waiting> requests = new ArrayList<>();
        long checkedAt = Long.MAX_VALUE;

        @Override
        public void done(Result result) {
            if (!(result instanceof Renewed all)) {
                requests.forEach(request -> request.reply.done(result));
                landed();
                return;
            }
            Map<Long, LeaseInfo> byId = new HashMap<>();
            all.leases().forEach(lease -> byId.put(lease.id(), lease));
            for (Waiting request : requests) {
                List<LeaseInfo> own = new ArrayList<>();
                for (long id : request.ids) {
                    if (byId.containsKey(id)) {
                        own.add(byId.get(id));
                    }
                }
                request.reply.done(new Renewed(all.revision(), own));
            }
            landed();
        }

        @Override
        public void refused(Refusal refusal) {
            requests.forEach(request -> request.reply.refused(refusal));
            landed();
        }
    }
}
