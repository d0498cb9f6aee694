package io.raftctl.cluster.diagnosis;

import io.raftctl.cli.output.Text;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares the settings of nodes. Each node reports those in which the members must or should
 * agree, so raftctl needs no list of them.
 */
public final class SettingFindings {
    private static final Step SHOW = Step.run("member", "settings");

    private SettingFindings() {}

    /** Returns the statuses of the members that have answered, sorted by id. */
    public static List<Status> members(ClusterView view) {
        return view.members().stream()
                .map(NodeView::status)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Status::getNode))
                .toList();
    }

    /** Returns a finding for each setting that has several values on these nodes. */
    public static List<Finding> differences(List<Status> nodes) {
        Map<String, Map<String, List<String>>> nodesByValue = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Status node : nodes) {
            for (SettingInfo setting : node.getSharedSettingsList()) {
                nodesByValue
                        .computeIfAbsent(setting.getName(), name -> new LinkedHashMap<>())
                        .computeIfAbsent(setting.getValue(), value -> new ArrayList<>())
                        .add(node.getNode());
                if (setting.getAgreement() == Agreement.MUST) {
                    required.add(setting.getName());
                }
            }
        }
        return nodesByValue.entrySet().stream()
                .filter(setting -> setting.getValue().size() > 1)
                .map(setting -> difference(
                        setting.getKey(), required.contains(setting.getKey()), setting.getValue()))
                .toList();
    }

    private static Finding difference(String name, boolean must, Map<String, List<String>> nodes) {
        List<String> values = nodes.entrySet().stream()
                .map(value -> value.getKey() + " on " + Phrases.and(value.getValue()))
                .toList();
        return Finding.of(
                        must ? FindingCode.SETTINGS_CONFLICT : FindingCode.SETTINGS_DIFFER,
                        List.of(),
                        "--" + name + (must ? " must" : " should")
                                + " be the same on all nodes, but is " + String.join(", ", values),
                        SHOW)
                .first(Step.of("set the same value on all nodes, and restart them one at a time"))
                .with("setting", name)
                .with("values", values);
    }

    /**
     * Returns a finding for each node that waits too briefly for the heartbeats of another. Such a
     * node keeps losing a sound leader. The other node need not lead now, because it may later.
     * Only a learner never does.
     */
    public static List<Finding> timerConflicts(List<Status> nodes) {
        Map<String, Timers> all = new TreeMap<>();
        Map<String, Timers> mayLead = new TreeMap<>();
        for (Status node : nodes) {
            Timers timers = Timers.reportedIn(node);
            if (timers != null) {
                all.put(node.getNode(), timers);
                if (!NodeRole.LEARNER.is(node.getRole())) {
                    mayLead.put(node.getNode(), timers);
                }
            }
        }
        Timers slowest = mayLead.values().stream()
                .max(Comparator.comparingLong(Timers::heartbeatMs))
                .orElse(null);
        if (slowest == null) {
            return List.of();
        }
        List<String> senders =
                idsOf(mayLead, timers -> timers.heartbeatMs() == slowest.heartbeatMs());
        List<String> impatient = idsOf(all, slowest::isTooSlowFor);
        List<Finding> findings = new ArrayList<>();
        all.forEach((node, own) -> {
            if (impatient.contains(node)) {
                // The nodes that are fewer are the likelier mistake.
                String cure = senders.size() < impatient.size()
                        ? "restart " + Phrases.and(senders) + " with --heartbeat "
                                + Text.exactly(own.heartbeatMs())
                        : "restart " + Phrases.and(impatient) + " with --election-timeout "
                                + Text.exactly(slowest.electionTimeoutMs());
                findings.add(timerConflict(node, own, slowest, senders, cure));
            }
        });
        return findings;
    }

    private static List<String> idsOf(Map<String, Timers> all, Predicate<Timers> wanted) {
        return all.entrySet().stream()
                .filter(node -> wanted.test(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Finding timerConflict(
            String node, Timers own, Timers slowest, List<String> senders, String cure) {
        String timeout = Text.exactly(own.electionTimeoutMs());
        String heartbeat = Text.exactly(slowest.heartbeatMs());
        return Finding.of(
                        FindingCode.TIMERS_CONFLICT,
                        node,
                        node + " has an --election-timeout of " + timeout
                                + ", too short for the --heartbeat of " + heartbeat + " on "
                                + Phrases.and(senders),
                        SHOW)
                .advising(List.of(
                        Step.note(
                                "A healthy leader can then appear to be down between heartbeats."),
                        Step.of(cure),
                        SHOW))
                .groupedBy(timeout, heartbeat, senders, cure)
                .with("electionTimeoutMs", own.electionTimeoutMs())
                .with("heartbeatMs", slowest.heartbeatMs())
                .with("heartbeatOf", senders);
    }
}
