package io.raftctl.health.doctor;

import io.raftctl.cli.Globals;
import io.raftctl.cluster.diagnosis.Answer;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.Split;
import io.raftctl.lab.playground.DirectoryOption;
import io.raftctl.lab.playground.LocalNode.State;
import io.raftctl.lab.playground.Playground;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;

import java.util.List;

/**
 * Puts the commands of {@code raftctl playground} in place of the steps that they carry out.
 *
 * @param options the words that select the playground
 */
record PlaygroundAdvice(Playground playground, List<String> options) {
    /** Returns the diagnosis unchanged, unless the cluster is a playground of this user. */
    static Diagnosis adapt(Diagnosis diagnosis, Globals globals) {
        return Answer.members(diagnosis.view()).stream()
                .filter(member -> member.status().hasFaults())
                .flatMap(member -> Playground.serving(member.node().address()).stream())
                .findFirst()
                .map(found ->
                        new PlaygroundAdvice(found, DirectoryOption.selecting(found, globals)))
                .map(advice -> new Diagnosis(
                        diagnosis.timeMs(),
                        diagnosis.view(),
                        diagnosis.findings().stream().map(advice::rewrite).toList()))
                .orElse(diagnosis);
    }

    private Finding rewrite(Finding finding) {
        return finding.advising(finding.steps().stream()
                .flatMap(step -> commands(step).stream())
                .toList());
    }

    private List<Step> commands(Step step) {
        if (step.arguments().equals(Split.HEAL.arguments())) {
            // Healing is refused while a node is paused.
            return playground.nodes().stream().anyMatch(node -> node.state() == State.PAUSED)
                    ? List.of()
                    : List.of(Step.run(step.arguments(), options));
        }
        List<Step> starts = playground.nodes().stream()
                .filter(node -> step.manualAction() == ManualAction.START
                        && step.nodes().contains(node.id()))
                .filter(node -> node.state() != State.RUNNING)
                .map(node -> Step.run(
                        "playground",
                        node.state() == State.PAUSED ? "resume" : "start",
                        node.id(),
                        options))
                .toList();
        return starts.isEmpty() ? List.of(step) : starts;
    }
}
