package io.raftd.capacity.clients;

import io.raftd.protocol.wire.PoolUsage;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Rights;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.tls.AccessRole;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A limited resource that clients share through {@link Account}s, so that none can take all of it.
 *
 * <p>There are no fixed quotas, because one busy client should be able to use most of an idle node.
 * Instead, whoever holds much must leave some free. A connection may take more only if what it
 * already holds is at most 3 times what would stay free in the pool. So a single connection can get
 * about three quarters of the pool. Likewise, all connections of one certificate or user together
 * may hold at most 7 times what would stay free.
 *
 * <p>The last sixteenth of the pool is reserved for other nodes and for authenticated admins.
 * Connections that use very little memory may take half of that reserve, so that a client without a
 * certificate can still make a small call.
 *
 * <p>Writes pile up whenever the Raft log is slow, so each connection has a
 * {@linkplain Account#forWrites separate account} for its pending writes. All pending writes
 * together must leave as much of the pool free as they hold, but need not leave more than an eighth
 * of it. So reads, lease renewals and an operator's calls find memory however many writes wait. The
 * separate account also helps the writes: a client can still write after its open streams, such as
 * watches, have taken all that its main account may hold.
 *
 * <p>In the pool of connections, each connection holds one unit, called a <i>place</i>. A faulty
 * client may keep opening connections and never close them. So when the places run out, the node
 * may {@linkplain Account#takePlace close a connection} of the host that has the most connections,
 * in order to accept a new one.
 */
public final class Pool {
    private static final int CONNECTION_TO_FREE = 3;
    private static final int CERTIFICATE_TO_FREE = 7;

    /**
     * The host with the most connections gives up a place only if it has more than
     * {@code MOST_TO_NEWCOMER * n + 1}, where the host of the new connection has n.
     */
    private static final int MOST_TO_NEWCOMER = 8;

    private static final int SMALL_BYTES = 16 << 10;

    private final String name;
    private final LongSupplier limits;
    private final boolean inBytes;
    private final Map<String, Client> clients = new HashMap<>();

    /**
     * The accounts that hold a place for a connection, by host. Each host's accounts are ordered
     * from the oldest to the newest.
     */
    private final Map<String, Deque<Account>> places = new HashMap<>();

    private long current;
    private long used;
    private long usedByWrites;
    private long refusals;

    /**
     * What one client holds over all of its connections. A client is a user, or else a certificate,
     * or else a host.
     */
    private static final class Client {
        long used;

        /** The part of {@link #used} that the client's pending writes hold. */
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
     * Returns how much may now be in use in total. If the planned limit falls while much is in use,
     * this one follows only as clients release what they hold, and keeps some space free meanwhile.
     * Otherwise long-lived calls such as watches would lock everybody else out.
     */
    public long limit() {
        long planned = limits.getAsLong();
        current = Math.max(planned, Math.min(current, used + used / 8 + planned));
        return current;
    }

    public long used() {
        return used;
    }

    /**
     * Opens the account of one connection. An account has no close method: it is enough to release
     * whatever it has taken.
     */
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

    /**
     * Opens an account for work that a member of the cluster (this node or another one) does on
     * behalf of many clients. The account may use the reserved last sixteenth of the pool.
     */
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

    /** Tracks how much of the pool one connection holds, and decides whether it may take more. */
    public final class Account {
        /**
         * The host from which the client connects, or null for a {@link Pool#nodeAccount}. The
         * connection of an account without a host is never closed to free a place.
         */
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

        /**
         * Counts this account towards the user as whom {@code caller} is logged in, if any, instead
         * of its certificate or host. An admin's account may also use the reserve.
         */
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

        /**
         * Takes {@code amount} from the pool and returns true, if the pool's rules allow this
         * account that much more. Otherwise it takes nothing, counts a refusal and returns false.
         */
        public boolean take(long amount) {
            if (!hasSpaceFor(amount)) {
                refusals++;
                return false;
            }
            add(amount);
            return true;
        }

        /** Returns whether {@link #take} would succeed now. */
        public boolean hasSpaceFor(long amount) {
            boolean small = inBytes && own + amount <= SMALL_BYTES;
            long limit = limit();
            long reserve = privileged ? 0 : limit / (small ? 32 : 16);
            long forOthers = paysForWrites ? Math.min(limit / 8, usedByWrites) : 0;
            long free = limit - reserve - forOthers - used - amount;
            return free >= 0
                    && own <= CONNECTION_TO_FREE * free
                    && (!certified || sameKindOfClient() <= CERTIFICATE_TO_FREE * free);
        }

        /**
         * Returns what this {@link Client} holds in accounts of this kind: for writes, or for the
         * rest.
         */
        private long sameKindOfClient() {
            Client client = clients.get(who);
            if (client == null) {
                return 0;
            }
            return paysForWrites ? client.writes : client.used - client.writes;
        }

        /**
         * Takes a place for this account's new connection, and returns whether that succeeded. If
         * the pool refuses the place, this method may close a connection of the host with the most
         * connections, and take over that connection's place.
         *
         * @param close closes this account's connection. The pool runs it if it later needs the
         *     place for another connection. It must call {@link #leavePlace}.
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
                places.computeIfAbsent(host, _ -> new ArrayDeque<>(1)).add(this);
            }
            return true;
        }

        /**
         * Chooses the connection to close so that this account gets a place. On the host with the
         * most connections, it takes the client with the most on all hosts, and of that one the
         * newest connection, because older ones may date from before a leak and still be in use.
         *
         * <p>It returns null unless this account's host has far fewer connections. Otherwise that
         * host may itself be the one that leaks.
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
            // Never close a connection of a client that has fewer connections than this account's
            // client. Otherwise a client that leaks a few connections on each of many hosts could
            // displace a smaller client that has all of its connections on one host.
            return usedBy(victim.who) < usedBy(who) ? null : victim;
        }

        public void leavePlace() {
            release(1);
            places.computeIfPresent(host, (_, accounts) -> {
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
            Client client = clients.computeIfAbsent(who, _ -> new Client());
            client.used += amount;
            client.writes += paysForWrites ? amount : 0;
            if (client.used == 0) {
                clients.remove(who);
            }
        }

        /**
         * Returns the error message for a client whose {@link #take} has just failed. It says how
         * full the pool is and how much this client holds, and suggests {@code raftctl doctor}.
         */
        public Advice refusal() {
            Client client = clients.get(who);
            return Advice.of(
                    "too many " + name + ": " + amount(used) + " of " + amount(limit())
                            + " are in use"
                            + (client == null ? "" : ", " + amount(client.used) + " by " + who),
                    Step.run("doctor"));
        }
    }
}
