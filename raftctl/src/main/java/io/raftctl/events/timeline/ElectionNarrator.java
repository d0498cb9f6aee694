package io.raftctl.events.timeline;

import io.raftd.names.EventType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes elections while they happen, in a few lines each, from a stream of journal events. An
 * election that succeeds at once takes two lines. For one that fails, the narrator adds each
 * voter's answer, and repeats the answers only when they change.
 */
public final class ElectionNarrator {
    /** How many events to keep for explaining the next election. */
    private static final int KEPT = 2000;

    private final Deque<NodeEvent> recent = new ArrayDeque<>();
    /**
     * For each candidate, the lines about the voters' answers that were last printed. They are
     * printed again only if they change.
     */
    private final Map<String, List<String>> told = new HashMap<>();

    private List<String> voters = List.of();
    private long configurationIndex = -1;
    private long wonTerm;

    /** One item of output: a sentence, and the lines of detail to print below it. */
    public record Passage(long timeMs, String sentence, List<String> details) {}

    /**
     * Takes the next events, which must be sorted by {@link EventOrder}, and returns the passages
     * to print for them.
     *
     * @param running whether a node's process is known to run
     */
    public List<Passage> next(List<NodeEvent> ordered, Predicate<String> running) {
        List<Passage> passages = new ArrayList<>();
        for (NodeEvent e : ordered) {
            remember(e);
            Passage passage = tell(e, running);
            if (passage != null) {
                passages.add(passage);
            }
        }
        return passages;
    }

    private void remember(NodeEvent e) {
        Long index = e.index();
        if (e.is(EventType.CONFIG_CHANGED) && index != null && index > configurationIndex) {
            configurationIndex = index;
            voters = e.voters();
        }
        if (e.explainsElections()) {
            recent.add(e);
        }
        if (recent.size() > KEPT) {
            recent.remove();
        }
    }

    private @Nullable Passage tell(NodeEvent e, Predicate<String> running) {
        return switch (e.kind()) {
            case PREVOTE_REQUESTED -> attempt(e, running);
            case LEADER_ELECTED, ELECTION_LEARNED -> victory(e);
            case ELECTION_TIMEOUT -> hindrance(e);
            case QUORUM_LOST, TRANSFER_STARTED, TRANSFER_FAILED ->
                new Passage(e.timeMs(), e.node() + " " + EventText.sentence(e), List.of());
            default -> null;
        };
    }

    private static @Nullable Passage hindrance(NodeEvent timeout) {
        String why = timeout.hindrance();
        boolean first = timeout.times() == 1;
        return why == null || !first
                ? null
                : new Passage(
                        timeout.timeMs(), timeout.node() + " cannot campaign: " + why, List.of());
    }

    /**
     * Returns the passage for a candidate's request for pre-votes, or null if it would say nothing
     * new. The first attempt gets only a headline and no answers, because a voter counts as not
     * answering only once the second attempt begins.
     */
    private @Nullable Passage attempt(NodeEvent request, Predicate<String> running) {
        Campaign campaign =
                Campaign.of(request.node(), request.term(), true, voters, List.copyOf(recent));
        if (campaign.attempt() <= 1 || voters.isEmpty()) {
            told.remove(request.node());
            return new Passage(request.timeMs(), campaign.headline(), List.of());
        }
        List<String> details = new ArrayList<>();
        campaign.answers().forEach(each -> details.add(each.voter() + "  " + campaign.words(each)));
        details.add(campaign.missing(running));
        if (!details.equals(told.put(request.node(), details))) {
            return new Passage(request.timeMs(), campaign.headline(), details);
        }
        return campaign.attempt() > Campaign.LAST_COUNTED_ATTEMPT
                ? new Passage(request.timeMs(), campaign.headline(), List.of())
                : null;
    }

    private @Nullable Passage victory(NodeEvent e) {
        if (e.term() <= wonTerm) {
            return null;
        }
        told.clear();
        // Pass on only the events since the previous election. They are enough to explain this one,
        // and analysing all events for each election would make a long replay slow.
        List<NodeEvent> context =
                recent.stream().filter(each -> each.term() >= wonTerm).toList();
        wonTerm = e.term();
        return ElectionHistory.of(context).stream()
                .filter(change -> change.term() == e.term())
                .map(change -> new Passage(
                        change.timeMs(),
                        change.sentence(),
                        change.leaderlessMs() == null
                                ? List.of()
                                : List.of("No leader for " + change.leaderlessText() + ".")))
                .findFirst()
                .orElse(null);
    }
}
