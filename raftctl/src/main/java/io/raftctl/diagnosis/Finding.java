package io.raftctl.diagnosis;

import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One problem of a cluster, or a note on it, with advice for the operator. {@code message} and
 * {@code brief} are only printed. raftctl never parses them, but bases its decisions on the other
 * fields.
 *
 * @param nodes the ids of the affected nodes, or none if the finding concerns the whole cluster
 * @param message a self-contained description
 * @param brief the description for places that have one line for it and do not print the code
 * @param mayCapitalize whether the two descriptions may get a capital letter at the start of a
 *     line. They must not if they start with a node's id.
 * @param next the one command that {@code raftctl doctor -o json} suggests under the key
 *     {@code next}
 * @param steps what an operator should do, one line each
 * @param evidence the measurements that {@code doctor} prints, by JSON key. Each is a String, Long,
 *     Boolean or list of strings.
 * @param groupValues the values that must be equal for this finding to be reported together with
 *     the same finding on other nodes ({@link #groupedBy}). If it is null, the finding is always
 *     reported separately.
 */
public record Finding(
        FindingCode code,
        List<String> nodes,
        String message,
        String brief,
        boolean mayCapitalize,
        Step next,
        List<Step> steps,
        Map<String, Object> evidence,
        @Nullable List<String> groupValues) {
    public Finding {
        nodes = List.copyOf(nodes);
        evidence = Collections.unmodifiableMap(new LinkedHashMap<>(evidence));
    }

    /**
     * Creates a finding whose only advice is the command {@code next}. If it has nodes, the message
     * is assumed to start with a node's id, and so is never capitalized. Call
     * {@link #startingWithAWord} if it does not.
     */
    public static Finding of(FindingCode code, List<String> nodes, String message, Step next) {
        return new Finding(
                code,
                nodes,
                message,
                message,
                nodes.isEmpty(),
                next,
                List.of(next),
                Map.of(),
                null);
    }

    public static Finding of(FindingCode code, String node, String message, Step next) {
        return of(code, List.of(node), message, next);
    }

    /** Returns the affected node if there is exactly one, or else null. */
    @Nullable
    String soleNode() {
        return nodes.size() == 1 ? nodes.get(0) : null;
    }

    /** Returns a copy whose advice is the given step, followed by the command {@link #next}. */
    public Finding first(Step step) {
        return advising(List.of(step, next));
    }

    /** Returns a copy whose advice starts with a line that explains the message. */
    public Finding explained(String line) {
        return advising(
                Stream.concat(Stream.of(Step.note(line)), steps.stream()).toList());
    }

    public Finding advising(List<Step> advice) {
        return new Finding(
                code, nodes, message, brief, mayCapitalize, next, advice, evidence, groupValues);
    }

    /** Returns a copy with another command as {@link #next}, and the same steps. */
    Finding suggesting(Step command) {
        return new Finding(
                code, nodes, message, brief, mayCapitalize, command, steps, evidence, groupValues);
    }

    /**
     * Returns a copy that may be reported together with the same finding on other nodes, as in "n1
     * is 20 entries behind; likewise n2". That happens only if the given values are equal, so pass
     * all that the texts show besides the node, such as the 20. Round amounts as the texts do. Pass
     * nothing if the texts differ only in the node.
     */
    public Finding groupedBy(@Nullable Object... values) {
        List<String> all = Arrays.stream(values).map(String::valueOf).toList();
        return new Finding(code, nodes, message, brief, mayCapitalize, next, steps, evidence, all);
    }

    /**
     * Returns a copy with one more item of {@link #evidence}. The overloads do the same for the
     * other types of value.
     */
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
        return new Finding(
                code, nodes, message, brief, mayCapitalize, next, steps, more, groupValues);
    }

    /** Returns a copy that may be capitalized, for a message that does not start with an id. */
    Finding startingWithAWord() {
        return worded(message, brief, true);
    }

    /** Returns a copy with another message. The brief description stays as it is. */
    Finding inFull(String text) {
        return worded(text, brief, mayCapitalize);
    }

    /**
     * Returns a copy whose brief description also has the code and the first thing to do. The
     * warnings about TLS use it, because a monitoring system shows only that line.
     */
    Finding withStepInBrief() {
        return worded(
                message, code + ": " + message + "; " + Steps.firstLine(steps), mayCapitalize);
    }

    private Finding worded(String full, String line, boolean capital) {
        return new Finding(code, nodes, full, line, capital, next, steps, evidence, groupValues);
    }
}
