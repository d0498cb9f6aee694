package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.events.timeline.EventText;
import io.raftctl.events.timeline.NodeEvent;
import io.raftctl.output.Text;

import java.util.List;

/** A row of the dashboard's Events view. */
record EventLine(NodeEvent event) implements ViewItem {
    CellStyle style() {
        return switch (event.type()) {
            case "diverged", "entries_lost", "storage_fault" -> CellStyle.BAD;
            case "election_timeout",
                    "stepped_down",
                    "quorum_lost",
                    "transfer_failed",
                    "log_truncated",
                    "fault_injected",
                    "slow_write",
                    "events_dropped",
                    "removed" -> CellStyle.WARNING;
            case "leader_elected", "quorum_regained", "storage_recovered" -> CellStyle.GOOD;
            default -> CellStyle.PLAIN;
        };
    }

    @Override
    public String key() {
        return event.node() + "/" + event.seq();
    }

    @Override
    public String node() {
        return event.node();
    }

    @Override
    public String text() {
        return String.join(
                " ", event.node(), event.type(), "term " + event.term(), EventText.of(event));
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Event " + event.type())
                .put("time", Text.time(event.timeMs()))
                .put("node", event.node())
                .put("seq", event.seq())
                .put("term", event.term())
                .put("detail", EventText.of(event));
        event.fields()
                .forEach((name, value) -> all.put(
                        name,
                        value instanceof List<?> ? String.join(", ", event.texts(name)) : value));
        return all.build();
    }
}
