package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftd.protocol.wire.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The table of nodes in the dashboard's Overview. The column widths depend on the window's width
 * and on the length of the node ids. They do not depend on the state of the nodes, so the columns
 * do not move when a node fails.
 */
final class NodeTable {
    private static final int CURSOR_WIDTH = 2;
    private static final int MIN_ADDRESS_WIDTH = 15;

    /** A column, with a width that includes the gap next to it. */
    private record Slot(int width, GridColumn<NodeItem> column) {}

    private final Canvas canvas;
    private final ViewInput<NodeItem> input;
    private final List<Slot> slots = new ArrayList<>();

    NodeTable(Canvas canvas, ViewInput<NodeItem> input) {
        this.canvas = canvas;
        this.input = input;
        boolean normal = canvas.columns() >= Canvas.NORMAL;
        slots.add(new Slot(normal ? 11 : 10, GridColumn.left("ROLE", 0, NodeItem::role)));
        slots.add(new Slot(
                normal ? 20 : 18,
                GridColumn.left("STATE", 0, this::state).styled(NodeItem::stateStyle)));
        if (canvas.columns() >= Canvas.NARROW) {
            addNumber("LAG", normal ? 8 : 7, NodeItem::lag);
            if (normal) {
                addNumber("FSYNC P99", 11, NodeItem::fsync);
            }
            addNumber("DISK FREE", 11, NodeItem::disk);
        }
        if (canvas.columns() >= Canvas.WIDE) {
            addNumber("HEARD", 8, NodeItem::heard);
            addNumber("OPS/S", 8, NodeItem::ops);
            addNumber("COMMIT", 10, node -> node.field(Status::getCommitIndex));
            slots.add(new Slot(
                    2 + MIN_ADDRESS_WIDTH,
                    GridColumn.rest("  ADDRESS", node -> "  " + node.view().address())));
        }
        addNames(normal ? 13 : 11);
    }

    private String state(NodeItem node) {
        return (node.hasWarning() ? canvas.glyph(Glyph.WARNING) + " " : "") + node.state();
    }

    /** Adds a column of numbers. The column is widened if a number would not fit. */
    private void addNumber(String header, int width, Function<NodeItem, String> text) {
        slots.add(new Slot(
                Math.max(width, widest(text) + 1),
                GridColumn.right(header, 0, text).styled(NodeItem::valueStyle)));
    }

    /**
     * Adds the first column, which shows the node ids. If an id is long, the column grows into the
     * space that the other columns leave free.
     */
    private void addNames(int minWidth) {
        int free = canvas.columns()
                - CURSOR_WIDTH
                - slots.stream().mapToInt(Slot::width).sum();
        int width = Math.max(minWidth, Math.min(free, widest(node -> node.label(canvas)) + 2));
        slots.add(
                0,
                new Slot(
                        width,
                        GridColumn.<NodeItem>left(
                                        "  NODE",
                                        0,
                                        node -> canvas.fit(node.label(canvas), width - 1))
                                .styled(NodeItem::style)));
    }

    private int widest(Function<NodeItem, String> text) {
        return input.items().stream().map(text).mapToInt(canvas::width).max().orElse(0);
    }

    /**
     * Draws the table and returns the area below it. The table scrolls if it has more than
     * {@code maxNodes} nodes.
     */
    Canvas draw(int maxNodes) {
        List<NodeItem> nodes = input.items();
        // If only one node would be hidden, show that node in place of the line "and 1 more".
        int count = nodes.size() <= Math.min(maxNodes + 1, canvas.rows() - 1)
                ? nodes.size()
                : Math.min(nodes.size(), maxNodes);
        int first = Grid.first(nodes.size(), input.selected(), count);
        drawRow(0, GridColumn::header, column -> CellStyle.FAINT);
        for (int i = 0; i < count; i++) {
            NodeItem node = nodes.get(first + i);
            boolean selected = first + i == input.selected();
            if (selected) {
                canvas.blank(1 + i, CellStyle.SELECTED);
                canvas.put(0, 1 + i, canvas.glyph(Glyph.SELECTED), CellStyle.SELECTED);
            }
            drawRow(
                    1 + i,
                    column -> column.text().apply(node),
                    column -> selected ? CellStyle.SELECTED : column.style().apply(node));
        }
        if (count < nodes.size()) {
            canvas.put(4, 1 + count, "and " + (nodes.size() - count) + " more", CellStyle.FAINT);
        }
        return canvas.below(Math.min(count, maxNodes) + 2);
    }

    private void drawRow(
            int row,
            Function<GridColumn<NodeItem>, String> text,
            Function<GridColumn<NodeItem>, CellStyle> style) {
        int left = CURSOR_WIDTH;
        for (Slot slot : slots) {
            GridColumn.Align align = slot.column.align();
            Canvas cell = canvas.part(
                    left, row, align == GridColumn.Align.REST ? canvas.columns() : slot.width, 1);
            if (align == GridColumn.Align.RIGHT) {
                cell.putRight(1, 0, text.apply(slot.column), style.apply(slot.column));
            } else {
                cell.put(0, 0, text.apply(slot.column), style.apply(slot.column));
            }
            left += slot.width;
        }
    }
}
