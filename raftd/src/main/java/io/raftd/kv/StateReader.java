package io.raftd.kv;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.AccountsFormat;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.apply.Restores.Restored;
import io.raftd.kv.apply.StagedRestore;
import io.raftd.kv.apply.StagedRestore.Mark;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.CommandResult.CompareFailed;
import io.raftd.kv.command.CommandResult.NotRestored;
import io.raftd.kv.command.CommandResult.Rejected;
import io.raftd.kv.command.CommandResult.Written;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.history.History;
import io.raftd.kv.history.Ledger;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.tree.ByteWords;
import io.raftd.kv.tree.Cell;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Parses and validates a serialized key-value store in the {@link StateCodec} format. The reader
 * passes each part to a {@link Sink} and does not keep the parts in memory. Some parts describe a
 * restore, in which a client uploads items that replace the store's items. A caller that needs only
 * the items can instead fetch them one by one, after {@link #open}.
 *
 * <p>Invalid input causes an IOException that names the byte offset. The reader detects unknown
 * versions, unsorted keys, values out of bounds, a wrong digest, truncation and trailing bytes. The
 * digest is checked at the end, so the parts can be trusted only after {@link #end} has returned.
 */
public final class StateReader {
    /** Receives the parts of the state in the order in which they are stored. */
    interface Sink {
        default void clusterTime(long ms) {}

        /** Receives the last committed restore. */
        default void restored(Restored restored) {}

        default void extension(Accounts accounts, long importedAt) {}

        /** Receives an empty lease table. Its leases then arrive through {@link #lease}. */
        default void leases(LeaseTable empty) {}

        default void lease(LeaseTable.Granted lease) {}

        /** Receives the bounds of a history whose changes then arrive through {@link #change}. */
        default void history(long limit, long oldest) {}

        /** Receives the bounds of a history whose changes are not in the snapshot. */
        default void trimmedHistory(long oldest, long firstChanged) {}

        default void change(
                byte[] key, long revision, @Nullable Cell before, @Nullable Cell after) {}

        void item(byte[] key, Cell cell) throws IOException;

        /** Receives a session. The sink may keep it, because the reader no longer modifies it. */
        default void session(SessionState session) {}

        /** Receives a lease of the import in progress. */
        default void staged(LeaseTable.Granted lease) {}

        /** Receives an item of the restore in progress. */
        default void staged(byte[] key, Cell cell) throws IOException {}

        /** Receives the metadata of the restore in progress, after all of its items. */
        default void staging(Begin begin, Mark mark) {}
    }

    private static final int SESSION_ID_BYTES = 16;
    private static final byte[] LEAST = {};

    private final StateInput in;
    private final Sink sink;

    /**
     * The owner token of the sessions that this reader creates. Sessions are copy-on-write, and
     * only their owner may modify them in place.
     */
    private final Object owner = new Object();

    private byte format;
    private boolean extended;
    private Accounts accounts = Accounts.NONE;
    private long clusterTimeMs;
    private @Nullable Restored restored;
    /** The store's revision, relative to the last restore. */
    private long revision;

    /** The store's revision as clients see it. */
    private long fullRevision;

    private boolean emptyHistory;

    private long appliedIndex;
    private long items;
    private long itemsRead;
    private long itemsStart;
    private long itemsEnd;
    private long digest;

    /** The previous key or session id, for checking the order. It is reset before each list. */
    private byte[] last = LEAST;

    StateReader(InputStream in, Sink sink) {
        this.in = new StateInput(in);
        this.sink = sink;
    }

    /** Reads a state up to its first item. */
    public static StateReader open(InputStream in) throws IOException {
        return open(in, (_, _) -> {});
    }

    /** Receives a lease, and the time that it had left at the last applied entry. */
    public interface LeaseListener {
        void lease(long id, long remainingMs);
    }

    /** Also passes on each lease, in the unsigned order of the ids. */
    public static StateReader openWithLeases(InputStream in, LeaseListener listener)
            throws IOException {
        return open(in, new Sink() {
            private long clockMs;

            @Override
            public void leases(LeaseTable empty) {
                clockMs = empty.clockMs();
            }

            @Override
            public void lease(LeaseTable.Granted lease) {
                listener.lease(lease.id(), lease.deadlineMs() - clockMs);
            }

            @Override
            public void item(byte[] key, Cell cell) {}
        });
    }

    static StateReader open(InputStream in, Sink sink) throws IOException {
        StateReader reader = new StateReader(in, sink);
        reader.begin();
        return reader;
    }

    /** Returns the users and roles. Call this after {@link #end}. */
    public Accounts accounts() {
        return accounts;
    }

    /** Returns the offset of the first item. */
    long itemsStart() {
        return itemsStart;
    }

    /** Returns the offset after the last item. Call this after {@link #end}. */
    long itemsEnd() {
        return itemsEnd;
    }

    /** Returns the store's revision. */
    public long revision() {
        return fullRevision;
    }

    /** Returns the next item in key order, as clients see it, or null after the last one. */
    public @Nullable Item next() throws IOException {
        if (itemsRead == items) {
            return null;
        }
        Cell cell = item();
        return cell.item(last, fullRevision - revision);
    }

    StateSummary read() throws IOException {
        begin();
        return end();
    }

    private void begin() throws IOException {
        format = in.int8();
        extended = format == StateCodec.EXTENDED;
        format = extended ? in.int8() : format;
        if (format < (extended ? StateCodec.WITH_HISTORY : StateCodec.PLAIN)
                || format > StateCodec.TRIMMED) {
            throw in.refusal("version " + format + " is not supported by this release");
        }
        appliedIndex = natural("applied index");
        clusterTimeMs = natural("cluster time");
        sink.clusterTime(clusterTimeMs);
        if (format >= StateCodec.WITH_RESTORES && flag("restored")) {
            restored();
        }
        long before = restored == null ? 0 : restored.before();
        revision = within(restored == null ? 0 : 1, Long.MAX_VALUE - before, "revision");
        fullRevision = before + revision;
        if (extended) {
            extension();
        }
        if (format >= StateCodec.WITH_HISTORY) {
            leases();
            if (format == StateCodec.TRIMMED) {
                trimmedHistory();
            } else {
                history();
            }
        }
        items = natural("number of items");
        itemsStart = in.offset();
    }

    /** Validates the rest of the state. */
    public StateSummary end() throws IOException {
        while (itemsRead < items) {
            item();
        }
        itemsEnd = in.offset();
        last = LEAST;
        long sessions = natural("number of sessions");
        for (long i = 0; i < sessions; i++) {
            session();
        }
        if (format >= StateCodec.WITH_RESTORES) {
            staging();
        }
        digest += KeyValueStore.hash(fullRevision, clusterTimeMs);
        if (in.int64() != digest) {
            throw in.refusal("the digest does not match the state");
        }
        if (in.int64() != appliedIndex) {
            throw in.refusal(
                    "the applied index does not match index " + appliedIndex + " in the header");
        }
        in.end();
        return new StateSummary(
                appliedIndex, clusterTimeMs, fullRevision, items, sessions, digest, in.offset());
    }

    private void restored() throws IOException {
        restored = new Restored(id(), natural("pre-restore revision"));
        digest += restored.hash();
        sink.restored(restored);
    }

    private void extension() throws IOException {
        int length = in.int32();
        if (length < 0 || length > Accounts.MAX_BYTES) {
            throw in.refusal("the users and roles have an invalid size of " + length + " bytes");
        }
        try {
            accounts = AccountsFormat.decode(in.bytes(length));
        } catch (IllegalArgumentException e) {
            throw in.refusal(String.valueOf(e.getMessage()));
        }
        long importedAt = within(0, fullRevision, "import revision");
        digest += KeySpace.hash(accounts) + importedAt;
        sink.extension(accounts, importedAt);
    }

    private UUID id() throws IOException {
        return new UUID(in.int64(), in.int64());
    }

    private void leases() throws IOException {
        LeaseTable table = new LeaseTable(natural("term"), within(0, clusterTimeMs, "lease clock"));
        digest += table.digest();
        sink.leases(table);
        last = new byte[Long.BYTES];
        for (long left = natural("number of leases"); left > 0; left--) {
            long id = ByteWords.at(ascending(Long.BYTES, "lease"), 0);
            long ttlMs = within(1, MvccCommand.MAX_TTL_MS, "TTL");
            long deadlineMs = within(ttlMs, table.clockMs() + ttlMs, "deadline");
            byte kind = in.int8();
            LeaseTable.Granted lease = new LeaseTable.Granted(
                    id, ttlMs, deadlineMs, kind == StateCodec.IMPLICIT_LEASE, owner(kind));
            digest += lease.hash();
            sink.lease(lease);
        }
        last = LEAST;
    }

    private byte[] owner(byte kind) throws IOException {
        if (kind == StateCodec.GRANTED_LEASE || kind == StateCodec.IMPLICIT_LEASE) {
            return LeaseTable.NO_OWNER;
        }
        if (kind != StateCodec.OWNED_LEASE) {
            throw in.refusal("lease kind " + kind + " is not supported by this release");
        }
        int length = in.unsigned16();
        if (length == 0 || length > Command.MAX_KEY_BYTES) {
            throw in.refusal("invalid owner length: " + length + " bytes, expected 1 to "
                    + Command.MAX_KEY_BYTES);
        }
        return in.bytes(length);
    }

    /**
     * Returns why no replica may go on from this state, or null if one may. Only the bounds of the
     * history can differ between two sound nodes' states at one entry: a
     * {@link KeyValueStore#viewOfMemory} has an empty history. So no empty history is trusted,
     * although a restore leaves one too, until the next revision.
     */
    public @Nullable String whyUnfitForReplica() {
        return emptyHistory
                ? "the snapshot's history is empty, so it may have been saved from a node that had"
                        + " lost its files"
                : null;
    }

    private void trimmedHistory() throws IOException {
        long oldest = within(0, fullRevision + 1, "oldest revision");
        long firstChanged = within(oldest, fullRevision + 1, "first changed revision");
        digest += History.hash(oldest, firstChanged);
        emptyHistory = oldest > fullRevision;
        sink.trimmedHistory(oldest, firstChanged);
    }

    private void history() throws IOException {
        long limit = atLeastOne("history limit");
        long changed = within(0, fullRevision + 1, "oldest revision");
        long highest = fullRevision;
        digest += Ledger.hash(limit, changed);
        emptyHistory = changed > fullRevision;
        sink.history(limit, changed);
        for (long left = natural("number of changes"); left > 0; left--) {
            byte[] key = key();
            last = LEAST;
            changed = within(changed, highest, "revision of a change");
            highest = Math.min(changed + 1, fullRevision);
            Cell before = flag("before") ? cell(key) : null;
            Cell after = flag("after") ? cell(key) : null;
            digest += Ledger.hash(changed, before, after);
            sink.change(key, changed, before, after);
        }
    }

    private Cell item() throws IOException {
        byte[] key = key();
        Cell cell = cell(key);
        digest += cell.hash();
        sink.item(key, cell);
        itemsRead++;
        return cell;
    }

    private Cell cell(byte[] key) throws IOException {
        // Stored revisions are relative to the last restore. A key with a lease survives a restore,
        // so it can be older than the restore and have revisions below 1.
        boolean leases = format >= StateCodec.WITH_HISTORY;
        return cell(key, leases ? 1 + revision - fullRevision : 1, revision);
    }

    private Cell cell(byte[] key, long oldest, long newest) throws IOException {
        byte[] value = value(key);
        long created = within(oldest, newest, "create revision");
        long modified = within(created, newest, "mod revision");
        long version = atLeastOne("version");
        long lease = format >= StateCodec.WITH_HISTORY ? in.int64() : 0;
        return Cell.of(key, value, created, modified, version, lease);
    }

    private byte[] key() throws IOException {
        int keyLength = in.unsigned16();
        if (keyLength == 0 || keyLength > Command.MAX_KEY_BYTES) {
            throw in.refusal("invalid key length: " + keyLength + " bytes, expected 1 to "
                    + Command.MAX_KEY_BYTES);
        }
        return ascending(keyLength, "key");
    }

    private byte[] value(byte[] key) throws IOException {
        int length = in.int32();
        if (length < 0 || length > CommandCodec.MAX_ITEM_BYTES - key.length) {
            throw in.refusal("invalid value length: " + length + " bytes, expected 0 to "
                    + (CommandCodec.MAX_ITEM_BYTES - key.length));
        }
        return in.bytes(length);
    }

    private void staging() throws IOException {
        byte kind = in.int8();
        boolean imports = extended && kind == StateCodec.STAGED_IMPORT;
        if (!imports && !flag(kind, "staging")) {
            if (restored == null && format == StateCodec.WITH_RESTORES) {
                throw in.refusal(
                        "this format version requires a restore record, but there is none");
            }
            return;
        }
        UUID id = id();
        long announced = natural("announced item count");
        long bytes = within(0, RestoreStep.MAX_BYTES, "announced size");
        long announcedDigest = in.int64();
        long next = natural("next batch");
        long expiresMs =
                within(clusterTimeMs + 1, clusterTimeMs + StagedRestore.LIFETIME_MS, "expiry");
        long theirs = imports ? within(1, RestoreStep.MAX_REVISION, "revision to import") : 0;
        Begin begin = new Begin(id, announced, bytes, announcedDigest, theirs);
        RestoreTotals totals = new RestoreTotals();
        if (imports) {
            stagedLeases(totals);
        }
        long staged = within(imports ? 0 : next, next == 0 ? 0 : announced, "staged item count");
        last = LEAST;
        for (long i = 0; i < staged; i++) {
            byte[] key = key();
            Cell cell = imports ? cell(key, 1, theirs) : Cell.restored(key, value(key));
            totals.add(key, cell);
            if (totals.bytes() > bytes) {
                throw in.refusal(
                        "the staged restore exceeds its announced size of " + bytes + " bytes");
            }
            sink.staged(key, cell);
        }
        Mark mark = new Mark(next, totals.bytes(), totals.digest(), last, expiresMs);
        digest += StagedRestore.hash(begin, mark);
        sink.staging(begin, mark);
    }

    private void stagedLeases(RestoreTotals totals) throws IOException {
        last = new byte[Long.BYTES];
        for (long left = natural("staged lease count"); left > 0; left--) {
            RestoreStep.Lease lease = new RestoreStep.Lease(
                    ByteWords.at(ascending(Long.BYTES, "lease"), 0),
                    within(1, MvccCommand.MAX_TTL_MS, "TTL"));
            totals.add(lease);
            sink.staged(RestoreTotals.granted(lease));
        }
    }

    private void session() throws IOException {
        byte[] id = ascending(SESSION_ID_BYTES, "session");
        long expiresMs = in.int64();
        if (expiresMs < Sessions.LIFETIME_MS
                || expiresMs - clusterTimeMs >= 2 * Sessions.LIFETIME_MS) {
            throw in.refusal("invalid session expiry: " + expiresMs + " ms, at cluster time "
                    + clusterTimeMs + " ms");
        }
        SessionState session = new SessionState(owner, id, expiresMs);
        session.completeBefore(atLeastOne("first incomplete"));
        int answers = in.unsigned16();
        if (answers > SessionStamp.WINDOW) {
            throw in.refusal(answers + " answers > " + SessionStamp.WINDOW);
        }
        long previous = session.firstIncomplete() - 1;
        for (int i = 0; i < answers; i++) {
            long sequence = in.int64();
            if (sequence <= previous
                    || sequence - session.firstIncomplete() >= SessionStamp.WINDOW) {
                throw in.refusal("sequence number " + sequence + " is out of order, or not within "
                        + SessionStamp.WINDOW + " of the first incomplete sequence number "
                        + session.firstIncomplete());
            }
            session.keep(sequence, answer());
            previous = sequence;
        }
        digest += session.hash();
        sink.session(session);
    }

    private CommandResult answer() throws IOException {
        byte kind = in.int8();
        return switch (kind) {
            case StateCodec.WRITTEN ->
                new Written(within(0, fullRevision, "revision"), flag("existed"), in.int64());
            case StateCodec.COMPARE_FAILED -> compareFailed();
            case StateCodec.OVERFLOW -> Rejected.OVERFLOW;
            case StateCodec.NOT_A_NUMBER -> Rejected.NOT_A_NUMBER;
            case StateCodec.NO_STAGING -> NotRestored.NO_STAGING;
            case StateCodec.OUT_OF_SEQUENCE -> NotRestored.OUT_OF_SEQUENCE;
            case StateCodec.OUT_OF_ORDER -> NotRestored.OUT_OF_ORDER;
            case StateCodec.TOO_LARGE -> NotRestored.TOO_LARGE;
            case StateCodec.INCOMPLETE -> NotRestored.INCOMPLETE;
            default -> mvccAnswer(kind);
        };
    }

    private CommandResult mvccAnswer(byte kind) throws IOException {
        Declined.Cause[] causes = Declined.Cause.values();
        if (format < StateCodec.WITH_HISTORY
                || kind < StateCodec.EXECUTED
                || kind >= StateCodec.FIRST_DECLINED + causes.length) {
            throw in.refusal("result kind " + kind + " is not supported by this release");
        }
        return kind == StateCodec.EXECUTED
                ? new CommandResult.Executed(
                        within(0, fullRevision, "revision"),
                        (int) within(-1, Integer.MAX_VALUE, "failed comparison"),
                        natural("deleted key count"))
                : new Declined(
                        causes[kind - StateCodec.FIRST_DECLINED],
                        within(0, fullRevision + 1, "revision"));
    }

    private boolean flag(String what) throws IOException {
        return flag(in.int8(), what);
    }

    private boolean flag(byte flag, String what) throws IOException {
        if (flag != 0 && flag != 1) {
            throw in.refusal(what + " " + flag + " is neither 0 nor 1");
        }
        return flag == 1;
    }

    private CompareFailed compareFailed() throws IOException {
        long created = within(0, fullRevision, "create revision");
        boolean absent = created == 0;
        long modified = within(created, absent ? 0 : fullRevision, "mod revision");
        long version = within(absent ? 0 : 1, absent ? 0 : Long.MAX_VALUE, "version");
        return new CompareFailed(created, modified, version);
    }

    /** Reads a key or id, checks that it is greater than {@link #last}, and remembers it. */
    private byte[] ascending(int length, String what) throws IOException {
        byte[] bytes = in.bytes(length);
        if (Arrays.compareUnsigned(last, bytes) >= 0) {
            throw in.refusal(what + " is out of order");
        }
        last = bytes;
        return bytes;
    }

    private long natural(String what) throws IOException {
        return within(0, Long.MAX_VALUE, what);
    }

    private long atLeastOne(String what) throws IOException {
        return within(1, Long.MAX_VALUE, what);
    }

    private long within(long least, long most, String what) throws IOException {
        long number = in.int64();
        if (number < least || number > most) {
            throw in.refusal(
                    what + " " + number + " is outside the valid range " + least + " to " + most);
        }
        return number;
    }
}
