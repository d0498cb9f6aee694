package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The dashboard's page with the details of one node. The operator opens the page by pressing Enter
 * on that node. If the window is too small, the page can be scrolled.
 */
public final class NodePage {
    private static final int NAME_WIDTH = 13;

    private NodeItem node;
    private int top;

    /** The largest scroll offset, as computed by the latest {@link #draw}. */
    private int maxTop = Integer.MAX_VALUE;

    public NodePage(NodeItem node) {
        this.node = node;
    }

    public NodeItem node() {
        return node;
    }

    /**
     * Refreshes the page with the node's data from a newer dashboard state. Returns false if the
     * node has left the cluster.
     */
    public boolean update(DashboardState state) {
        for (NodeItem item : NodeItem.all(state)) {
            if (item.key().equals(node.key())) {
                node = item;
                return true;
            }
        }
        return false;
    }

    /** Scrolls down, or up if {@code rows} is negative. */
    public void scroll(long rows) {
        top = (int) Math.max(0, Math.min(maxTop, top + rows));
    }

    public void draw(Canvas canvas, Zoom zoom, DashboardOptions options) {
        Layout layout = new Layout(canvas);
        Details details = node.details();
        TextBlock block = block(layout.inside(), details);
        Panel panel = Panel.of(details.title(), inside -> {
            maxTop = Math.max(0, block.rows() - Math.max(1, inside.rows()));
            top = Math.min(top, maxTop);
            block.drawFrom(inside, top);
        });
        layout.add(0, panel.noted(block.rows() + 2 > canvas.rows() ? "j k scroll" : ""))
                .rows(block.rows());
        new Charts(node.dashboard(), options.refreshMs(), zoom)
                .add(layout, 1, List.of(Series.fsyncs(node), Series.requests(node)));
        layout.draw();
    }

    private TextBlock block(Canvas canvas, Details details) {
        TextBlock block = new TextBlock();
        if (canvas.width(details.title()) > canvas.columns() / 2) {
            block.wrap(
                    canvas,
                    Spans.faint(TextBlock.pad(canvas, "Id", NAME_WIDTH)),
                    node.name(),
                    CellStyle.PLAIN);
        }
        String glyph = canvas.glyph(node.hasWarning() ? Glyph.WARNING : node.glyph());
        for (Details.Field field : details.fields()) {
            Spans name = Spans.faint(TextBlock.pad(canvas, field.name(), NAME_WIDTH));
            switch (field.name()) {
                case "" -> block.add(Spans.EMPTY);
                case "State" ->
                    block.wrap(
                            canvas,
                            name.add(glyph + " ", node.style()),
                            field.value(),
                            node.stateStyle());
                default -> block.wrap(canvas, name, field.value(), CellStyle.PLAIN);
            }
        }
        return block;
    }
}
