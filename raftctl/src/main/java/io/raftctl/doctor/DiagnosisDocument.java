package io.raftctl.doctor;

import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.StepJson;
import io.raftctl.output.TextPage;
import io.raftctl.output.Tone;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Verdict;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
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
        if (diagnosis.findings().isEmpty()) {
            page.line("No problems found");
        }
        List<Finding> folded = page.style().wide() ? List.of() : minorSlowWrites();
        for (Finding finding : diagnosis.findings()) {
            if (!folded.contains(finding)) {
                page.line("");
                block(page, finding);
                if (finding.code() == FindingCode.SLOW_WRITES && !folded.isEmpty()) {
                    page.line(INDENT + "Less often: " + SlowWriteCheck.causes(folded) + ".");
                }
            }
        }
        if (page.style().wide()) {
            page.line("");
            page.line(answered() + " of "
                    + Phrases.count(diagnosis.view().nodes().size(), "node") + " answered");
            page.line("Checks: " + String.join(", ", diagnosis.checked()));
        }
    }

    /** Returns the causes of slow writes after the commonest. Together they get one line. */
    private List<Finding> minorSlowWrites() {
        return diagnosis.findings().stream()
                .filter(finding -> finding.code() == FindingCode.SLOW_WRITES)
                .skip(1)
                .toList();
    }

    private long answered() {
        return diagnosis.view().nodes().stream().filter(NodeView::isReachable).count();
    }

    private void block(TextPage page, Finding finding) {
        Severity severity = finding.code().severity();
        page.line(tone(severity), severity.name(), " " + finding.code() + ": " + finding.message());
        if (page.style().wide() && !finding.evidence().isEmpty()) {
            page.line(INDENT + evidence(finding));
        }
        advice(finding).forEach(line -> page.line(INDENT + line));
    }

    private List<String> advice(Finding finding) {
        return Steps.labelled(commands.address(finding.steps()));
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
        Verdict verdict = diagnosis.view().verdict();
        if (verdict == Verdict.HEALTHY && diagnosis.result() != ErrorCode.OK) {
            verdict = Verdict.DEGRADED;
        }
        json.time("time", diagnosis.timeMs())
                .put("verdict", verdict.word())
                .put("health", diagnosis.view().verdict().word())
                .put("nodesAsked", diagnosis.view().nodes().size())
                .put("nodesAnswered", answered())
                .array("findings", diagnosis.findings(), this::finding)
                .strings("checks", diagnosis.checked());
    }

    private void finding(Json json, Finding finding) {
        json.put("code", finding.code().name())
                .put("severity", finding.code().severity().name())
                .strings("nodes", finding.nodes())
                .put("message", finding.message())
                .object(
                        "evidence",
                        () -> finding.evidence().forEach((name, value) -> put(json, name, value)))
                .put("next", finding.command(commands))
                .strings("advice", advice(finding))
                .array("steps", commands.address(finding.steps()), StepJson::write);
    }

    private static void put(Json json, String name, Object value) {
        if (value instanceof Long number) {
            json.put(name, number);
        } else if (value instanceof Boolean flag) {
            json.put(name, flag);
        } else if (value instanceof List<?> list) {
            json.strings(name, list.stream().map(String::valueOf).toList());
        } else {
            json.put(name, value.toString());
        }
    }
}
