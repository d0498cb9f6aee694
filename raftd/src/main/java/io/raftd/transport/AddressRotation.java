package io.raftd.transport;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Takes the IP addresses of one name in turn, and stays with one that works. It keeps its own
 * order, because a name server may shuffle its answers.
 */
final class AddressRotation {
    /** Why each address has last failed, or "". The current one comes first. */
    private final Map<InetSocketAddress, String> problems = new LinkedHashMap<>();

    /** Returns which of the addresses that the name has now is to be tried. */
    InetSocketAddress choose(List<InetSocketAddress> found) {
        problems.keySet().retainAll(found);
        found.forEach(address -> problems.putIfAbsent(address, ""));
        return problems.keySet().iterator().next();
    }

    /** Moves on from the chosen address. Returns the problems of all, in a stable order. */
    String failed(String why) {
        InetSocketAddress chosen = problems.keySet().iterator().next();
        problems.remove(chosen);
        problems.put(chosen, why);
        return problems.values().stream()
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", or "));
    }

    void worked() {
        problems.replaceAll((address, problem) -> "");
    }
}
