package io.raftctl.keys.trace;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.timeline.SlowWriteText;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.protocol.wire.WriteTrace.Step;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl trace}, which shows how long each step of one write took.
 *
 * @param revision the store's revision after the write, or null if this command did not make the
 *     write
 * @param trace the duration of each step, or null if they are unknown
 */
record TraceDocument(@Nullable Long revision, @Nullable WriteTrace trace) implements Document {
    @Override
    public void text(TextPage page) {
        if (trace == null) {
            page.line("Wrote revision " + revision + "; its step timings are unknown");
            return;
        }
        Step slowest = trace.getSlowest();
        page.heading((revision == null ? "The write took " : "Wrote revision " + revision + " in ")
                + Phrases.latency(trace.getTotalUs()) + " (leader " + trace.getLeader() + ", index "
                + trace.getIndex()
                + (trace.getBatchEntries() > 1 ? ", batch of " + trace.getBatchEntries() : "")
                + ")");
        page.heading("Slowest step: "
                + SlowWriteText.step(
                        slowest.getName(), slowest.getNode(), slowest.getDurationUs()));
        page.heading("");
        new TraceChart(trace).addTo(page);
    }

    @Override
    public void json(Json json) {
        json.put("revision", revision);
        if (trace == null) {
            List.of(
                            "leader",
                            "term",
                            "index",
                            "batchEntries",
                            "totalUs",
                            "slowest",
                            "steps",
                            "pending")
                    .forEach(json::nothing);
            return;
        }
        Step slowest = trace.getSlowest();
        json.put("leader", trace.getLeader())
                .put("term", trace.getTerm())
                .put("index", trace.getIndex())
                .put("batchEntries", trace.getBatchEntries())
                .put("totalUs", trace.getTotalUs())
                .object("slowest", () -> step(json, slowest))
                .array(
                        "steps",
                        trace.getStepsList(),
                        (item, step) -> step(item, step)
                                .put("startUs", step.getStartUs())
                                .put("critical", step.getCritical())
                                .put("estimated", step.getEstimated()))
                .strings("pending", trace.getPendingList());
    }

    private static Json step(Json json, Step step) {
        return json.put("node", step.getNode())
                .put("step", step.getName())
                .put("durationUs", step.getDurationUs());
    }
}
