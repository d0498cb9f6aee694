package io.raftd.server.coordination;

import io.raftd.kv.CommandCodec;
import io.raftd.kv.CommandResult.Renewed;
import io.raftd.kv.CoordinationCommand;
import io.raftd.kv.Proposal;
import io.raftd.kv.QueryResult.LeaseInfo;
import io.raftd.kv.SessionStamp;
import io.raftd.node.Inbox;
import io.raftd.node.Input;
import io.raftd.node.Refusal;
import io.raftd.node.Reply;
import io.raftd.node.StateMachine.Result;
import io.raftd.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Combines the lease renewals of many clients into one log entry. Each batch waits a short time to
 * collect renewals. This wait grows with the number of leases in the store, so the delay is
 * negligible if the store has only a few leases. Use this class only on the event loop.
 */
public final class RenewalBatcher {
    /**
     * The maximum number of lease ids in one request. A batch that reaches this number of ids is
     * proposed without further waiting.
     */
    public static final int MAX_IDS = 8192;

    private static final long WAIT_PER_LEASE_US = 200;
    private static final long MAX_WAIT_US = 200_000;

    private final Inbox inbox;
    private final ScheduledExecutorService loop;
    private final LongSupplier leases;
    private @Nullable Batch open;

    /** Creates a batcher. {@code leases} supplies the number of leases in the store. */
    public RenewalBatcher(Inbox inbox, ScheduledExecutorService loop, LongSupplier leases) {
        this.inbox = inbox;
        this.loop = loop;
        this.leases = leases;
    }

    /**
     * Adds the leases to the next batch of renewals. The reply is a {@link Renewed} that lists only
     * these leases, not the whole batch.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the task's result goes to the replies
    public void renew(List<Long> ids, Reply<Result> reply) {
        Batch batch = open == null ? new Batch() : open;
        if (open == null) {
            open = batch;
            loop.schedule(
                    () -> propose(batch),
                    Math.min(leases.getAsLong() * WAIT_PER_LEASE_US, MAX_WAIT_US),
                    TimeUnit.MICROSECONDS);
        }
        batch.ids.addAll(ids);
        batch.requests.add(new Waiting(ids, reply));
        if (batch.ids.size() >= MAX_IDS) {
            propose(batch);
        }
    }

    private void propose(Batch batch) {
        if (open != batch) {
            return;
        }
        open = null;
        byte[] command = CommandCodec.encode(new Proposal(
                SessionStamp.NONE, new CoordinationCommand.Renew(List.copyOf(batch.ids))));
        if (!inbox.offer(new Input.Propose(command, CoordinationCommand.LEVEL, batch))) {
            batch.refused(new Refusal(Refusal.Reason.BUSY, ErrorCode.BUSY.meaning()));
        }
    }

    private record Waiting(List<Long> ids, Reply<Result> reply) {}

    private static final class Batch implements Reply<Result> {
        final Set<Long> ids = new LinkedHashSet<>();
        final List<Waiting> requests = new ArrayList<>();

        @Override
        public void done(Result result) {
            Renewed all = (Renewed) result;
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
        }

        @Override
        public void refused(Refusal refusal) {
            requests.forEach(request -> request.reply.refused(refusal));
        }
    }
}
