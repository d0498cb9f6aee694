package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.DashboardState;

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

    public void draw(Canvas canvas) {
        Details details = node.details();
        TextBlock block = new TextBlock(details.title());
        if (canvas.width(details.title()) > canvas.columns()) {
            block.wrap(
                    canvas, TextBlock.pad(canvas, "Id", NAME_WIDTH), node.name(), CellStyle.PLAIN);
        }
        String glyph = canvas.glyph(node.hasWarning() ? Glyph.WARNING : node.glyph());
        for (Details.Field field : details.fields()) {
            String name = TextBlock.pad(canvas, field.name(), NAME_WIDTH);
            switch (field.name()) {
                case "" -> block.add("", CellStyle.PLAIN);
                case "State" ->
                    block.wrap(canvas, name + glyph + " ", field.value(), node.stateStyle());
                default -> block.wrap(canvas, name, field.value(), CellStyle.PLAIN);
            }
        }
        maxTop = Math.max(0, block.rows() - Math.max(1, canvas.rows()));
        top = Math.min(top, maxTop);
        block.skip(top);
        block.draw(canvas);
        if (maxTop > 0) {
            canvas.putRight(canvas.width(details.title()) + 2, 0, "j k scroll", CellStyle.FAINT);
        }
    }
}
