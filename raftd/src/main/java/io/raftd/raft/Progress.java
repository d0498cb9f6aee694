package io.raftd.raft;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The leader's replication state for one peer. The leader uses it to decide what to send next. A
 * peer is in one of three states:
 *
 * <ul>
 *   <li><b>Probing.</b> The leader does not know where the logs match. It sends only empty
 *       AppendEntries with prevIndex {@code next - 1}, and lowers {@code next} after each
 *       rejection.
 *   <li><b>Replicating.</b> The leader streams entries from {@code next} without waiting for
 *       replies, until the window of unacknowledged bytes is full. Entries that are no longer in
 *       memory are fetched from disk, with a pause (the <i>rest period</i>) between fetches.
 *   <li><b>Installing.</b> The entry at {@code next} has been compacted away. The leader sends a
 *       snapshot instead, with a window of its own.
 * </ul>
 *
 * <p>Invariant: {@code match < next}. All times are monotonic and in ns.
 */
final class Progress {
    /**
     * The length of a rest period, as a multiple of the preceding fetch's duration. Under load, the
     * leader therefore spends a tenth of the time fetching for this peer.
     */
    private static final int REST_FACTOR = 9;

    /**
     * A lagging peer may receive entries this many times as fast as the leader's log grows. Rest
     * periods are shortened to allow this rate.
     */
    private static final int CATCH_UP_FACTOR = 4;

    /** The unacknowledged batches of entries, oldest first. */
    private final ArrayDeque<Sent> window = new ArrayDeque<>();

    private long windowBytes;
    private boolean probing;

    /** The index up to which the peer's log is durable and matches the leader's. */
    private long match;

    private long acknowledged;

    /** The index of the next entry to send. */
    private long next;

    private long contact;
    private long round;

    /** The highest commit index sent to the peer. */
    private long sentCommit;

    /** Whether entries are being read from disk for this peer. */
    private boolean fetching;
    /** When the last fetch started. */
    private long fetchStartedAt;

    /** The leader's last index when the last fetch started. */
    private long lastIndexAtFetch;

    /** Whether the leader's log grew between the starts of the last two fetches. */
    private boolean grewBeforeFetch;

    /** The time at which the current rest period ends. */
    private long restUntil;

    /** The rest period ends early when the leader's log reaches this index. */
    private long restTo;

    private boolean answered;
    /** A peer that lost its log counts as rebuilding until {@link #match} reaches this index. */
    private long rebuiltAt;

    private @Nullable Installation installation;
    private @Nullable ForcedInstall forced;
    private long transferBytes;

    private int priority = Priorities.DEFAULT;
    private long steadySince;
    private final PaceMeter meter;

    /** The last index and the size of one batch in flight. */
    private record Sent(long last, long bytes) {}

    /**
     * Starts in the replicating state, assuming that the peer has all entries before {@code next}.
     * If the assumption is wrong, the peer rejects an AppendEntries and probing begins.
     *
     * @param acknowledged the initial value of {@link #acknowledged()}
     */
    Progress(long next, long acknowledged, long now) {
        this.acknowledged = acknowledged;
        this.next = next;
        this.contact = now;
        this.restUntil = now;
        this.steadySince = now;
        this.meter = new PaceMeter(next - 1, now);
    }

    long match() {
        return match;
    }

    /**
     * Returns the highest index that the peer has acknowledged. Unlike {@link #match}, this index
     * never decreases. The leader sends this index to the peer, so that the peer can detect entries
     * missing from its own log.
     *
     * <p>If this replica was also the leader in an earlier term, the initial value comes from that
     * term. It is the highest committed index that the peer had acknowledged.
     */
    long acknowledged() {
        return acknowledged;
    }

    void measure(long now, long commit, long lastIndex, boolean active) {
        meter.observe(
                now,
                match,
                installation == null ? 0 : installation.offset(),
                commit,
                active && match < lastIndex);
    }

    Pace pace(long now, long limit) {
        return meter.pace(now, limit);
    }

    long next() {
        return next;
    }

    boolean isProbing() {
        return probing;
    }

    /**
     * Returns the time of the peer's last response, or this object's creation time if the peer has
     * not responded yet.
     */
    long contact() {
        return contact;
    }

    /**
     * Returns the highest heartbeat number (round) that the peer has echoed. The leader uses these
     * echoes to confirm its leadership before it serves reads.
     */
    long round() {
        return round;
    }

    long sentCommit() {
        return sentCommit;
    }

    void heard(long now) {
        contact = now;
        answered = true;
    }

    void heard(long now, long answeredRound) {
        heard(now);
        round = Math.max(round, answeredRound);
    }

    /** Returns whether the peer has ever responded to this leader. */
    boolean hasAnswered() {
        return answered;
    }

