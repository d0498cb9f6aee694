package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.timeline.SlowWriteText;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.names.EventType;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Summarizes the slow writes of the last ten minutes. Nodes record slow writes as
 * {@code slow_write} events. Each event names the slowest step of the write, such as the fsync, and
 * the node on which that step ran. This check groups the events by step and node, and reports each
 * group that has more than one slow write. Waiting for an earlier fsync has the same cause as the
 * fsync itself, so those two steps form one group. So do the waits for the event loop.
 */
final class SlowWriteCheck implements Rule {
    private static final long RECENT_MS = Duration.ofMinutes(10).toMillis();

    @Override
    public List<Finding> examine(ClusterView view) {
        Map<String, List<NodeEvent>> byCause = new TreeMap<>();
        for (NodeEvent event : view.past().journals().events()) {
            if (event.is(EventType.SLOW_WRITE) && JournalCheck.ageMs(view, event) <= RECENT_MS) {
                byCause.computeIfAbsent(
                                event.stepNode() + " " + causingStep(event),
                                cause -> new ArrayList<>())
                        .add(event);
            }
        }
        // A single slow write is normal, for example right after a node has started.
        return byCause.values().stream()
                .filter(events -> writes(events) > 1)
                .sorted(Comparator.comparingLong(SlowWriteCheck::writes).reversed())
                .map(events -> summary(view, events))
                .toList();
    }

    private static String causingStep(NodeEvent event) {
        String step = String.valueOf(event.step());
        return switch (step) {
            case "disk_queue" -> "fsync";
            case "commit", "reply" -> "queue";
            default -> step;
        };
    }

    /** Returns the events that timed the cause itself. If none did, returns all of them. */
    private static List<NodeEvent> clearest(List<NodeEvent> events) {
        List<NodeEvent> direct = events.stream()
                .filter(event -> causingStep(event).equals(event.step()))
                .toList();
        return direct.isEmpty() ? events : direct;
    }

    private static long writes(List<NodeEvent> events) {
        return events.stream().mapToLong(SlowWriteText::count).sum();
    }

    private static Finding summary(ClusterView view, List<NodeEvent> events) {
        List<NodeEvent> clearest = clearest(events);
        String step = String.valueOf(clearest.getFirst().step());
        String node = String.valueOf(events.getFirst().stepNode());
        long medianUs = clearest.stream()
                .map(event -> Objects.requireNonNullElse(event.stepUs(), 0L))
                .sorted()
                .toList()
                .get((clearest.size() - 1) / 2);
        long ageMs = events.stream()
                .mapToLong(event -> JournalCheck.ageMs(view, event))
                .min()
                .orElseThrow();
        return Finding.of(
                        FindingCode.SLOW_WRITES,
                        node,
                        SlowWriteText.step(step, node, medianUs),
                        Step.run("events", "--since", "10m", "--type", EventType.SLOW_WRITE.word()))
                .first(remedy(step, node))
                .explained("At least " + writes(events) + " writes were delayed. The last report"
                        + " was " + Phrases.duration(ageMs) + " ago.")
                .groupedBy(
                        causingStep(clearest.getFirst()).equals("queue") ? "queue" : step,
                        Phrases.latency(medianUs),
                        writes(events),
                        Phrases.duration(ageMs))
                .with("step", step)
                .with("stepUs", medianUs)
                .with("writes", writes(events))
                .with("ageMs", ageMs);
    }

    private static Step remedy(String step, String node) {
        return switch (step) {
            case "fsync", "disk_queue" ->
                Step.manual(
                        ManualAction.MEND_DISK,
                        "reduce other load on that disk, or use a faster disk",
                        node);
            case "network" ->
                Step.manual(
                        ManualAction.MEND_LINK,
                        "check the link to " + node + ", and the CPU load at both ends",
                        node);
            case "send_queue", "round_trip" ->
                Step.of("check " + node + "'s disk and network connection");
            default -> Step.of("check the CPU load and the memory of " + node);
        };
    }
}
