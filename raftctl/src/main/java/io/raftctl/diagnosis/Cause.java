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
 * A group of findings that have one root cause, and are reported together.
 *
 * @param findings the root cause first, then the same finding on other nodes and the consequences
 */
public record Cause(ClusterView view, List<Finding> findings) {
    Cause with(Finding more) {
        return new Cause(view, Stream.concat(findings.stream(), Stream.of(more)).toList());
    }

    public Finding root() {
        return findings.get(0);
    }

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

    public List<String> nodes() {
        return findings.stream()
                .filter(finding -> finding.code() == root().code())
                .flatMap(finding -> finding.nodes().stream())
                .distinct()
                .toList();
    }

    /** Returns the description that follows the code. */
    public String message() {
        return forAllNodes(root().message());
    }

    /** Returns the description as a line of its own. */
    public String headline() {
        return capitalized(message());
    }

    /** Returns a short form of the {@link #headline}. */
    public String brief() {
        return capitalized(forAllNodes(root().brief()));
    }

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

    private String capitalized(String text) {
        boolean keep = text.isEmpty()
                || view.nodes().stream()
                        .anyMatch(node -> text.startsWith(node.name() + " ")
                                || text.startsWith(node.name() + ","));
        return keep ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns the consequences for the cluster, except those that a split already states. */
    private List<Finding> outcomes() {
        return findings.stream()
                .skip(1)
                .filter(finding -> finding.code().traits.role == Traits.Role.OUTCOME)
                .filter(finding -> root().code() != FindingCode.NETWORK_SPLIT
                        || finding.code() != FindingCode.NO_LEADER)
                .toList();
    }

    /** Returns the lines for a monitor: one for each node, and one for each critical outcome. */
    public List<String> summary() {
        return Stream.concat(
                        findings.stream()
                                .filter(finding -> finding.code() == root().code())
                                .map(finding -> capitalized(finding.brief())),
                        outcomes().stream()
                                .filter(outcome -> outcome.code().severity() == Severity.ERROR)
                                .map(outcome -> capitalized(outcome.brief())))
                .toList();
    }

    /** Returns the lines that say what the trouble means for clients. */
    public List<String> meaning() {
        return meaning(outcome -> capitalized(outcome.brief()) + ".");
    }

    /** Returns the {@link #meaning()} with the code of each outcome. */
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

    /** Returns whether enough unreachable voters for a quorum may still be running. */
    private boolean mayHideAQuorum() {
        return root().code() == FindingCode.UNREACHABLE
                && view.has(Reason.Code.NO_QUORUM)
                && view.voters()
                                .surplus(node -> nodes().contains(node.name())
                                        && !SystemErrors.isRefused(node.error()))
                        >= 0;
    }

    /** Returns the root cause's steps, and those of an outcome that needs a further deed. */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>(
                root().steps().stream().dropWhile(Cause::isRemark).toList());
        List<String> others =
                nodes().stream().filter(id -> !root().nodes().contains(id)).toList();
        if (!steps.isEmpty() && !others.isEmpty()) {
            steps.add(Step.note("The same goes for " + Phrases.and(others) + "."));
        }
        for (Finding finding : findings.subList(1, findings.size())) {
            boolean asksMore = finding.code().traits.role == Traits.Role.OUTCOME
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