    /** Returns the leader priority that the peer reported last. */
    int priority() {
        return priority;
    }

    void priority(int reported) {
        priority = reported;
    }

    /** Returns when the peer was last found to be down or behind. */
    long steadySince() {
        return steadySince;
    }

    void faltered(long now) {
        steadySince = now;
    }

    /** Returns the snapshot transfer in progress, or null. */
    @Nullable
    Installation installation() {
        return installation;
    }

    /** Returns whether the peer is getting a confirmed snapshot from an operator's file. */
    boolean awaitsFile() {
        return installation != null && installation.isFromFile();
    }

    void install(@Nullable Installation next) {
        installation = next;
    }

    /** Returns how much the latest transfer has brought the peer, with the history. */
    long transferBytes() {
        return transferBytes;
    }

    void transferred(long bytes) {
        transferBytes = bytes;
    }

    /** Returns the last forced install, or null if there was none or it has lapsed. */
    @Nullable
    ForcedInstall forced() {
        return forced;
    }

    void force(@Nullable ForcedInstall next) {
        forced = next;
    }

    /** Returns the index from which commits are hidden from the peer, or MAX_VALUE for none. */
    long barrier() {
        return forced == null || forced.installed() != null ? Long.MAX_VALUE : forced.barrier();
    }

    /** Returns the size of the entries that were sent and not yet acknowledged. */
    long windowBytes() {
        return windowBytes;
    }

    /** Returns whether the leader may send more entries now. */
    boolean canStream(int maxWindowBytes) {
        return !probing && !fetching && windowBytes < maxWindowBytes;
    }

    /** Records an outgoing AppendEntries that ends at {@code lastIndex}. */
    void sent(long lastIndex, long bytes, long commit) {
        if (bytes > 0) {
            window.add(new Sent(lastIndex, bytes));
            windowBytes += bytes;
        }
        next = lastIndex + 1;
        sentCommit = Math.max(sentCommit, commit);
    }

    /**
     * Records an acknowledgement up to {@code index} and removes the acknowledged batches from the
     * window. Probing ends, because the leader now knows where the logs match.
     */
    void matched(long index) {
        match = Math.max(match, index);
        acknowledged = Math.max(acknowledged, match);
        while (!window.isEmpty() && window.element().last <= match) {
            windowBytes -= window.remove().bytes;
        }
        if (probing) {
            probing = false;
            next = match + 1;
        }
        next = Math.max(next, match + 1);
    }

    /**
     * Returns whether the leader must act on a rejection of {@code prevIndex}. A rejection is stale
     * if the peer has acknowledged that index, or if the rejected message was sent before the
     * latest probe. For a peer that has lost its log, call {@link #lost} first.
     */
    boolean isFreshRejection(long prevIndex) {
        return prevIndex > match && (probing ? prevIndex == next - 1 : prevIndex < next);
    }

    /** Lowers the match index to at most {@code index}, because the peer has lost entries. */
    void lost(long index) {
        match = Math.min(match, index);
    }

    /** Marks the peer as rebuilding its log until it has acknowledged {@code lastIndex}. */
    void rebuild(long lastIndex) {
        rebuiltAt = lastIndex;
    }

    boolean isRebuilding() {
        return match < rebuiltAt;
    }

    /** Starts probing at {@code index}, the highest index at which the logs can still match. */
    void probe(long index) {
        probing = true;
        window.clear();
        windowBytes = 0;
        next = Math.max(match, index) + 1;
    }

    /** Records the start of a fetch. {@code lastIndex} is the end of the leader's log. */
    void fetch(long now, long lastIndex) {
        fetching = true;
        fetchStartedAt = now;
        grewBeforeFetch = lastIndex > lastIndexAtFetch;
        lastIndexAtFetch = lastIndex;
    }

    /**
     * Records a completed fetch and schedules a rest period before the next fetch.
     *
     * <p>Resting keeps a lagging peer from slowing down client writes. A write that meets a fetch
     * now and then hardly feels it. But if the log grew both during this fetch and since the start
     * of the one before, the rest period lasts {@value #REST_FACTOR} times as long as the fetch.
     *
     * <p>The peer must still catch up, so it must receive entries faster than the log grows. The
     * rest period therefore ends early once the number of new entries in the log reaches the number
     * of fetched entries divided by {@value #CATCH_UP_FACTOR}.
     */
    void fetched(int entries, long now, long lastIndex) {
        fetching = false;
        boolean busy = grewBeforeFetch && lastIndex > lastIndexAtFetch;
        restUntil = now + (busy ? REST_FACTOR * (now - fetchStartedAt) : 0);
        restTo = lastIndexAtFetch + entries / CATCH_UP_FACTOR;
    }

    boolean isResting(long now, long lastIndex) {
        return now - restUntil < 0 && lastIndex < restTo;
    }
}
