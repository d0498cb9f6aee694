package io.raftd.transport;

import io.netty.channel.Channel;
import io.raftd.capacity.clients.Pool;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameException;
import io.raftd.security.Credentials;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the connections that a node relays. When all slots are taken, the connection that has been
 * idle longest makes space, and its client reconnects when it has something to send. As in every
 * {@link Pool}, the last slots are kept for admins.
 */
final class RelaySlots {
    /** How long a connection keeps its slot for certain after an answer, in ns. */
    static final long MIN_IDLE = TimeUnit.SECONDS.toNanos(2);

    private final Set<Slot> taken = new LinkedHashSet<>();
    private final Pool pool;
    private final LongSupplier clock;

    RelaySlots(int limit, LongSupplier clock) {
        pool = Pool.ofCount("relayed connections", limit);
        this.clock = clock;
    }

    /** Gives the client's connection a slot until it closes. */
    Slot take(Channel client, Credentials caller) throws FrameException {
        Pool.Account account = pool.account(caller);
        while (!account.take(1)) {
            long now = clock.getAsLong();
            Slot idlest = taken.stream()
                    .max(Comparator.comparingLong(slot -> slot.idleFor(now)))
                    .orElse(null);
            if (idlest == null || idlest.idleFor(now) < MIN_IDLE) {
                throw new FrameException(
                        ErrorCode.BUSY, "all " + taken.size() + " relayed connections are in use");
            }
            idlest.release();
            idlest.client.close();
        }
        Slot slot = new Slot(client, account);
        taken.add(slot);
        client.closeFuture().addListener(_ -> slot.release());
        return slot;
    }

    /** One relayed connection. It is not idle if the client spoke last, and so awaits an answer. */
    final class Slot {
        private final Channel client;
        private final Pool.Account account;
        private boolean answered;
        private long answeredAt;

        private Slot(Channel client, Pool.Account account) {
            this.client = client;
            this.account = account;
        }

        void clientSent() {
            answered = false;
        }

        void targetSent() {
            answered = true;
            answeredAt = clock.getAsLong();
        }

        private long idleFor(long now) {
            return answered && client.isWritable() ? now - answeredAt : 0;
        }

        private void release() {
            if (taken.remove(this)) {
                account.release(1);
            }
        }
    }
}
