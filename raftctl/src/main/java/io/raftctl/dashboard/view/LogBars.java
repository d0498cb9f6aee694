package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Draws each node's log as a bar along the indexes, coloured and labelled by term. */
final class LogBars {
    private final List<LogOutline> logs;
    private final List<LogFork> forks;

    /** One column of a bar. The label is empty for compacted entries and for term 0. */
    private record Cell(Glyph glyph, CellStyle style, String label) {}

    LogBars(DashboardState state) {
        logs = LogOutline.all(state);
        forks = LogFork.all(logs);
    }

    Spans title() {
        if (forks.isEmpty()) {
            return Spans.of("Logs", CellStyle.STRONG);
        }
        LogFork fork = forks.getFirst();
        return Spans.of(
                "Logs fork at " + (fork.exact() ? "" : "or before ") + "index " + fork.index(),
                fork.style());
    }

    Spans note() {
        return forks.isEmpty()
                ? Spans.faint("not to scale")
                : Spans.of("f", CellStyle.STRONG).add(" goes there", CellStyle.FAINT);
    }

    static Spans legend(Canvas canvas) {
        return Spans.faint(String.join(
                "  ",
                "t2 term",
                canvas.glyph(Glyph.BAR_COMMITTED) + " committed",
                canvas.glyph(Glyph.BAR_HELD) + " stored",
                canvas.glyph(Glyph.SNAPSHOT) + " snapshot",
                canvas.glyph(Glyph.BAR_COMPACTED) + " compacted"));
    }

    Optional<LogOutline> of(NodeItem node) {
        return logs.stream().filter(log -> log.node().key().equals(node.key())).findFirst();
    }

    /** Draws the axis, and below it a row for each node. */
    void draw(Canvas canvas, List<NodeItem> nodes) {
        LogScale scale = new LogScale(logs, forks, canvas.columns());
        if (!logs.isEmpty()) {
            drawAxis(canvas, scale);
        }
        for (int i = 0; i < nodes.size(); i++) {
            NodeItem node = nodes.get(i);
            Canvas row = canvas.part(0, 1 + i, canvas.columns(), 1);
            of(node).filter(log -> log.last() > 0)
                    .ifPresentOrElse(
                            log -> drawBar(row, scale, log),
                            () -> row.put(0, 0, node.state(), node.stateStyle()));
        }
    }

    /** Labels the forks, and then as many other cuts as fit. */
    private void drawAxis(Canvas canvas, LogScale scale) {
        Map<Long, Spans> labels = new LinkedHashMap<>();
        forks.forEach(fork -> labels.put(
                fork.index(), Spans.of(canvas.glyph(Glyph.FORK) + fork.index(), fork.style())));
        scale.cutColumns()
                .descendingKeySet()
                .forEach(index -> labels.putIfAbsent(index, Spans.faint(index.toString())));
        BitSet taken = new BitSet();
        labels.forEach((index, label) -> {
            int left = scale.cutColumns().getOrDefault(index, canvas.columns());
            int right = left + canvas.width(label);
            if (right <= canvas.columns() && taken.get(left, right + 1).isEmpty()) {
                taken.set(left, right + 1);
                canvas.put(left, 0, label);
            }
        });
    }

    private void drawBar(Canvas row, LogScale scale, LogOutline log) {
        List<Cell> cells = new ArrayList<>();
        int snapshot = -1;
        for (int column = 0;
                column < row.columns() && scale.first(column) <= log.last();
                column++) {
            Cell cell = cell(log, Math.min(log.last(), scale.last(column)));
            cells.add(cell);
            row.put(column, 0, row.glyph(cell.glyph), cell.style);
            snapshot = scale.first(column) <= log.snapshot() ? column : snapshot;
        }
        int left = 0;
        for (int right = 1; right <= cells.size(); right++) {
            Cell first = cells.get(left);
            if (right == cells.size()
                    || !cells.get(right).label.equals(first.label)
                    || cells.get(right).style != first.style) {
                int at = snapshot >= left && snapshot < left + first.label.length()
                        ? snapshot + 1
                        : left;
                if (at + first.label.length() < right) {
                    row.bold().put(at, 0, first.label, first.style);
                }
                left = right;
            }
        }
        row.put(snapshot, 0, row.glyph(Glyph.SNAPSHOT), CellStyle.PLAIN);
    }

    private Cell cell(LogOutline log, long index) {
        if (index < log.first()) {
            return new Cell(Glyph.BAR_COMPACTED, CellStyle.FAINT, "");
        }
        long term = log.term(index);
        String label = term == LogOutline.UNKNOWN ? "t?" : term == 0 ? "" : "t" + term;
        for (LogFork fork : forks) {
            if (fork.covers(log.node().name(), index)) {
                return new Cell(Glyph.DIFFERS, fork.style(), label);
            }
        }
        return new Cell(
                index <= log.commit() ? Glyph.BAR_COMMITTED : Glyph.BAR_HELD,
                term < 1
                        ? CellStyle.FAINT
                        : term % 2 == 0 ? CellStyle.EVEN_TERM : CellStyle.ODD_TERM,
                label);
    }
}
