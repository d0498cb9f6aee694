package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.StateMachine.Forecast;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.model.Entry;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a leader has put into its log and not applied yet. Each is answered when it is
 * applied, or earlier if it is committed and a {@link Forecast} knows its result.
 */
final class ProposedCommands {
    private static final Refusal UNKNOWN =
            new Refusal(Refusal.Reason.UNKNOWN, "leadership was lost after the write was accepted");

    private final WriteQueue queue;
    private final ArrayDeque<Proposed> proposed = new ArrayDeque<>();

    /** The last of those commands, which the forecast has not seen. */
    private final ArrayDeque<Proposed> unseen = new ArrayDeque<>();

    private @Nullable Forecast forecast;

    /** Once this index is applied, a new forecast takes over, which knows more. */
    private long forecastEnd;

    private static final class Proposed {
        final long index;
        final long term;
        final long timeMs;
        final long proposedAt;
        final Input.Propose request;
        boolean answered;

        Proposed(long index, long term, long timeMs, long proposedAt, Input.Propose request) {
            this.index = index;
            this.term = term;
            this.timeMs = timeMs;
            this.proposedAt = proposedAt;
            this.request = request;
        }

        void answer(@Nullable Result result) {
            if (!answered) {
                answered = true;
                if (result == null) {
                    request.reply().refused(UNKNOWN);
                } else {
                    request.reply().done(result);
                }
            }
        }
    }

    ProposedCommands(WriteQueue queue) {
        this.queue = queue;
    }

    int size() {
        return proposed.size();
    }

    /** {@code timeMs} is the cluster time of the command's entry. */
    void add(long index, long term, long timeMs, Input.Propose request) {
        proposed.add(new Proposed(index, term, timeMs, queue.now(), request));
        if (forecast != null) {
            unseen.add(proposed.getLast());
        }
    }

    void applied(Entry entry, Result result) {
        Proposed first = proposed.peek();
        if (first != null && first.index == entry.index()) {
            finishFirst(first.term == entry.term() ? result : null);
        }
    }

    /** Gives up the commands of all other terms than the one in which this node leads, or 0. */
    void keepOnly(long term) {
        while (!proposed.isEmpty() && proposed.element().term != term) {
            finishFirst(null);
        }
    }

    private void finishFirst(@Nullable Result result) {
        Proposed first = proposed.remove();
        if (result == null || first.index >= forecastEnd) {
            forecast = null;
            unseen.clear();
        }
        if (result == null) {
            queue.end(first.request);
        } else {
            queue.applied(first.request, first.proposedAt);
        }
        first.answer(result);
    }

    /**
     * Answers the committed commands whose results are certain already. All commands that the
     * machine has not applied must be among those of this class.
     */
    void foresee(StateMachine machine, long commit) {
        if (proposed.isEmpty() || proposed.element().index > commit) {
            return;
        }
        if (forecast == null) {
            forecast = machine.forecast();
            forecastEnd = commit;
            unseen.addAll(proposed);
        }
        while (!unseen.isEmpty() && unseen.element().index <= commit) {
            Proposed next = unseen.remove();
            Result result = forecast.next(next.request.command(), next.timeMs);
            if (result != null) {
                next.answer(result);
            }
        }
    }
}
