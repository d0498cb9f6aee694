package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One problem of a cluster, or a harmless note about the cluster, with advice for the operator. The
 * two descriptions, {@code message} and {@code brief}, are only printed. raftctl never parses them,
 * and bases its decisions on the other fields.
 *
 * @param nodes the ids of the affected nodes, or none if the finding concerns the whole cluster
 * @param message the full description
 * @param brief the description for output that has only one line per problem and omits the code,
 *     such as that of {@code raftctl health}
 * @param mayCapitalize whether a description may be capitalized when it starts a line. This is
 *     false if it starts with a node's id, which must keep its case.
 * @param next the one command that {@code raftctl doctor -o json} suggests under the key
 *     {@code next}
 * @param steps the advice: what an operator should do, one line for each step
 * @param evidence the measurements that {@code raftctl doctor} prints, by JSON key. Each value is a
 *     String, a Long, a Boolean or a list of strings.
 * @param groupValues the values that must be equal for this finding to be reported together with
 *     the same finding on other nodes ({@link #groupedBy}), or null if it must not be combined with
 *     those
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
     * Creates a finding whose only advice is the command {@code next}. If {@code nodes} is not
     * empty, the message is assumed to start with a node's id, and so is never capitalized. If the
     * message starts with an ordinary word instead, call {@link #startingWithAWord} on the result.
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

    /**
     * Creates a finding with these steps. Its {@link #next} is the first command among them, or
     * else one that waits for the node.
     */
    static Finding advised(
            FindingCode code, @Nullable String node, String message, List<Step> steps) {
        List<String> words = Steps.firstCommand(steps);
        if (words.isEmpty()) {
            words = List.of("wait", node == null ? "healthy" : "caught-up=" + node);
        }
        Step next = words.getFirst().equals("wait")
                ? Step.run(words, "--timeout", "10m")
                : Step.run(words);
        return of(code, Stream.ofNullable(node).toList(), message, next).advising(steps);
    }

    /** Returns the affected node if there is exactly one, or else null. */
    public @Nullable String soleNode() {
        return nodes.size() == 1 ? nodes.getFirst() : null;
    }

    /** Returns a copy whose advice is the given step, followed by the command {@link #next}. */
    public Finding first(Step step) {
        return advising(List.of(step, next));
    }

    /**
     * Returns a copy that has {@code line}, a remark that explains the problem, in front of its
     * advice.
     */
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
     * is 20 entries behind; likewise n2". Two findings are combined only if their {@code values}
     * are equal. So pass every value that the message or the advice shows, other than the node:
     * here, the 20. Round each amount as it is printed. Pass no values if only the node can differ.
     */
    public Finding groupedBy(@Nullable Object... values) {
        List<String> all = Arrays.stream(values).map(String::valueOf).toList();
        return new Finding(code, nodes, message, brief, mayCapitalize, next, steps, evidence, all);
    }

    /**
     * Returns a copy whose {@link #evidence} also has this measurement, under the JSON key
     * {@code name}. The overloads do the same for the other types of value.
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

    /**
     * Returns a copy whose descriptions may be capitalized at the start of a line. Use it if they
     * start with an ordinary word, and not with a node's id.
     */
    Finding startingWithAWord() {
        return worded(message, brief, true);
    }

    /** Returns a copy with another message. The brief description stays as it is. */
    Finding inFull(String text) {
        return worded(text, brief, mayCapitalize);
    }

    /** Returns the line that {@code health} prints. */
    String line() {
        return code.definition.withStep
                ? code + ": " + brief + "; " + Steps.firstLine(steps)
                : brief;
    }

    /** Returns a copy whose evidence has the numbers of the view's quorum. */
    Finding withQuorum(ClusterView view) {
        Quorum quorum = Objects.requireNonNull(view.quorum());
        return with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("canLose", view.canLose());
    }

    private Finding worded(String full, String line, boolean capital) {
        return new Finding(code, nodes, full, line, capital, next, steps, evidence, groupValues);
    }
}
