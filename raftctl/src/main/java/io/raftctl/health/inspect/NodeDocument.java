package io.raftctl.health.inspect;

import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.NodeFacts;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.health.status.StatusDocument;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkProblem;
import io.raftd.text.NameColumn;
import io.raftd.text.Step;

import java.util.List;
import java.util.Objects;

/** The output of {@code raftctl member show}. */
record NodeDocument(NodeFacts item, SuggestedCommands commands) implements Document {
    @Override
    public void text(TextPage page) {
        Details details = item.details();
        NameColumn names = NameColumn.of(details.fields().stream().map(Details.Field::name));
        page.heading(details.title());
        for (Details.Field field : details.fields()) {

            page.line(field.name().isEmpty() ? "" : names.pad(field.name()) + "  " + field.value());
        }
        List<String> problems = problems();
        if (!problems.isEmpty()) {
            page.line("");
            problems.forEach(page::line);
            page.next(commands.address(Step.run("doctor")));
        }
    }

    /** Writes the keys that a node has in {@code status -o json}, and the rest of the page. */
    @Override
    public void json(Json json) {
        StatusDocument.node(json, node());
        Status status = Objects.requireNonNullElse(node().status(), Status.getDefaultInstance());
        json.strings("alarms", status.getAlarmsList())
                .strings(
                        "connectionProblems",
                        WireAdvice.linkProblems(status).stream()
                                .map(LinkProblem::toString)
                                .toList())
                .strings("problems", problems());
        NodeActivity activity = item.activity();
        if (activity == null || !activity.now().hasProcess()) {
            json.nothing("process");
        } else {
            json.object("process", () -> process(json, activity));
        }
    }

    private static void process(Json json, NodeActivity activity) {
        Activity.Process process = activity.now().getProcess();
        json.put("cpuMsPerSecond", activity.processPerSecond(Activity.Process::getCpuMs))
                .put("heapBytes", process.getHeapBytes())
                .put("maxHeapBytes", process.getMaxHeapBytes())
                .put("pauses", process.getPauses())
                .put("pausedMs", process.getPausedMs())
                .put("receivedBytesPerSecond", activity.perSecond(Activity::getReceivedBytes))
                .put("sentBytesPerSecond", activity.perSecond(Activity::getSentBytes));
    }

    private NodeView node() {
        return item.view();
    }

    private List<String> problems() {
        return Assessment.of(item.cluster()).about(node().name());
    }
}
