package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.SystemErrors;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A group of findings that have one root cause, with the text that reports them as one problem. A
 * finding is a single problem with its advice. The first finding of the group is called the
 * <em>root</em>. Each other finding is either the same problem on another node, or a consequence.
 *
 * <p>For example, a group may have the root "n2 is unreachable", the same problem "n3 is
 * unreachable", and the consequence "no quorum". A consequence for the whole cluster, such as "no
 * quorum", is called an <em>outcome</em>.
 *
 * @param view the status that each node gave when raftctl last asked
 * @param findings the root first, and then the others
 */
public record Cause(ClusterView view, List<Finding> findings) {
    Cause with(Finding more) {
        return new Cause(view, Stream.concat(findings.stream(), Stream.of(more)).toList());
    }

    public Finding root() {
        return findings.getFirst();
    }

    /**
     * Returns the worst severity among all findings of the group. It can be worse than the root's:
     * an unreachable node is only a warning, but the resulting loss of quorum is an error.
     */
    public Severity severity() {
        return findings.stream()
                .map(finding -> finding.code().severity())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Returns whether a finding of the group is an error, which means that requests fail or data is
     * at risk.
     */
    public boolean isCritical() {
        return severity() == Severity.ERROR;
    }

    /** Returns the ids of the nodes of all findings that have the same code as the root. */
    public List<String> nodes() {
        return findings.stream()
                .filter(finding -> finding.code() == root().code())
                .flatMap(finding -> finding.nodes().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the full description of the root problem, extended to all nodes that have it. It is
     * meant to be printed after the root's code, such as UNREACHABLE, so it is not capitalized.
     */
    public String message() {
        return forAllNodes(root().message());
    }

    /**
     * Returns the {@link #message} in the form for the start of a line. Its first letter is made a
     * capital, unless the first word must keep its case, as a node's id must.
     */
    public String headline() {
        return capitalized(root(), message());
    }

    /** Returns a short form of the {@link #headline}. */
    public String brief() {
        return capitalized(root(), forAllNodes(root().line()));
    }

    /**
     * Extends a description of the root so that it also names the other nodes with the same
     * problem. For example, "n1 is 20 entries behind" becomes "n1 is 20 entries behind; likewise
     * n2". For nodes that seem to be down, the text is replaced with "n2 and n3 are unreachable"
     * and the error.
     */
    private String forAllNodes(String text) {
        List<String> nodes = nodes();
        if (nodes.size() <= root().nodes().size()) {
            return text;
        }
        NodeView first = view.allCalled(nodes.getFirst()).stream()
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
     * Returns the group's outcomes, its consequences for the whole cluster, that should be printed.
     * "No leader" is left out if the root is a network split, because the description of the split
     * already says whether a side has a leader.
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
                                .map(finding -> capitalized(finding, finding.line())),
                        outcomes().stream()
                                .filter(outcome -> outcome.code().severity() == Severity.ERROR)
                                .map(outcome -> capitalized(outcome, outcome.brief())))
                .toList();
    }

    /**
     * Returns the lines that explain to the operator what the problem means. First come the remarks
     * with which the root's advice starts, such as "It does not vote or store writes." Then comes a
     * line for each outcome, such as a lost quorum. A last line warns if the unreachable voters
     * could still be working on the other side of a network split.
     */
    public List<String> meaning() {
        return meaning(outcome -> capitalized(outcome, outcome.brief()) + ".");
    }

    /**
     * Returns the lines of {@link #meaning()} as {@code raftctl doctor} prints them: each outcome
     * has its code, such as NO_QUORUM, and its full message.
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
            lines.add("The unreachable voters may be down, or partitioned from you and"
                    + " still accepting writes.");
        }
        return lines;
    }

    private static boolean isRemark(Step step) {
        return step.kind() == Step.Kind.NOTE && step.arguments().isEmpty();
    }

    /**
     * Returns whether the cluster may only seem to have lost its quorum. That is the case if the
     * voters that raftctl cannot reach are numerous enough to be a quorum themselves, on the other
     * side of a network split. A voter whose host refuses the connection is not counted, because it
     * is known not to run.
     */
    private boolean mayHideAQuorum() {
        return root().code() == FindingCode.UNREACHABLE
                && view.availability() == Availability.NO_QUORUM
                && view.voters()
                                .surplus(node -> nodes().contains(node.name())
                                        && !SystemErrors.isRefused(node.error()))
                        >= 0;
    }

    /**
     * Returns what the operator should do, one line for each step. This is mainly the root's
     * advice, because fixing the root usually fixes the rest. The remarks at the start of that
     * advice are left out, because {@link #meaning()} returns them.
     *
     * <p>The advice of another finding of the group is appended in three cases. First, there is no
     * advice so far. Second, the finding is an outcome and asks for a kind of action
     * ({@link Step#manualAction()}) that no earlier step has, such as starting a node. Third, the
     * finding is NO_SPARE, whose advice says which nodes must not be stopped in the meantime.
     */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>(
                root().steps().stream().dropWhile(Cause::isRemark).toList());
        List<String> others =
                nodes().stream().filter(id -> !root().nodes().contains(id)).toList();
        if (!steps.isEmpty() && !others.isEmpty()) {
            steps.add(Step.note("The same applies to " + Phrases.and(others) + "."));
        }
        for (Finding finding : findings.subList(1, findings.size())) {
            boolean asksMore = finding.code().definition.role == FindingDefinition.Role.OUTCOME
                    && finding.steps().stream()
                            .map(Step::manualAction)
                            .anyMatch(manualAction -> manualAction != null
                                    && steps.stream()
                                            .noneMatch(
                                                    step -> step.manualAction() == manualAction));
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
