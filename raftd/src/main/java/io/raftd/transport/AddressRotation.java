package io.raftd.transport;

import io.raftd.text.LinkFailure;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Takes the IP addresses of one name in turn, and stays with one that works. It keeps its own
 * order, because a name server may shuffle its answers.
 */
final class AddressRotation {
    /** Why an attempt has failed, as a kind and in words. */
    record Problem(LinkFailure kind, String cause) {
        private static final Problem NONE = new Problem(LinkFailure.OTHER, "");
    }

    /** Why each address has last failed. The current one comes first. */
    private final Map<InetSocketAddress, Problem> problems = new LinkedHashMap<>();

    /** Returns which of the addresses that the name has now is to be tried. */
    InetSocketAddress choose(List<InetSocketAddress> found) {
        problems.keySet().retainAll(found);
        found.forEach(address -> problems.putIfAbsent(address, Problem.NONE));
        return problems.keySet().iterator().next();
    }

    /**
     * Moves on from the chosen address. Returns the causes of all addresses in a stable order, with
     * the most telling of their kinds. So the diagnosis does not change with each attempt.
     */
    Problem failed(Problem why) {
        InetSocketAddress chosen = problems.keySet().iterator().next();
        problems.remove(chosen);
        problems.put(chosen, why);
        String causes = problems.values().stream()
                .map(Problem::cause)
                .filter(cause -> !cause.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", or "));
        return new Problem(
                Collections.min(problems.values(), Comparator.comparing(Problem::kind))
                        .kind(),
                causes);
    }

    void worked() {
        problems.replaceAll((_, _) -> Problem.NONE);
    }
}
