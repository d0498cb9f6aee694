package io.raftctl.health.events;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.cluster.timeline.OutageFactor;
import io.raftd.text.TerminalText;

import java.util.List;
import java.util.Locale;

/** Prints an outage for {@code raftctl elections history}. */
final class OutageReport {
    private OutageReport() {}

    static String text(Outage outage, long nowMs) {
        Outage.End end = outage.end();
        StringBuilder text =
                new StringBuilder("\nOutage from " + Text.clock(outage.timeMs(), nowMs));
        if (end != null) {
            text.append(end.durationMs() == null ? " or later to " : " to ")
                    .append(Text.clock(end.timeMs(), nowMs));
        }
        outage.story()
                .forEach((label, words) -> text.append('\n')
                        .append("  %-16s%s".formatted(label + ":", TerminalText.escape(words))));
        return text.append('\n').toString();
    }

    static void json(Json json, Outage outage) {
        Outage.End end = outage.end();
        json.time("time", outage.timeMs())
                .time("endTime", end == null ? null : (Long) end.timeMs())
                .put("term", outage.term())
                .put("endTerm", end == null ? null : (Long) end.term())
                .put("durationMs", outage.durationMs())
                .put("breaks", outage.breaks())
                .array("began", outage.began(), (entry, each) -> json(entry, each, each.fault()))
                .array(
                        "prolonged",
                        outage.prolonged(),
                        (entry, each) -> json(entry, each, each.fault()))
                .array(
                        "ended",
                        end == null ? List.<OutageFactor>of() : end.by(),
                        (entry, each) -> json(entry, each, each.recovery()));
    }

    private static void json(Json json, OutageFactor factor, String text) {
        json.put("node", factor.node())
                .put("kind", factor.kind().name().toLowerCase(Locale.ROOT))
                .strings("peers", factor.peers())
                .put("text", text);
    }
}
