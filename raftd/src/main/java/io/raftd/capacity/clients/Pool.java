package io.raftd.capacity.clients;

import io.raftd.protocol.wire.PoolUsage;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Rights;
import io.raftd.text.Phrases;
import io.raftd.tls.AccessRole;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A limited resource that the clients of a node share, so that none of them can take all of it.
 *
 * <p>There are no fixed quotas, because one busy client should be able to use most of an idle node.
 * Instead, whoever has much must leave some: a connection takes more only while it has at most 3
 * times what would stay free, and a certificate or user 7 times. The last sixteenth of the pool is
 * kept for other nodes and for admins who have proved it. Connections that use very little memory
 * may take half of it, so that a client without a certificate can still make a small call.
 *
 * <p>Writes pile up whenever the log is slow. They have {@linkplain Account#forWrites accounts of
 * their own}, and together must leave as much again as they have, up to an eighth of the pool. So
 * reads, renewals and an operator's calls find memory however many writes wait, and writes still
 * find some when open streams have filled the pool.
 *
 * <p>A leaked connection never ends by itself, so when connections run out, the host that has the
 * most {@linkplain Account#takePlace gives way}.
 */
public final class Pool {
    private static final int CONNECTION_TO_FREE = 3;
    private static final int CERTIFICATE_TO_FREE = 7;

    /** A host loses connections only to one that has less than an eighth as many. */
    private static final int MOST_TO_NEWCOMER = 8;

    private static final int SMALL_BYTES = 16 << 10;

    private final String name;
    private final LongSupplier limits;
    private final boolean inBytes;
    private final Map<String, Client> clients = new HashMap<>();

    /** The accounts that have a place, by host and from the oldest to the newest. */
    private final Map<String, Deque<Account>> places = new HashMap<>();

    private long current;
    private long used;
    private long usedByWrites;
    private long refusals;

    /** What one certificate or user has, or one host without either. */
    private static final class Client {
        long used;

        /** The part of that which pending writes have. */
        long writes;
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
        return ofCount(name, () -> limit);
    }

    static Pool ofCount(String name, LongSupplier limit) {
        return new Pool(name, limit, false);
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
            return new Account(caller.host(), "clients on " + caller.host(), false, false);
        }
        Rights rights = caller.fixedRights();
        return new Account(
                caller.host(),
                "certificate '" + certificate.name().getName() + "'",
                true,
                rights != null && rights.role() == AccessRole.ADMIN);
    }

    /** Opens an account for work that this node or another does on behalf of many clients. */
    public Account nodeAccount(String description) {
        return new Account(null, description, false, true);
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
        Deque<Account> most = mostPlaces();
        long ofLargest = most.stream()
                .filter(account -> account.certified && account.who.equals(usage.getLargest()))
                .count();
        if (2 * ofLargest > usage.getLargestUsed()) {
            usage.setLargest(usage.getLargest() + ", mostly on " + most.getLast().host);
        }
        return usage.build();
    }

    private Deque<Account> mostPlaces() {
        return places.values().stream()
                .max(Comparator.comparingInt(Deque::size))
                .orElseGet(ArrayDeque::new);
    }

    private long usedBy(String who) {
        Client client = clients.get(who);
        return client == null ? 0 : client.used;
    }

    private String amount(long units) {
        return inBytes ? Phrases.size(units) : Long.toString(units);
    }

    /** One connection's part of the pool. */
    public final class Account {
        /** Null for the work of nodes, which never gives way. */
        private final @Nullable String host;

        private Runnable giveWay = () -> {};
        private String who;
        private String user = "";
        private boolean certified;
        private boolean privileged;
        private long own;
        private boolean paysForWrites;
        private @Nullable Account writes;

        private Account(@Nullable String host, String who, boolean certified, boolean privileged) {
            this.host = host;
            this.who = who;
            this.certified = certified;
            this.privileged = privileged;
        }

        /** Returns the account for the pending writes of the same connection. */
        public Account forWrites() {
            if (writes == null) {
                writes = new Account(host, who, certified, privileged);
                writes.user = user;
                writes.paysForWrites = true;
            }
            return writes;
        }

        /** Counts this account for the caller from now on, if that is a stored user. */
        public void assignTo(Caller caller) {
            if (writes != null) {
                writes.assignTo(caller);
            }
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
            if (!hasRoomFor(amount)) {
                refusals++;
                return false;
            }
            add(amount);
            return true;
        }

        /** Returns whether {@link #take} would succeed now. */
        public boolean hasRoomFor(long amount) {
            boolean small = inBytes && own + amount <= SMALL_BYTES;
            long limit = limit();
            long reserve = privileged ? 0 : limit / (small ? 32 : 16);
            long forOthers = paysForWrites ? Math.min(limit / 8, usedByWrites) : 0;
            long free = limit - reserve - forOthers - used - amount;
            return free >= 0
                    && own <= CONNECTION_TO_FREE * free
                    && (!certified || sameKindOfClient() <= CERTIFICATE_TO_FREE * free);
        }

        /** Returns what this client has for writes, or else for all other requests. */
        private long sameKindOfClient() {
            Client client = clients.get(who);
            if (client == null) {
                return 0;
            }
            return paysForWrites ? client.writes : client.used - client.writes;
        }

        /**
         * Takes a place for a connection, and returns whether there was one. If need be, another
         * connection is closed for it.
         *
         * @param close closes this connection when it must give way, and calls {@link #leavePlace}
         */
        public boolean takePlace(Runnable close) {
            if (!take(1)) {
                Account victim = victim();
                if (victim == null) {
                    return false;
                }
                victim.giveWay.run();
                add(1);
            }
            if (host != null) {
                giveWay = close;
                places.computeIfAbsent(host, first -> new ArrayDeque<>(1)).add(this);
            }
            return true;
        }

        /**
         * Returns the newest connection of the largest client on the host with the most, because
         * the older ones may predate its leak. Returns null unless this client has far fewer, since
         * it may be the one that leaks.
         */
        private @Nullable Account victim() {
            Deque<Account> most = mostPlaces();
            Deque<Account> ours = places.get(host);
            if (most.size() <= MOST_TO_NEWCOMER * (ours == null ? 0 : ours.size()) + 1) {
                return null;
            }
            Account victim = most.stream()
                    .reduce((older, newer) -> usedBy(older.who) > usedBy(newer.who) ? older : newer)
                    .orElseThrow();
            // A certificate that leaks on many hosts must not displace a smaller client.
            return usedBy(victim.who) < usedBy(who) ? null : victim;
        }

        public void leavePlace() {
            release(1);
            places.computeIfPresent(host, (same, accounts) -> {
                accounts.removeLastOccurrence(this);
                return accounts.isEmpty() ? null : accounts;
            });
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
            usedByWrites += paysForWrites ? amount : 0;
            Client client = clients.computeIfAbsent(who, unused -> new Client());
            client.used += amount;
            client.writes += paysForWrites ? amount : 0;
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
