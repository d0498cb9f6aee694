package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.output.ProgressBar;
import io.raftctl.output.Text;
import io.raftd.client.view.NodeView.Progress;
import io.raftd.client.view.NodeView.Transfer;
import io.raftd.client.view.StateSize;
import io.raftd.protocol.wire.Status;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One cluster node as the dashboard shows it. The methods format the node's data for table cells,
 * for the Overview's cards and for the details popup.
 */
record NodeItem(NodeState nodeState, DashboardState dashboard) implements ViewItem {
    static List<NodeItem> all(DashboardState dashboard) {
        return dashboard.nodes().stream()
                .map(node -> new NodeItem(node, dashboard))
                .toList();
    }

    /** Returns the table column with each node's glyph and name. */
    static GridColumn<NodeItem> nameColumn(Canvas canvas) {
        return GridColumn.<NodeItem>left("NODE", 0, item -> item.label(canvas))
                .styled(NodeItem::style);
    }

    String label(Canvas canvas) {
        return canvas.glyph(glyph()) + " " + name();
    }

    @Override
    public String key() {
        return nodeState.key();
    }

    @Override
    public String node() {
        return name();
    }

    @Override
    public String text() {
        return String.join(" ", name(), nodeState.view().address(), role(), state(), note());
    }

    String name() {
        return nodeState.name();
    }

    /**
     * Formats a field of the node's last status. Returns {@code -} if the status or the field is
     * missing.
     */
    String field(Function<Status, @Nullable Object> field) {
        return nodeState.status() == null ? "-" : ShortText.orNone(field.apply(nodeState.status()));
    }

    String role() {
        return field(Status::getRole);
    }

    private boolean isLeader() {
        return nodeState.isLive() && role().equals("leader");
    }

    /** Returns true if the dashboard can reach the node but the leader cannot. */
    boolean isCutOff() {
        Progress progress = nodeState.view().progress();
        return nodeState.isLive() && progress != null && !progress.reachable();
    }

    String state() {
        Transfer transfer = nodeState.view().transfer();
        if (!nodeState.isLive()) {
            return ShortText.lastSeen(nodeState.ageMs(dashboard.nowMs()));
        }
        if (isCutOff()) {
            return "cut off";
        }
        return transfer == null
                ? field(Status::getState)
                : "receives " + ProgressBar.percent(transfer.doneBytes(), transfer.totalBytes())
                        + "%";
    }

    Glyph glyph() {
        if (!nodeState.isLive()) {
            return Glyph.DOWN;
        }
        if (isCutOff() || !alarms().isEmpty() || nodeState.view().isRebuilding()) {
            return Glyph.WARNING;
        }
        return isLeader() ? Glyph.LEADER : Glyph.UP;
    }

    /** Returns the style for the node's name. */
    CellStyle style() {
        return switch (glyph()) {
            case DOWN -> CellStyle.BAD;
            case WARNING -> CellStyle.WARNING;
            case LEADER -> CellStyle.STRONG;
            default -> CellStyle.GOOD;
        };
    }

    /** Returns the style for the node's values. They are faint if stale. */
    CellStyle valueStyle() {
        return nodeState.isLive() ? CellStyle.PLAIN : CellStyle.FAINT;
    }

    CellStyle stateStyle() {
        return glyph() == Glyph.DOWN || glyph() == Glyph.WARNING ? style() : CellStyle.PLAIN;
    }

    String lag() {
        Progress progress = nodeState.view().progress();
        Long lag = progress == null ? null : progress.lag();
        return lag == null ? "-" : String.valueOf(lag);
    }

    String contact() {
        Progress progress = nodeState.view().progress();
        if (progress == null || isLeader()) {
            return "-";
        }
        Long ms = progress.lastContactMs();
        return ms == null ? "never" : Text.duration(ms);
    }

    String disk() {
        return field(status -> Text.size(status.getDiskFreeBytes()));
    }

    String fsync() {
        return field(status ->
                status.hasForceP99Us() ? ShortText.micros((double) status.getForceP99Us()) : null);
    }

