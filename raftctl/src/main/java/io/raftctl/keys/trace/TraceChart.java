package io.raftctl.keys.trace;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.protocol.wire.WriteTrace.Step;
import io.raftd.text.Phrases;

import java.util.List;

/** Draws the steps of a write as bars on a common time axis, within 80 columns. */
final class TraceChart {
    /** The combined width of the NODE column and the bars, in characters. */
    private static final int SHARED_WIDTH = 46;

    private static final int MIN_BAR_WIDTH = 10;

    private final WriteTrace trace;
    private final int width;
    private final long endUs;

    TraceChart(WriteTrace trace) {
        this.trace = trace;
        int ids = "NODE".length();
        long end = 1;
        for (Step step : trace.getStepsList()) {
            ids = Math.max(ids, step.getNode().length());
            end = Math.max(end, step.getStartUs() + step.getDurationUs());
        }
        width = Math.max(MIN_BAR_WIDTH, SHARED_WIDTH - ids);
        endUs = end;
    }

    void addTo(TextPage page) {
        page.table(
                List.of(
                        Column.of("NODE", Step::getNode),
                        Column.of("STEP", Step::getName),
                        Column.of("START", step -> cell(step.getStartUs())),
                        Column.of(
                                "TIME",
                                step -> (step.getEstimated() ? "~" : "")
                                        + cell(step.getDurationUs())),
                        Column.of("TIMELINE", this::bar)
                                .toned(step -> step.getCritical() ? Tone.WARNING : Tone.PLAIN)),
                trace.getStepsList());
        page.heading("")
                .heading("'#' marks steps that delayed the write; '=' marks parallel steps");
        if (trace.getStepsList().stream().anyMatch(Step::getEstimated)) {
            page.heading("'~' marks an estimate: half of the measured network round trip");
        }
        for (Step step : trace.getStepsList()) {
            if (step.getName().equals("round_trip")) {
                page.heading("The step timings of " + step.getNode() + " are unknown");
            }
        }
        for (String node : trace.getPendingList()) {
            page.heading(node + " has not confirmed this write yet");
        }
    }

    /** Draws a step. Even the shortest step gets one character. */
    private String bar(Step step) {
        int from = Math.min(width - 1, column(step.getStartUs()));
        int to = Math.max(from + 1, column(step.getStartUs() + step.getDurationUs()));
        return "|" + " ".repeat(from) + (step.getCritical() ? "#" : "=").repeat(to - from);
    }

    private int column(long us) {
        return (int) Math.max(0, Math.round((double) us / endUs * width));
    }

    private static String cell(long us) {
        return Phrases.cell(Phrases.latency(us));
    }
}
