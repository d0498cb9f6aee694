package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.names.EventType;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds recent disk faults in the event journals, and journals that are damaged or unread. */
final class JournalCheck implements Rule {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        faults(view, findings);
        unread(view, findings);
        flaws(view, findings);
        return findings;
    }

    private static void faults(ClusterView view, List<Finding> findings) {
        Map<String, NodeEvent> last = new TreeMap<>();
        for (NodeEvent event : view.past().journals().events()) {
            // A damaged snapshot has an alarm, which lasts as long.
            if (event.is(EventType.STORAGE_FAULT)
                    && !"snapshot_damaged".equals(event.storageFault())
                    && ageMs(view, event) <= HOUR_MS) {
                last.merge(
                        event.node() + " " + event.storageFault(),
                        event,
                        (a, b) -> a.seq() > b.seq() ? a : b);
            }
        }
        last.values().forEach(fault -> {
            String node = fault.node();
            boolean recovered = view.past().journals().events().stream()
                    .anyMatch(event -> event.is(EventType.STORAGE_RECOVERED)
                            && Objects.equals(event.storageFault(), fault.storageFault())
                            && event.node().equals(node)
                            && event.seq() > fault.seq());
            findings.add(Finding.of(
                            recovered ? FindingCode.STORAGE_RECOVERED : FindingCode.STORAGE_FAULT,
                            node,
                            node
                                    + ("files_lost".equals(fault.storageFault())
                                            ? " lost files "
                                            : " had a disk error ")
                                    + Phrases.duration(ageMs(view, fault)) + " ago"
                                    + (recovered ? " and has recovered: " : ": ")
                                    + fault.message(),
                            Step.run(
                                    "events",
                                    "--since",
                                    "1h",
                                    "--type",
                                    "storage_fault,storage_recovered"))
                    .groupedBy(
                            "files_lost".equals(fault.storageFault()),
                            Phrases.duration(ageMs(view, fault)),
                            fault.message())
                    .with("kind", String.valueOf(fault.storageFault()))
                    .with("ageMs", ageMs(view, fault)));
        });
    }

    /**
     * Returns an event's age by the clock of its own node. If that node has not answered, the event
     * counts as infinitely old.
     */
    static long ageMs(ClusterView view, NodeEvent event) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .filter(status -> status.getNode().equals(event.node()))
                .mapToLong(status -> Math.max(0, status.getWallTimeMs() - event.timeMs()))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private static void unread(ClusterView view, List<Finding> findings) {
        for (CollectedEvents.Unread unread : view.past().journals().unread()) {
            for (Answer member : Answer.members(view)) {
                if (HostPort.same(unread.place(), member.node().address())) {
                    findings.add(Finding.of(
                                    FindingCode.JOURNAL_UNREAD,
                                    member.name(),
                                    "the events of " + member.name() + " are missing: "
                                            + unread.cause(),
                                    Step.run("events", "--since", "1h"))
                            .groupedBy(unread.cause())
                            .with("cause", unread.cause()));
                }
            }
        }
    }

    private static void flaws(ClusterView view, List<Finding> findings) {
        view.past()
                .journals()
                .flaws()
                .forEach((node, flaws) -> findings.add(Finding.of(
                                FindingCode.JOURNAL_FLAWED,
                                node,
                                "some events of " + node + " cannot be read: "
                                        + String.join("; ", flaws),
                                Step.run("events", "--since", "1h"))
                        .groupedBy(flaws)
                        .with("flaws", flaws)));
    }
}
