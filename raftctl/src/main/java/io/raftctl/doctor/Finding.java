package io.raftctl.doctor;

import io.raftctl.cli.SuggestedCommands;
import io.raftd.text.Step;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A problem or note reported by {@code raftctl doctor}.
 *
 * @param nodes the affected nodes, or empty if the finding concerns the whole cluster
 * @param message a self-contained description
 * @param next the one command that the JSON key {@code next} suggests
 * @param steps what an operator should do
 * @param evidence the supporting values by JSON key. Each is a String, Long, Boolean or list of
 *     strings.
 */
record Finding(
        FindingCode code,
        List<String> nodes,
        String message,
        Step next,
        List<Step> steps,
        Map<String, Object> evidence) {
    Finding {
        nodes = List.copyOf(nodes);
        evidence = Collections.unmodifiableMap(new LinkedHashMap<>(evidence));
    }

    static Finding of(FindingCode code, List<String> nodes, String message, Step next) {
        return new Finding(code, nodes, message, next, List.of(next), Map.of());
    }

    /** Creates a finding about one node. */
    static Finding of(FindingCode code, String node, String message, Step next) {
        return of(code, List.of(node), message, next);
    }

    /** Returns a copy whose advice is a manual step, followed by the suggested command. */
    Finding first(Step step) {
        return advising(List.of(step, next));
    }

    /** Returns a copy whose advice starts with a line that explains the message. */
    Finding explained(String line) {
        return advising(
                Stream.concat(Stream.of(Step.note(line)), steps.stream()).toList());
    }

    Finding advising(List<Step> advice) {
        return new Finding(code, nodes, message, next, advice, evidence);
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
        return new Finding(code, nodes, message, next, steps, more);
    }

    /** Returns the full command line to suggest. */
    String command(SuggestedCommands commands) {
        return commands.address(next).toString();
    }
}