    /** Returns the node's most important problem in one line, or an empty string if it has none. */
    String note() {
        String error = nodeState.view().error();
        List<String> problems = problems();
        if (error != null) {
            return error;
        }
        if (isCutOff()) {
            return "the leader does not hear from it";
        }
        if (!alarms().isEmpty()) {
            return "raises " + String.join(", ", alarms());
        }
        return problems.isEmpty() ? "" : "no connection to " + problems.get(0);
    }

    List<String> alarms() {
        Status status = nodeState.view().status();
        return status == null ? List.of() : status.getAlarmsList();
    }

    /** Returns the node's failed peer connections, such as {@code n3: connection refused}. */
    List<String> problems() {
        Status status = nodeState.view().status();
        return status == null ? List.of() : status.getProblemsList();
    }

    @Override
    public Details details() {
        Long age = nodeState.ageMs(dashboard.nowMs());
        Details.Builder all = new Details.Builder("Node " + name())
                .put("id", nodeState.view().id())
                .put("address", nodeState.view().address())
                .put("disk id", nodeState.view().diskId())
                .put("membership", ShortText.name(nodeState.view().membership()))
                .put("answers", nodeState.isLive() ? "yes" : "no, " + ShortText.lastSeen(age));
        if (nodeState.view().error() != null) {
            all.put(nodeState.isLive() ? "hint" : "error", nodeState.view().error());
        }
        all.putAll("alarm", alarms()).putAll("no connection to", problems());
        consensus(all);
        progress(all);
        machine(all);
        return all.build();
    }

    private void consensus(Details.Builder all) {
        all.put("role", role())
                .put("state", field(Status::getState))
                .put("term", field(Status::getTerm))
                .put("vote", field(Status::getVotedFor))
                .put("leader", field(Status::getLeader))
                .put("configuration", field(Status::getConfigIndex) + (isJoint() ? ", joint" : ""))
                .put("commit index", field(Status::getCommitIndex))
                .put("applied index", field(Status::getAppliedIndex))
                .put(
                        "log",
                        field(s -> "from " + s.getFirstIndex() + " to " + s.getLastIndex()
                                + ", last of term " + s.getLastTerm() + ", "
                                + Text.size(s.getLogBytes())))
                .put("snapshot", field(NodeItem::snapshot))
                .put("digest", field(NodeItem::digest));
    }

    private boolean isJoint() {
        return nodeState.status() != null && nodeState.status().getJoint();
    }

    private static @Nullable Object snapshot(Status status) {
        return status.getSnapshotIndex() == 0
                ? null
                : "up to " + status.getSnapshotIndex() + " of term " + status.getSnapshotTerm();
    }

    private static @Nullable Object digest(Status status) {
        return status.getDigestIndex() == 0
                ? null
                : "%016x at %d".formatted(status.getStateDigest(), status.getDigestIndex());
    }

    private void progress(Details.Builder all) {
        Progress progress = nodeState.view().progress();
        Transfer transfer = nodeState.view().transfer();
        all.put("match index", progress == null ? null : progress.matchIndex())
                .put("lag", progress == null ? null : lag() + " entries")
                .put("last contact", contact())
                .put(
                        "heard by leader",
                        progress == null ? null : progress.reachable() ? "yes" : "no");
        if (transfer != null) {
            Long eta = transfer.etaMs();
            all.put(
                    "receives",
                    transfer.kind() + " "
                            + ProgressBar.of(transfer.doneBytes(), transfer.totalBytes())
                            + " of " + Text.size(transfer.totalBytes())
                            + (eta == null ? "" : ", " + Text.duration(eta) + " to go"));
        }
    }

    private void machine(Details.Builder all) {
        Long offset = nodeState.view().clockOffsetMs();
        Status status = nodeState.status();
        if (status != null && status.getStateLimit() > 0) {
            all.put("state size", new StateSize(status.getStateSize(), status.getStateLimit()));
        }
        all.put("disk free", disk())
                .put("force p99", fsync())
                .put("ops", field(s -> ShortText.rate((Double) s.getOpsPerSecond())))
                .put("clock offset", offset == null ? null : offset + "ms")
                .put("up for", field(s -> Text.duration(s.getUptimeMs())))
                .put("version", field(Status::getVersion));
        if (status != null && status.hasFaults()) {
            all.put(
                    "faults",
                    status.getFaults().getLinksCount() + " links, forces "
                            + status.getFaults().getForceDelayMs() + "ms slower");
        }
    }
}
