package io.raftctl.health.doctor;

import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.StepJson;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.LastBackup;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Severity;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;

import java.util.ArrayList;
import java.util.List;

/** Prints the verdict and findings of {@code raftctl doctor} as text or JSON. */
record DiagnosisDocument(Diagnosis diagnosis, SuggestedCommands commands) implements Document {

    private static final String INDENT = "  ";

    @Override
    public void text(TextPage page) {
        ClusterSummary summary = ClusterSummary.of(diagnosis.view());
        page.line(summary.tone(), summary.word(), summary.afterWord());
        ClusterSummary.relays(diagnosis.view()).forEach(page::line);
        LastBackup.of(diagnosis.view()).ifPresent(backup -> page.line(backup.toString()));
        if (diagnosis.findings().isEmpty()) {
            page.line("No problems found");
        }
        if (page.style().wide()) {
            everything(page);
            return;
        }
        // Of the causes of slow writes, only the commonest is worth acting on.
        List<Finding> minor = diagnosis.findings().stream()
                .filter(finding -> finding.code() == FindingCode.SLOW_WRITES)
                .skip(1)
                .toList();
        for (Cause cause : diagnosis.causes()) {
            if (!minor.contains(cause.root())) {
                heading(page, cause.severity(), cause.root().code(), cause.message());
                cause.codedMeaning().forEach(line -> page.line(INDENT + line));
                advice(cause.steps()).forEach(line -> page.line(INDENT + line));
            }
        }
    }

    private void everything(TextPage page) {
        diagnosis
                .causes()
                .forEach(cause -> cause.findings().forEach(finding -> block(page, finding)));
        page.line("");
        page.line(answered() + " of " + Phrases.count(diagnosis.view().nodes().size(), "node")
                + " answered");
        page.line("Checks: " + String.join(", ", Assessment.checks()));
    }

    private static void heading(
            TextPage page, Severity severity, FindingCode code, String message) {
        page.line("");
        page.line(tone(severity), severity.name(), " " + code + ": " + message);
    }

    private long answered() {
        return diagnosis.view().nodes().stream().filter(NodeView::isReachable).count();
    }

    private void block(TextPage page, Finding finding) {
        heading(page, finding.code().severity(), finding.code(), finding.message());
        if (!finding.evidence().isEmpty()) {
            page.line(INDENT + evidence(finding));
        }
        advice(finding.steps()).forEach(line -> page.line(INDENT + line));
    }

    private List<String> advice(List<Step> steps) {
        return Steps.labelled(commands.address(steps));
    }

    private static String evidence(Finding finding) {
        List<String> words = new ArrayList<>();
        finding.evidence().forEach((name, value) -> words.add(name + "=" + text(value)));
        return String.join(", ", words);
    }

    private static String text(Object value) {
        String text = value instanceof List<?> list
                ? String.join(",", list.stream().map(String::valueOf).toList())
                : value.toString();
        return text.isEmpty() ? "-" : text;
    }

    private static Tone tone(Severity severity) {
        return switch (severity) {
            case ERROR -> Tone.BAD;
            case WARNING -> Tone.WARNING;
            case NOTE -> Tone.PLAIN;
        };
    }

    @Override
    public void json(Json json) {
        // The key "verdict" follows the exit code, so any warning makes it "degraded".
        Verdict health = Assessment.of(diagnosis.view()).verdict();
        Verdict verdict = health == Verdict.HEALTHY && diagnosis.result() != ErrorCode.OK
                ? Verdict.DEGRADED
                : health;
        List<Cause> causes = diagnosis.causes();
        json.time("time", diagnosis.timeMs())
                .put("verdict", verdict.word())
                .put("health", health.word())
                .put("nodesAsked", diagnosis.view().nodes().size())
                .put("nodesAnswered", answered())
                .array(
                        "findings",
                        diagnosis.findings(),
                        (entry, finding) -> finding(entry, finding, causes))
                .array("causes", causes, this::cause)
                .strings("checks", Assessment.checks());
    }

    private void cause(Json json, Cause cause) {
        json.put("code", cause.root().code().name())
                .put("severity", cause.severity().name())
                .strings("nodes", cause.nodes())
                .put("message", cause.message())
                .strings("meaning", cause.meaning())
                .array("steps", commands.address(cause.steps()), StepJson::write);
    }

    private void finding(Json json, Finding finding, List<Cause> causes) {
        json.put("code", finding.code().name())
                .put("severity", finding.code().severity().name())
                .strings("nodes", finding.nodes())
                .put("message", finding.message())
                .put(
                        "cause",
                        causes.stream()
                                .takeWhile(cause -> !cause.findings().contains(finding))
                                .count())
                .object(
                        "evidence",
                        () -> finding.evidence().forEach((name, value) -> put(json, name, value)))
                .put("next", commands.address(finding.next()).toString())
                .strings("advice", advice(finding.steps()))
                .array("steps", commands.address(finding.steps()), StepJson::write);
    }

    private static void put(Json json, String name, Object value) {
        switch (value) {
            case Long number -> json.put(name, number);
            case Boolean flag -> json.put(name, flag);
            case List<?> list ->
                json.strings(name, list.stream().map(String::valueOf).toList());
            default -> json.put(name, value.toString());
        }
    }
}
