package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;
import io.raftd.text.NameColumn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes elections while they happen, in a few lines each. The input is the stream of events,
 * such as timeouts and votes, that the nodes record in their journals. A candidate that wins at its
 * first attempt gets one sentence for its request and one for its victory. If it needs more
 * attempts, the narrator also lists each voter's answer, and lists the answers again only when they
 * change.
 */
public final class ElectionNarrator {
    /** The number of recent events that are kept in order to explain the next election. */
    private static final int KEPT = 2000;

    private final Deque<NodeEvent> recent = new ArrayDeque<>();
    /**
     * For each candidate, the lines that were last output about the voters' answers to it. The
     * answers are output again only if the lines would differ.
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
     * @param running tests whether the process of the node with a given id is known to be running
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
     * new. The passage for a first attempt does not list the voters' answers, because they may
     * still be on their way. Only when the second attempt begins is it clear which voters have not
     * answered.
     */
    private @Nullable Passage attempt(NodeEvent request, Predicate<String> running) {
        Campaign campaign =
                Campaign.of(request.node(), request.term(), true, voters, List.copyOf(recent));
        if (campaign.attempt() <= 1 || voters.isEmpty()) {
            told.remove(request.node());
            return new Passage(request.timeMs(), campaign.headline(), List.of());
        }
        List<String> details = new ArrayList<>();
        NameColumn names = NameColumn.of(campaign.answers().stream().map(Campaign.Ballot::voter));
        for (Campaign.Ballot ballot : campaign.answers()) {
            details.add(names.pad(ballot.voter()) + "  " + campaign.words(ballot));
        }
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
        // Analyse only the events from the previous leader's term on. They are enough to explain
        // this election, and analysing all events again for each election would be slow when many
        // past elections are printed.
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
