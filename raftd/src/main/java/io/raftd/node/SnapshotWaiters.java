package io.raftd.node;

import io.raftd.node.port.Input.TakeSnapshot;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.raft.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for a snapshot. Writing or verifying one may outlast any request, so one
 * outcome answers all requests that it concerns, whenever they came. If all of them have expired,
 * their client is about to retry, and the outcome is kept for it.
 */
final class SnapshotWaiters {
    /** For how long an outcome is kept for a retry, in ns. */
    static final long RETRY_TIME = 5_000_000_000L;

    private final List<TakeSnapshot> requests = new ArrayList<>();
    private @Nullable Outcome unclaimed;

    private record Outcome(LongPredicate concerns, Consumer<Reply<Snapshot>> answer, long time) {}

    void add(TakeSnapshot request, long now) {
        Outcome kept = unclaimed;
        if (kept != null && now - kept.time < RETRY_TIME && kept.concerns.test(request.enough())) {
            unclaimed = null;
            kept.answer.accept(request.reply());
        } else {
            requests.add(request);
        }
    }

    /** Returns whether a snapshot at this index is recent enough for any request. */
    boolean anyAccepts(long index) {
        return !requests.isEmpty() && requests.stream().anyMatch(r -> r.enough() <= index);
    }

    /** Returns whether any request needs a snapshot after this index. */
    boolean anyNeedsMoreThan(long index) {
        return !requests.isEmpty() && requests.stream().anyMatch(r -> r.enough() > index);
    }

    /** Lets all present requests accept a snapshot at this index. */
    void settleFor(long index) {
        requests.replaceAll(
                r -> new TakeSnapshot(Math.min(index, r.enough()), r.early(), r.reply()));
    }

    /** Answers the requests that are content with this snapshot while it is being written. */
    void begun(Snapshot unfinished) {
        Predicate<TakeSnapshot> content = r -> r.early() && r.enough() <= unfinished.index();
        List<TakeSnapshot> answered = requests.stream().filter(content).toList();
        requests.removeIf(content);
        answered.forEach(request -> request.reply().done(unfinished));
    }

    /** Answers the requests for which an intact snapshot is recent enough. */
    void done(Snapshot intact, long now) {
        answer(new Outcome(index -> index <= intact.index(), reply -> reply.done(intact), now));
    }

    /** Fails the requests that need a snapshot after the index of the stored one. */
    void failed(long stored, String problem, long now) {
        Refusal refusal = new Refusal(Refusal.Reason.FAILED, problem);
        answer(new Outcome(index -> index > stored, reply -> reply.refused(refusal), now));
    }

    private void answer(Outcome outcome) {
        Predicate<TakeSnapshot> concerned = request -> outcome.concerns.test(request.enough());
        List<Reply<Snapshot>> replies =
                requests.stream().filter(concerned).map(TakeSnapshot::reply).toList();
        requests.removeIf(concerned);
        unclaimed =
                !replies.isEmpty() && replies.stream().allMatch(Reply::isAnswered) ? outcome : null;
        replies.forEach(outcome.answer);
    }
}
