package io.raftd.capacity.clients;

import io.raftd.protocol.wire.PoolUsage;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Rights;
import io.raftd.text.Phrases;
import io.raftd.tls.AccessRole;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A limited resource that the clients of a node share, so that none of them can take all of it.
 *
 * <p>There are no fixed quotas, because one busy client should be able to use most of an idle node.
 * Instead, whoever has much must leave some: a connection takes more only while it has at most 3
 * times what would stay free, and a certificate or user 7 times. The last sixteenth of the pool is
 * kept for other nodes and for admins who have proved it. Connections that use very little memory
 * may take half of it, so that a client without a certificate can still make a small call.
 */
public final class Pool {
    private static final int CONNECTION_TO_FREE = 3;
    private static final int CERTIFICATE_TO_FREE = 7;

    private static final int SMALL_BYTES = 16 << 10;

    private final String name;
    private final LongSupplier limits;
    private final boolean inBytes;
    private final Map<String, Client> clients = new HashMap<>();
    private long current;
    private long used;
    private long refusals;

    /** What one certificate or user has, or one host without either. */
    private static final class Client {
        long used;
    }

    private Pool(String name, LongSupplier limits, boolean inBytes) {
        this.name = name;
        this.limits = limits;
        this.inBytes = inBytes;
    }

    /** Returns a pool of memory. {@code name} says what the memory is for, such as "watches". */
    public static Pool ofBytes(String name, LongSupplier limit) {
        return new Pool(name, limit, true);
    }

    public static Pool ofCount(String name, long limit) {
        return new Pool(name, () -> limit, false);
    }

    /**
     * Returns the limit. A lower one takes effect only as fast as the pool drains, because streams
     * that stay open would otherwise lock everybody out.
     */
    public long limit() {
        long planned = limits.getAsLong();
        current = Math.max(planned, Math.min(current, used + used / 8 + planned));
        return current;
    }

    public long used() {
        return used;
    }

    /** Opens the account of one connection. An account that has nothing needs no closing. */
    public Account account(Credentials caller) {
        Credentials.Certified certificate = caller.certificate();
        if (certificate == null) {
            return new Account("clients on " + caller.host(), false, false);
        }
        Rights rights = caller.fixedRights();
        return new Account(
                "certificate '" + certificate.name().getName() + "'",
                true,
                rights != null && rights.role() == AccessRole.ADMIN);
    }

    /** Opens an account for work that this node or another does on behalf of many clients. */
    public Account nodeAccount(String description) {
        return new Account(description, false, true);
    }

    public PoolUsage usage() {
        PoolUsage.Builder usage = PoolUsage.newBuilder()
                .setName(name)
                .setUsed(used)
                .setLimit(limit())
                .setInBytes(inBytes)
                .setRefusals(refusals);
        clients.forEach((who, client) -> {
            if (client.used > usage.getLargestUsed()) {
                usage.setLargest(who).setLargestUsed(client.used);
            }
        });
        return usage.build();
    }

    private String amount(long units) {
        return inBytes ? Phrases.size(units) : Long.toString(units);
    }

    /** One connection's part of the pool. */
    public final class Account {
        private String who;
        private String user = "";
        private boolean certified;
        private boolean privileged;
        private long own;

        private Account(String who, boolean certified, boolean privileged) {
            this.who = who;
            this.certified = certified;
            this.privileged = privileged;
        }

        /** Counts this account for the caller from now on, if that is a stored user. */
        public void assignTo(Caller caller) {
            Rights rights = caller.rights();
            if (rights != null && rights.isUser()) {
                privileged = rights.include(AccessRole.ADMIN);
                if (!user.equals(rights.user())) {
                    long held = own;
                    add(-held);
                    user = rights.user();
                    who = "user '" + user + "'";
                    certified = true;
                    add(held);
                }
            }
        }

        /** Takes the amount and returns true, or takes nothing and returns false. */
        public boolean take(long amount) {
            boolean small = inBytes && own + amount <= SMALL_BYTES;
            long limit = limit();
            long reserve = privileged ? 0 : limit / (small ? 32 : 16);
            long free = limit - reserve - used - amount;
            Client client = clients.get(who);
            if (free < 0
                    || own > CONNECTION_TO_FREE * free
                    || certified && client != null && client.used > CERTIFICATE_TO_FREE * free) {
                refusals++;
                return false;
            }
            add(amount);
            return true;
        }

        public void release(long amount) {
            if (amount > own) {
                throw new IllegalStateException(who + " releases " + amount + " of " + own);
            }
            add(-amount);
        }

        private void add(long amount) {
            own += amount;
            used += amount;
            Client client = clients.computeIfAbsent(who, unused -> new Client());
            client.used += amount;
            if (client.used == 0) {
                clients.remove(who);
            }
        }

        /** Says why {@link #take} has just failed. */
        public String refusal() {
            Client client = clients.get(who);
            return "too many " + name + ": " + amount(used) + " of " + amount(limit())
                    + " are in use"
                    + (client == null ? "" : ", " + amount(client.used) + " by " + who)
                    + "; next: raftctl doctor";
        }
    }
}
