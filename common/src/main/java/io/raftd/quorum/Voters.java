package io.raftd.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether these voters can commit.
 *
 * <p>With a fit leader, it takes a majority of fit voters, and during a change one of the old and
 * one of the new voters. Without that leader, they must also be able to elect another. Any of them
 * may then have the longest log, and so vote for no other. A voter therefore counts only if it is
 * linked to a majority of voters that count.
 *
 * @param current the voters, or the new voters during a change
 * @param old the old voters during a change, and otherwise the same as {@code current}
 * @param fit the members that are {@link Fitness#FIT}, including learners
 * @param reaches whether the first member has a connection to the second
 */
public record Voters<N>(
        List<N> current,
        List<N> old,
        Set<N> fit,
        BiPredicate<N, N> reaches,
        @Nullable N leader) {
    private static final int MAX_TRIED = 9;

    public static int majority(int voters) {
        return voters / 2 + 1;
    }

    /** Returns these voters after the member has stopped. */
    public Voters<N> without(N member) {
        Set<N> rest = new HashSet<>(fit);
        rest.remove(member);
        return new Voters<>(current, old, rest, reaches, leader);
    }

    /** Returns these voters once the member is fit. */
    public Voters<N> with(N member) {
        Set<N> more = new HashSet<>(fit);
        more.add(member);
        return new Voters<>(current, old, more, reaches, leader);
    }

    /** Returns these voters during a change to the given ones. */
    public Voters<N> changingTo(List<N> next) {
        return new Voters<>(next, current, fit, reaches, leader);
    }

    /**
     * Returns these voters at the end of their change. A leader that is not among them has left.
     */
    public Voters<N> changed() {
        return new Voters<>(
                current,
                current,
                fit,
                reaches,
                leader != null && current.contains(leader) ? leader : null);
    }

    /** Returns whether they can commit, now and at the end of their change. */
    public boolean canCommit() {
        return spare() >= 0 && changed().spare() >= 0;
    }

    /** Returns a number N such that they can still commit after any N of them have failed. */
    public int canLose() {
        return Math.max(0, Math.min(spare(), changed().spare()));
    }

    /**
     * Returns {@link #canLose}, or more if trying each set of failures proves more. Broken links
     * can make that bound too low. Groups of over {@value #MAX_TRIED} have too many sets.
     */
    public int canLoseExactly() {
        List<N> victims = fitVoters();
        int failures = canLose();
        while (victims.size() <= MAX_TRIED
                && failures < surplus(fit::contains)
                && survives(failures + 1, victims)) {
            failures++;
        }
        return failures;
    }

    private boolean survives(int failures, List<N> victims) {
        return failures == 0
                ? canCommit()
                : IntStream.range(0, victims.size())
                        .allMatch(i -> without(victims.get(i))
                                .survives(failures - 1, victims.subList(i + 1, victims.size())));
    }

    /** Returns whether the fit voters are sure to elect a leader, if theirs steps down. */
    public boolean canElect() {
        return spareInElection() >= 0;
    }

    /** Counts the old or the new voters, whichever have fewer fit ones to spare. */
    public Margin margin() {
        List<N> weaker = weaker(fit::contains);
        return new Margin(weaker.size(), count(weaker, fit::contains), canLose());
    }

    /** Returns the old or the new voters, whichever have fewer of the given ones to spare. */
    public List<N> weaker(Predicate<N> counts) {
        return surplus(old, counts) < surplus(current, counts) ? old : current;
    }

    /**
     * Returns by how many voters the given ones exceed a quorum. It is negative if they are none.
     */
    public int surplus(Predicate<N> counts) {
        return Math.min(surplus(old, counts), surplus(current, counts));
    }

    /** Returns whether the voter could take over from the leader, and commit. */
    public boolean canLead(N voter) {
        return fit.contains(voter) && support(voter, fit) >= 0;
    }

    /** Returns the pairs of fit voters of which one does not reach the other. */
    public List<List<N>> apart() {
        List<N> all = fitVoters();
        List<List<N>> pairs = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            for (N other : all.subList(i + 1, all.size())) {
                if (!areLinked(all.get(i), other)) {
                    pairs.add(List.of(all.get(i), other));
                }
            }
        }
        return pairs;
    }

    private int spare() {
        if (leader == null || !fit.contains(leader)) {
            return spareInElection();
        }
        N leading = leader;
        int served = surplus(voter ->
                fit.contains(voter) && (voter.equals(leading) || reaches.test(leading, voter)));
        return Math.min(served, Math.max(0, 1 + without(leader).spareInElection()));
    }

    /**
     * Finds the group whose worst-linked voter has the most support, by dropping that voter in
     * turn.
     */
    private int spareInElection() {
        Set<N> group = new LinkedHashSet<>(fitVoters());
        int best = -1;
        while (surplus(group::contains) > best) {
            N worst =
                    Collections.min(group, Comparator.comparingInt(voter -> support(voter, group)));
            best = Math.max(best, support(worst, group));
            group.remove(worst);
        }
        return best;
    }

    private List<N> fitVoters() {
        return Stream.concat(current.stream(), old.stream())
                .distinct()
                .filter(fit::contains)
                .toList();
    }

    private int support(N candidate, Set<N> group) {
        return surplus(voter -> group.contains(voter) && areLinked(candidate, voter));
    }

    private boolean areLinked(N one, N other) {
        return one.equals(other) || reaches.test(one, other) && reaches.test(other, one);
    }

    private int surplus(List<N> voters, Predicate<N> counts) {
        return count(voters, counts) - majority(voters.size());
    }

    private int count(List<N> voters, Predicate<N> counts) {
        return (int) voters.stream().filter(counts).count();
    }
}
