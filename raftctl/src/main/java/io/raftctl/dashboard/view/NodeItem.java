package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.NodeActivity;
import io.raftctl.cluster.NodeFacts;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.diagnosis.Split;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node as the dashboard shows it. Most methods return the text of a table cell, which is
 * {@code -} if the value is unknown.
 */
public record NodeItem(NodeState nodeState, DashboardState dashboard)
        implements ViewItem, NodeFacts {

    static final List<Order<NodeItem>> ORDERS = List.of(
            new Order<>("name", Comparator.comparing(NodeItem::name)),
            Order.descending(
                    "lag", node -> Objects.requireNonNullElse(NodeStateText.lag(node.view()), 0L)),
            Order.descending(
                    "fsync",
                    node -> node.nodeState.status() == null
                            ? 0
                            : node.nodeState.status().getForceP99Us()));

    static List<NodeItem> all(DashboardState dashboard) {
        return dashboard.nodes().stream()
                .map(node -> new NodeItem(node, dashboard))
                .toList();
    }

    /** Returns the table column with each node's glyph and name. */
    static GridColumn<NodeItem> nameColumn(Canvas canvas) {
        return nameColumn(canvas, "NODE", canvas.columns(), false);
    }

    /** With {@code numbered}, each name follows the number that stands for it in a header. */
    static GridColumn<NodeItem> nameColumn(
            Canvas canvas, String header, int maxWidth, boolean numbered) {
        int width = Math.min(maxWidth, Grid.maxWidth(canvas));
        return new GridColumn<>("  " + header, GridColumn.Align.LEFT, 0, 0, (item, _) -> {
            Spans prefix = Spans.of(canvas.glyph(item.glyph()) + " ", item.style())
                    .add(numbered ? "#" + item.number() + " " : "", CellStyle.FAINT);
            return prefix.add(
                    canvas.fitName(item.name(), width - canvas.width(prefix)),
                    item.style() == CellStyle.GOOD ? CellStyle.PLAIN : item.style());
        });
    }

    /** Returns the node's position among all nodes, from 1. */
    int number() {
        return dashboard.nodes().stream().map(NodeState::key).toList().indexOf(key()) + 1;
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
        return String.join(
                " ", name(), view().address(), role(), state(), ShortText.orNone(view().error()));
    }

    @Override
    public Details details() {
        return NodeFacts.super.details();
    }

    @Override
    public NodeView view() {
        return nodeState.view();
    }

    @Override
    public ClusterView cluster() {
        return Objects.requireNonNull(dashboard.polled(), "a node is known only after a poll");
    }

    /** Returns the node's side in a split of the network, such as "A quorum". */
    String side() {
        Split split = Split.of(cluster());
        int side = split == null ? 0 : split.sideOf(view());
        if (split == null || side == split.sides().size()) {
            return "unknown";
        }
        return (char) ('A' + side)
                + (split.hasQuorum(split.sides().get(side)) ? " quorum" : " minority");
    }

    @Override
    public String state() {
        Long silentMs = dashboard.silentMs(nodeState);
        if (dashboard.isSilent()) {
            return silentMs == null ? "no answer" : "seen " + ShortText.age(silentMs) + " ago";
        }
        if (isLate()) {
            return "silent for "
                    + ShortText.age(Math.max(1000, Objects.requireNonNullElse(silentMs, 0L)));
        }
        return nodeState.isLive()
                        || JoinerView.inPlaceOf(view(), cluster()) != null
                        || view().witness() != null
                ? NodeStateText.of(cluster(), view())
                : NodeStateText.unreachable(silentMs);
    }

    @Override
    public long nowMs() {
        return dashboard.nowMs();
    }

    @Override
    public @Nullable Long ageMs() {
        return nodeState.ageMs(nowMs());
    }

    @Override
    public @Nullable Number requestsPerSecond() {
        return Series.requests(this).now(dashboard);
    }

    @Override
    public @Nullable NodeActivity activity() {
        return dashboard.activities().nodes().get(key());
    }

    String requests() {
        return Series.Unit.PER_SECOND.value(requestsPerSecond());
    }

    /** Returns the zone that the node last reported, or null. */
    @Nullable
    String zone() {
        return nodeState.zone();
    }

    private boolean isLate() {
        return dashboard.isLate(nodeState);
    }

    /** Returns true if the node answers but has a problem. */
    boolean hasWarning() {
        return stateStyle() == CellStyle.WARNING;
    }

    Glyph glyph() {
        if (!nodeState.isLive()) {
            return dashboard.isSilent() || view().witness() != null ? Glyph.UNKNOWN : Glyph.DOWN;
        }
        return isLate()
                ? Glyph.UNKNOWN
                : isLeader() ? Glyph.LEADER : hasWarning() ? Glyph.WARNING : Glyph.UP;
    }

    /** Returns the style for the node's name. */
    CellStyle style() {
        if (stateStyle() != CellStyle.PLAIN) {
            return stateStyle();
        }
        return isLeader() ? CellStyle.LEADER : CellStyle.GOOD;
    }

    boolean isCandidate() {
        return NodeRole.CANDIDATE.is(NodeStateText.role(cluster(), view()));
    }

    CellStyle roleStyle() {
        if (!nodeState.isLive() || isLate()) {
            return CellStyle.FAINT;
        }
        return isLeader() ? CellStyle.LEADER : isCandidate() ? CellStyle.WARNING : CellStyle.PLAIN;
    }

    CellStyle stateStyle() {
        return isLate() ? CellStyle.WARNING : CellStyle.of(NodeStateText.tone(cluster(), view()));
    }

    String lag() {
        Long lag = NodeStateText.lag(view());
        return lag == null ? "-" : ShortText.compact(lag);
    }

    String heard() {
        Long ms = heardAgoMs();
        return ms == null ? "-" : Text.duration(ms) + " ago";
    }

    /** Returns the round-trip time to a peer, or null if this node reports none. */
    @Nullable
    Long roundTripUs(String peer) {
        Status status = nodeState.status();
        return Stream.ofNullable(status)
                .flatMap(known -> known.getRoundTripsList().stream())
                .filter(trip -> trip.getNode().equals(peer))
                .map(Status.RoundTrip::getUs)
                .findFirst()
                .orElse(null);
    }

    /** Returns the round-trip time between this node and the leader. */
    String roundTrip() {
        String leader = cluster().leader();
        Long us = leader == null ? null : roundTripUs(leader);
        return ShortText.micros(us == null ? null : (Double) us.doubleValue());
    }
}
