package io.raftd.quorum;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether voters can still commit after all those of one zone have failed. A zone is a
 * group of nodes that can fail together, such as a rack.
 *
 * @param zoneOf gives a voter's zone, or null if that is unknown. Such a voter may be in any zone.
 */
public record Zones<N>(Voters<N> voters, Function<N, @Nullable String> zoneOf) {
    /** What happens if a zone fails. */
    public enum Loss {
        SURVIVED,
        FATAL,
        /** It depends on the voters whose zone is unknown. */
        UNCERTAIN
    }

    /** Returns the known zones of the old and the new voters, sorted. */
    public List<String> names() {
        return all().flatMap(voter -> Stream.ofNullable(zoneOf.apply(voter)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the voters of a zone. For null, returns those whose zone is unknown. */
    public List<N> votersIn(@Nullable String zone) {
        return all().filter(voter -> Objects.equals(zoneOf.apply(voter), zone)).toList();
    }

    public Loss loss(String zone) {
        Voters<N> best = without(voters, votersIn(zone));
        if (!best.canCommit()) {
            return Loss.FATAL;
        }
        return without(best, votersIn(null)).canCommit() ? Loss.SURVIVED : Loss.UNCERTAIN;
    }

    private Voters<N> without(Voters<N> before, List<N> lost) {
        Voters<N> rest = before;
        for (N voter : lost) {
            rest = rest.without(voter);
        }
        return rest;
    }

    private Stream<N> all() {
        return Stream.concat(voters.current().stream(), voters.old().stream()).distinct();
    }
}
