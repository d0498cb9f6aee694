package io.raftctl.diagnosis;

import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Reason;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.SystemErrors;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A group of findings that have one root cause, and the text that reports them as one problem. A
 * finding is a single problem with its advice. For example, "n2 is unreachable" is the root, "n3 is
 * unreachable" is the same finding on another node, and "no quorum" is a consequence. A consequence
 * for the whole cluster, like that one, is called an outcome.
 *
 * @param view the statuses that the nodes gave in one poll
 * @param findings the root first, and then the others
 */
public record Cause(ClusterView view, List<Finding> findings) {
    Cause with(Finding more) {
        return new Cause(view, Stream.concat(findings.stream(), Stream.of(more)).toList());
    }

    public Finding root() {
        return findings.get(0);
    }

    /** Returns the worst severity among the findings, which may be that of a consequence. */
    public Severity severity() {
        return findings.stream()
                .map(finding -> finding.code().severity())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns whether requests fail or data is at risk. */
    public boolean isCritical() {
        return severity() == Severity.ERROR;
    }

    /** Returns the ids of all nodes that have the root problem. */
    public List<String> nodes() {
        return findings.stream()
                .filter(finding -> finding.code() == root().code())
                .flatMap(finding -> finding.nodes().stream())
                .distinct()
                .toList();
    }

    /** Returns the full description of the root cause, to be printed after its code. */
    public String message() {
        return forAllNodes(root().message());
    }

    /**
     * Returns the {@link #message} for the start of a line, with a capital letter, unless it starts
     * with a word that must keep its case, such as a node's id.
     */
    public String headline() {
        return capitalized(root(), message());
    }

    /** Returns a short form of the {@link #headline}. */
    public String brief() {
        return capitalized(root(), forAllNodes(root().brief()));
    }

    /** Extends a text about the root's node to the other nodes that have the same problem. */
    private String forAllNodes(String text) {
        List<String> nodes = nodes();
        if (nodes.size() <= root().nodes().size()) {
            return text;
        }
        NodeView first = view.allCalled(nodes.get(0)).stream()
                .filter(node -> !node.isReachable())
                .findFirst()
                .orElse(null);
        return root().code() == FindingCode.UNREACHABLE && first != null && first.witness() == null
                ? Phrases.and(nodes) + " are unreachable: " + first.error()
                : text + "; likewise " + Phrases.and(nodes.subList(1, nodes.size()));
    }

    private static String capitalized(Finding finding, String text) {
        return finding.mayCapitalize() && !text.isEmpty()
                ? Character.toUpperCase(text.charAt(0)) + text.substring(1)
                : text;
    }

    /**
     * Returns the outcomes to print. "No leader" is left out after a network split, because the
     * description of the split already says which side has a leader.
     */
    private List<Finding> outcomes() {
        return findings.stream()
                .skip(1)
                .filter(finding -> finding.code().definition.role == FindingDefinition.Role.OUTCOME)
                .filter(finding -> root().code() != FindingCode.NETWORK_SPLIT
                        || finding.code() != FindingCode.NO_LEADER)
                .toList();
    }

    /**
     * Returns the lines that {@code raftctl health} prints: one for each node that has the root
     * problem, and one for each outcome that is an error. They are short, so that they suit an
     * alert.
     */
    public List<String> summary() {
        return Stream.concat(
                        findings.stream()
                                .filter(finding -> finding.code() == root().code())
                                .map(finding -> capitalized(finding, finding.brief())),
                        outcomes().stream()
                                .filter(outcome -> outcome.code().severity() == Severity.ERROR)
                                .map(outcome -> capitalized(outcome, outcome.brief())))
                .toList();
    }

    /**
     * Returns the lines that say what the problem means: first the explanatory lines at the start
     * of the root's advice, which ask for no action, and then the outcomes.
     */
    public List<String> meaning() {
        return meaning(outcome -> capitalized(outcome, outcome.brief()) + ".");
    }

    /**
     * Returns the {@link #meaning()} as {@code raftctl doctor} prints it, with the code of each
     * outcome, such as NO_QUORUM.
     */
    public List<String> codedMeaning() {
        return meaning(outcome -> outcome.code() + ": " + outcome.message());
    }

    private List<String> meaning(Function<Finding, String> wording) {
        List<String> lines = new ArrayList<>();
        root().steps().stream()
                .takeWhile(Cause::isRemark)
                .forEach(step -> lines.add(step.toString()));
        outcomes().stream().map(wording).forEach(lines::add);
        if (mayHideAQuorum()) {
            lines.add("They may be down, or still take writes behind a split of the network.");
        }
        return lines;
    }

    private static boolean isRemark(Step step) {
        return step.kind() == Step.Kind.NOTE && step.arguments().isEmpty();
    }

    /**
     * Returns whether the unreachable voters could be a working quorum on the other side of a
     * network split. A voter whose host refuses the connection does not count, because it is not
     * running.
     */
    private boolean mayHideAQuorum() {
        return root().code() == FindingCode.UNREACHABLE
                && view.has(Reason.Code.NO_QUORUM)
                && view.voters()
                                .surplus(node -> nodes().contains(node.name())
                                        && !SystemErrors.isRefused(node.error()))
                        >= 0;
    }

    /**
     * Returns what the operator should do. That is the advice of the root, because curing the root
     * usually cures the rest. The advice of another finding is added if the root has none, or if
     * that finding is an outcome whose advice needs a kind of action that is not listed yet (a
     * "deed", such as starting a node or recovering the cluster). No line is given twice.
     */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>(
                root().steps().stream().dropWhile(Cause::isRemark).toList());
        List<String> others =
                nodes().stream().filter(id -> !root().nodes().contains(id)).toList();
        if (!steps.isEmpty() && !others.isEmpty()) {
            steps.add(Step.note("The same goes for " + Phrases.and(others) + "."));
        }
        for (Finding finding : findings.subList(1, findings.size())) {
            boolean asksMore = finding.code().definition.role == FindingDefinition.Role.OUTCOME
                    && finding.steps().stream()
                            .map(Step::deed)
                            .anyMatch(deed -> deed != null
                                    && steps.stream().noneMatch(step -> step.deed() == deed));
            if (finding.code() == FindingCode.NO_SPARE) {
                finding.steps().forEach(step -> steps.add(Step.note("meanwhile, " + step)));
            } else if (steps.isEmpty() || asksMore) {
                finding.steps().stream()
                        .filter(step -> !steps.contains(step) && !root().steps().contains(step))
                        .toList()
                        .forEach(steps::add);
            }
        }
        if (mayHideAQuorum()) {
            steps.add(
                    0, Step.of("check the network to them, or run raftctl on one of their hosts"));
        }
        return steps;
    }
}
