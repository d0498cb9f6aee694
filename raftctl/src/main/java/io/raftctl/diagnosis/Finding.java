package io.raftctl.diagnosis;

import io.raftd.text.Step;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A problem of a cluster, or a note on it.
 *
 * @param nodes the affected nodes, or empty if the finding concerns the whole cluster
 * @param message a self-contained description
 * @param brief its form for places that show neither the code nor much text
 * @param next the one command that the JSON key {@code next} suggests
 * @param steps what an operator should do
 * @param evidence the supporting values by JSON key. Each is a String, Long, Boolean or list of
 *     strings.
 */
public record Finding(
        FindingCode code,
        List<String> nodes,
        String message,
        String brief,
        Step next,
        List<Step> steps,
        Map<String, Object> evidence) {
    public Finding {
        nodes = List.copyOf(nodes);
        evidence = Collections.unmodifiableMap(new LinkedHashMap<>(evidence));
    }

    public static Finding of(FindingCode code, List<String> nodes, String message, Step next) {
        return new Finding(code, nodes, message, message, next, List.of(next), Map.of());
    }

    /** Creates a finding about one node. */
    public static Finding of(FindingCode code, String node, String message, Step next) {
        return of(code, List.of(node), message, next);
    }

    /** Returns a copy whose advice is a manual step, followed by the suggested command. */
    public Finding first(Step step) {
        return advising(List.of(step, next));
    }

    /** Returns a copy whose advice starts with a line that explains the message. */
    public Finding explained(String line) {
        return advising(
                Stream.concat(Stream.of(Step.note(line)), steps.stream()).toList());
    }

    public Finding advising(List<Step> advice) {
        return new Finding(code, nodes, message, brief, next, advice, evidence);
    }

    public Finding with(String name, long number) {
        return and(name, number);
    }

    public Finding with(String name, String text) {
        return and(name, text);
    }

    public Finding with(String name, boolean flag) {
        return and(name, flag);
    }

    public Finding with(String name, List<String> texts) {
        return and(name, List.copyOf(texts));
    }

    private Finding and(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(evidence);
        more.put(name, value);
        return new Finding(code, nodes, message, brief, next, steps, more);
    }

    public Finding briefly(String text) {
        return new Finding(code, nodes, message, text, next, steps, evidence);
    }
}
