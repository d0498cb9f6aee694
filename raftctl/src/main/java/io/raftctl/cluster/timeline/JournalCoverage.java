package io.raftctl.cluster.timeline;

import io.raftd.names.EventType;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Answers questions about how much the nodes' journals cover: for which terms each journal has
 * events, and who the voters were in each term. A <i>journal</i> is the list of events, such as
 * votes and restarts, that a node records. A journal may be missing or may begin late. So the
 * absence of an event proves something only for terms that the journals cover.
 */
final class JournalCoverage {
    private final NavigableMap<Long, TermEvents> terms;
    private final Set<String> read;
    private final Map<String, Long> firstTerms = new HashMap<>();
    private final Map<String, Long> lastTerms = new HashMap<>();
    private final Map<String, Long> firstStarts = new HashMap<>();
    private final NavigableMap<Long, NodeEvent> configurations = new TreeMap<>();

    /**
     * For each node, the {@code config_changed} events in its journal, by their sequence numbers.
     */
    private final Map<String, NavigableMap<Long, NodeEvent>> ownConfigurations = new HashMap<>();

    /**
     * The spans of each node's journal, in one map per node. A span is a part of a journal in which
     * the node's clock did not jump and no event was dropped. The key of a span is the last term
     * whose leader the node came to know during the span. The newest span is also stored under
     * Long.MAX_VALUE, so that {@code ceilingEntry} finds a span for every term.
     */
    private final List<NavigableMap<Long, JournalSpan>> spans = new ArrayList<>();

    /** {@code read} has the nodes whose own journal was read, and not only a copy of it. */
    JournalCoverage(NavigableMap<Long, TermEvents> terms, Set<String> read) {
        this.read = read;
        this.terms = terms;
        Map<String, List<NodeEvent>> journals = new HashMap<>();
        for (TermEvents term : terms.values()) {
            for (NodeEvent e : term.all(any -> true)) {
                journals.computeIfAbsent(e.node(), node -> new ArrayList<>()).add(e);
                read(e);
            }
        }
        for (List<NodeEvent> journal : journals.values()) {
            journal.sort(Comparator.comparingLong(NodeEvent::seq));
            NavigableMap<Long, JournalSpan> byTerm = new TreeMap<>();
            for (JournalSpan span : JournalSpan.of(journal)) {
                byTerm.put(Long.MAX_VALUE, span);
                if (!span.followed().isEmpty()) {
                    byTerm.putIfAbsent(span.followed().lastKey(), span);
                }
            }
            spans.add(byTerm);
        }
    }

    private void read(NodeEvent e) {
        firstTerms.putIfAbsent(e.node(), e.term());
        lastTerms.put(e.node(), e.term());
        if (e.is(EventType.STARTED)) {
            firstStarts.merge(e.node(), e.seq(), Math::min);
        } else if (e.is(EventType.CONFIG_CHANGED)) {
            ownConfigurations.computeIfAbsent(e.node(), node -> new TreeMap<>()).put(e.seq(), e);
            configurations.merge(e.term(), e, JournalCoverage::newer);
        }
    }

    /**
     * Returns the configuration with the higher log index. That need not be the one that was
     * recorded last: a node that is catching up also records old configurations, and a journal may
     * end before the newest one.
     */
    static NodeEvent newer(NodeEvent one, NodeEvent other) {
        return index(one) > index(other) ? one : other;
    }

    private static long index(NodeEvent configuration) {
        return Objects.requireNonNullElse(configuration.index(), 0L);
    }

    /**
     * Returns whether {@code voter} was not a voter in the configuration that the node of event
     * {@code e} used when it recorded that event. Returns false if that node's journal shows no
     * configuration before the event.
     */
    boolean lackedVoter(NodeEvent e, String voter) {
        NavigableMap<Long, NodeEvent> own = ownConfigurations.get(e.node());
        Map.Entry<Long, NodeEvent> last = own == null ? null : own.lowerEntry(e.seq());
        return last != null
                && !last.getValue().voters().contains(voter)
                && !last.getValue().leaving().contains(voter);
    }

    /** Returns whether the node's journal is known to its end. A copy may stop short of that. */
    boolean isCurrent(String node) {
        return read.contains(node);
    }

    /** Returns the nodes that have a journal. */
    Set<String> nodes() {
        return firstTerms.keySet();
    }

    /**
     * Returns, for each node, the span of its journal that has the election of {@code term}. A span
     * is a part of a journal in which the node's clock did not jump and no event was dropped. The
     * chosen span is the first in which the node learned of a leader of {@code term} or of a later
     * term. If there is no such span, it is the node's newest.
     */
    List<JournalSpan> spans(long term) {
        return spans.stream()
                .map(byTerm -> Objects.requireNonNull(byTerm.ceilingEntry(term)).getValue())
                .toList();
    }

    /**
     * Returns whether the node's journal records a start of the node before the event with sequence
     * number {@code seq}.
     */
    boolean startedBefore(String node, long seq) {
        return firstStarts.getOrDefault(node, Long.MAX_VALUE) < seq;
    }

    /**
     * Returns true if the term certainly had no leader. Two conditions must hold: no event mentions
     * a leader of the term, and every voter's journal covers the term. A journal covers term T if
     * it has an event of term T or earlier, and an event of a term after T.
     */
    boolean nobodyLed(long number) {
        TermEvents term = terms.get(number);
        if (term != null && term.leadership() != null) {
            return false;
        }
        Set<String> voters = voters(number);
        return !voters.isEmpty()
                && voters.stream()
                        .allMatch(voter -> firstTerms.getOrDefault(voter, Long.MAX_VALUE) <= number
                                && lastTerms.getOrDefault(voter, 0L) > number);
    }

    /**
     * Returns the voters in the term of an election. If no journal records a configuration in that
     * term or earlier, the result is a guess: the winner, the nodes that voted for it, and all
     * nodes that have a journal.
     */
    Set<String> voters(WonElection election) {
        Set<String> voters = voters(election.term());
        if (voters.isEmpty()) {
            voters.addAll(nodes());
            voters.addAll(election.votes());
            voters.add(election.leader());
        }
        return voters;
    }

    /**
     * Returns a new set with the voters of the latest configuration that was recorded in term
     * {@code number} or earlier. For a joint configuration, it has both the old and the new voters.
     * It is empty if no configuration is known.
     */
    private Set<String> voters(long number) {
        Map.Entry<Long, NodeEvent> changed = configurations.floorEntry(number);
        Set<String> voters = new TreeSet<>();
        if (changed != null) {
            voters.addAll(changed.getValue().voters());
            voters.addAll(changed.getValue().leaving());
        }
        return voters;
    }
}
