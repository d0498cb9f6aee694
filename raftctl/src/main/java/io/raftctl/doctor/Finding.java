package io.raftctl.doctor;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A problem or note reported by {@code raftctl doctor}.
 *
 * @param nodes the affected nodes, or empty if the finding concerns the whole cluster
 * @param message a self-contained description
 * @param next the arguments of the suggested raftctl command
 * @param evidence the supporting values by JSON key. Each is a String, Long, Boolean or list of
 *     strings.
 */
record Finding(
        FindingCode code,
        List<String> nodes,
        String message,
        String next,
        Map<String, Object> evidence) {
    Finding {
        nodes = List.copyOf(nodes);
        evidence = Collections.unmodifiableMap(new LinkedHashMap<>(evidence));
    }

    static Finding of(FindingCode code, List<String> nodes, String message, String next) {
        return new Finding(code, nodes, message, next, Map.of());
    }

    /** Creates a finding about one node. */
    static Finding of(FindingCode code, String node, String message, String next) {
        return of(code, List.of(node), message, next);
    }

    Finding with(String name, long number) {
        return and(name, number);
    }

    Finding with(String name, String text) {
        return and(name, text);
    }

    Finding with(String name, boolean flag) {
        return and(name, flag);
    }

    Finding with(String name, List<String> texts) {
        return and(name, List.copyOf(texts));
    }

    private Finding and(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(evidence);
        more.put(name, value);
        return new Finding(code, nodes, message, next, more);
    }

    /**
     * Returns the full command line to suggest.
     *
     * @param endpoints the user's {@code --endpoints} value, or null if none was given
     */
    String command(@Nullable String endpoints) {
        boolean addressed = endpoints == null || next.startsWith("-e ");
        return "raftctl " + (addressed ? "" : "-e " + endpoints + " ") + next;
    }
}
