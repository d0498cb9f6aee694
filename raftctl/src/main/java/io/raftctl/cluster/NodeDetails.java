package io.raftctl.cluster;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.view.AlarmText;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.status.DiskHeadroom;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the page about one node. A field without a name is a blank line between two groups. */
final class NodeDetails {
    private final NodeFacts node;
    private final Details.Builder fields;

    private NodeDetails(NodeFacts node) {
        this.node = node;
        fields = new Details.Builder("Node " + node.name());
    }

    static Details of(NodeFacts node) {
        NodeDetails details = new NodeDetails(node);
        details.addIdentity();
        details.addLog();
        details.addMachine();
        details.addRest();
        return details.fields.build();
    }

    private void put(String name, Function<Status, @Nullable Object> value) {
        fields.put(name, node.field(value));
    }

    private void putIfKnown(String name, @Nullable String value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    private void addIdentity() {
        fields.put("State", state());
        putIfKnown(node.view().isReachable() ? "Hint" : "Cause", node.view().error());
        fields.put("Address", node.view().address()).put("Role", role());
        putIfKnown("Zone", ZoneReport.zone(node.view()));
    }

    private String state() {
        Status status = node.view().status();
        long nowMs = node.nowMs();
        Long ageMs = node.ageMs();
        if (status == null || ageMs == null) {
            return node.state();
        }
        return (node.state().startsWith("up") ? "" : node.state() + "; ") + "up since "
                + Text.clock(nowMs - ageMs - status.getUptimeMs(), nowMs) + " ("
                + ShortText.age(status.getUptimeMs())
                + "); last answer " + (ageMs == 0 ? "just now" : Phrases.duration(ageMs) + " ago");
    }

    private String role() {
        Status status = node.view().status();
        List<String> parts = new ArrayList<>();
        if (status != null && !node.role().equals("-")) {
            boolean follows = !node.isLeader() && !status.getLeader().isEmpty();
            parts.add(node.role() + (follows ? " of " + status.getLeader() : ""));
        }
        if (node.view().id() != null) {
            parts.add(
                    switch (node.view().membership()) {
                        case VOTER -> "a voter";
                        case LEARNER -> "not a voter";
                        case NONE -> "not a member";
                    });
        }
        if (status != null) {
            String vote = status.getVotedFor();
            parts.add((vote.isEmpty() ? "" : "voted for " + vote + " ") + "in term "
                    + status.getTerm());
        }
        return String.join("; ", parts);
    }

    private void addLog() {
        fields.put("", null);
        put(
                "Log",
                s -> (s.getLastIndex() < s.getFirstIndex()
                                ? "no entries"
                                : "index " + s.getFirstIndex() + " to " + s.getLastIndex())
                        + ", " + Text.size(s.getLogBytes()));
        put("Committed", s -> s.getCommitIndex() + ", applied " + s.getAppliedIndex());
        fields.put("Lag", lag());
        put(
                "Snapshot",
                s -> s.getSnapshotIndex() == 0
                        ? "None"
                        : "up to index " + s.getSnapshotIndex() + ", term " + s.getSnapshotTerm());
        putIfKnown("Receiving", node.transfer());
    }

    private @Nullable String lag() {
        Long lag = NodeStateText.lag(node.view());
        Long ms = node.heardAgoMs();
        String heard = ms == null
                ? ""
                : "; " + node.cluster().leader() + " heard from it " + Phrases.duration(ms)
                        + " ago";
        return lag == null ? null : Phrases.count(lag, "entry", "entries") + heard;
    }

    private void addMachine() {
        fields.put("", null);
        put(
                "Disk",
                s -> node.disk() + " free, needs "
                        + Text.size(DiskHeadroom.of(s).neededBytes()));
        put(
                "State size",
                s -> s.getStateLimit() == 0
                        ? null
                        : new StateSize(s.getStateSize(), s.getStateLimit()));
        fields.put("Fsync p99", node.fsync());
        Number requests = node.requestsPerSecond();
        put(
                "Load",
                s -> (requests == null
                                ? "-"
                                : ShortText.grouped(Math.round(requests.doubleValue())))
                        + " reads and writes per second");
        NodeActivity activity = node.activity();
        if (activity != null) {
            addProcess(activity);
        }
        ClockOffset clock = node.view().clock();
        Long ms = clock == null ? null : clock.ms();
        fields.put("Clock", ms == null ? null : clock(ms));
    }

    private void addProcess(NodeActivity activity) {
        Activity.Process process = activity.now().getProcess();
        Double cpuMs = activity.processPerSecond(Activity.Process::getCpuMs);
        Double pausedMs = activity.processPerSecond(Activity.Process::getPausedMs);
        Double in = activity.perSecond(Activity::getReceivedBytes);
        Double out = activity.perSecond(Activity::getSentBytes);
        fields.put("CPU", cpuMs == null ? null : Math.round(cpuMs / 10) + "% of a core")
                .put(
                        "Heap",
                        activity.now().hasProcess()
                                ? Phrases.size(process.getHeapBytes()) + " of "
                                        + Phrases.size(process.getMaxHeapBytes())
                                : null)
                .put(
                        "GC pauses",
                        pausedMs == null
                                ? null
                                : Math.round(pausedMs) + " ms per second; "
                                        + ShortText.grouped(process.getPauses())
                                        + " since the start, "
                                        + Phrases.duration(process.getPausedMs()) + " in total")
                .put(
                        "Traffic",
                        in == null || out == null
                                ? null
                                : Phrases.size(Math.round(in)) + " per second from clients, "
                                        + Phrases.size(Math.round(out)) + " to them");
    }

    private static String clock(long offsetMs) {
        return offsetMs == 0
                ? "the same as on this machine"
                : Phrases.duration(Math.abs(offsetMs)) + (offsetMs > 0 ? " ahead of" : " behind")
                        + " this machine";
    }

    private void addRest() {
        fields.put("", null);
        put("Connections", s -> connections());
        put(
                "Alarms",
                s -> s.getAlarmsCount() == 0
                        ? "None"
                        : Phrases.and(
                                AlarmText.of(s).stream().map(AlarmText::message).toList()));
        put("Version", Status::getVersion);
        Status status = node.view().status();
        if (status != null && status.hasTls()) {
            fields.put(
                    "Certificate",
                    "valid until "
                            + Text.clock(status.getTls().getValidUntilMs(), status.getWallTimeMs())
                            + ", signed by \"" + status.getTls().getSigner() + "\"");
        }
        fields.put("Disk id", node.view().diskId());
        if (status != null && status.getFaults().getSerializedSize() > 0) {
            fields.put(
                    "Faults",
                    "injected on " + Phrases.count(status.getFaults().getLinksCount(), "link")
                            + "; fsync delayed by "
                            + Phrases.duration(status.getFaults().getForceDelayMs()));
        }
    }

    private String connections() {
        if (node.view().membership() == NodeView.Membership.NONE) {
            return String.join(", ", node.problems());
        }
        return node.cluster().members().stream()
                .filter(peer -> !peer.name().equals(node.name()))
                .map(peer -> Objects.requireNonNullElse(
                        node.problemWith(peer.name()),
                        peer.name() + (peer.isReachable() ? " ok" : " unknown")))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
