package io.raftctl.dashboard.view;

import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.canvas.TimeAxis;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Role;
import io.raftctl.dashboard.model.RoleHistory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The panel "Who led": a lane for each node that shows its role over time. */
final class Lanes {
    private static final List<Role> LEGEND =
            List.of(Role.LEADER, Role.FOLLOWER, Role.CANDIDATE, Role.DOWN);
    private static final int MIN_LANES = 3;
    private static final int MIN_HEIGHT_FOR_TERMS = 28;

    private final DashboardState state;
    private final Zoom zoom;

    private Lanes(DashboardState state, Zoom zoom) {
        this.state = state;
        this.zoom = zoom;
    }

    /** Adds the panel. Only as a band of rank 0 may it lose some of its lanes. */
    static void add(Layout layout, int rank, ViewInput<?> input) {
        Lanes lanes = new Lanes(input.state(), input.zoom());
        int nodes = input.state().nodes().size();
        int below = layout.rows() < MIN_HEIGHT_FOR_TERMS ? 1 : 2;
        layout.add(rank, Panel.of("Who led", lanes::draw).noted(lanes.legend(layout.inside())))
                .rows((rank == 0 ? MIN_LANES : nodes) + below, nodes + below);
    }

    /** Returns for each cell whether nothing could commit. */
    static boolean[] outageCells(DashboardState state, TimeAxis axis) {
        boolean[] cells = new boolean[axis.cells()];
        for (Outage outage : state.downtimes()) {
            for (int i = Math.max(0, axis.cell(outage.timeMs()));
                    i <= axis.cell(state.endOf(outage)) && i < cells.length;
                    i++) {
                cells[i] = true;
            }
        }
        return cells;
    }

    private Spans legend(Canvas canvas) {
        Spans legend = Spans.EMPTY;
        for (Role role : LEGEND) {
            legend = legend.add(role == LEGEND.getFirst() ? "" : "  ", CellStyle.PLAIN)
                    .add(canvas.glyph(glyph(role)), style(role))
                    .add(" " + role.name().toLowerCase(Locale.ROOT), CellStyle.FAINT);
        }
        boolean hasOutage = state.downtimes().stream()
                .anyMatch(outage -> state.nowMs() - state.endOf(outage) < zoom.spanMs);
        return hasOutage && canvas.columns() > Canvas.NARROW
                ? legend.add("  " + canvas.glyph(Glyph.OUTAGE), CellStyle.BAD)
                        .add(" outage", CellStyle.FAINT)
                : legend;
    }

    private void draw(Canvas canvas) {
        List<NodeState> nodes = state.nodes();
        int longest =
                nodes.stream().mapToInt(node -> canvas.width(node.name())).max().orElse(0);
        int names = Math.min(longest, canvas.columns() / 4);
        Canvas plot = canvas.part(names + 2, 0, canvas.columns(), canvas.rows());
        TimeAxis axis = new TimeAxis(
                Objects.requireNonNullElse(state.polledMs(), 0L), zoom.spanMs, plot.columns());
        for (int row = 0; row < Math.min(nodes.size(), canvas.rows() - 1); row++) {
            canvas.put(0, row, canvas.fitName(nodes.get(row).name(), names), CellStyle.PLAIN);
            Role[] cells = cells(RoleHistory.of(state, nodes.get(row)), axis);
            for (int i = 0; i < cells.length; i++) {
                boolean falls = cells[i] == Role.DOWN && i > 0 && cells[i - 1] != Role.DOWN;
                if (cells[i] != Role.UNKNOWN) {
                    plot.put(
                            i,
                            row,
                            plot.glyph(falls ? Glyph.DOWN : glyph(cells[i])),
                            style(cells[i]));
                }
            }
        }
        if (canvas.rows() > nodes.size() + 1) {
            drawTerms(plot.below(nodes.size()), axis);
        }
        Canvas labels = plot.below(Math.min(nodes.size() + 1, canvas.rows() - 1));
        boolean[] outage = outageCells(state, axis);
        for (int i = 0; i < outage.length; i++) {
            if (outage[i]) {
                labels.put(i, 0, labels.glyph(Glyph.OUTAGE), CellStyle.BAD);
            }
        }
        axis.drawLabels(labels);
    }

    /** Names each term where it begins, if there is space before the next one. */
    private void drawTerms(Canvas line, TimeAxis axis) {
        int end = axis.cells() + 1;
        for (int i = state.changes().size() - 1; i >= 0 && end > 0; i--) {
            LeaderChange change = state.changes().get(i);
            if (change.hasLeader()) {
                String number = String.valueOf(change.term());
                int start = Math.max(
                        0,
                        Math.min(axis.cell(change.timeMs()), axis.cells() - number.length() - 1));
                String label = start + "term ".length() + number.length() < end
                        ? "term " + number
                        : "t" + number;
                if (start + label.length() < end) {
                    line.put(start, 0, label, CellStyle.FAINT);
                }
                end = start;
            }
        }
    }

    /**
     * Returns the role to show in each cell, which is the role at the cell's end. A role that came
     * and went within one cell takes a cell on the left, from a role that has cells to spare.
     */
    static Role[] cells(List<Role.Change> changes, TimeAxis axis) {
        Role[] cells = new Role[axis.cells()];
        Arrays.fill(cells, Role.UNKNOWN);
        Map<Integer, List<Role>> begun = new TreeMap<>();
        for (Role.Change change : changes) {
            begun.computeIfAbsent(axis.cell(change.timeMs()), cell -> new ArrayList<>())
                    .add(change.role());
        }
        begun.forEach((cell, roles) ->
                Arrays.fill(cells, Math.max(0, cell), cells.length, roles.getLast()));
        begun.forEach((cell, roles) -> {
            if (cell >= 0) {
                squeezeIn(cells, cell, roles);
            }
        });
        return cells;
    }

    private static void squeezeIn(Role[] cells, int cell, List<Role> begun) {
        int space = 0;
        while (cell - space > 1 && cells[cell - space - 2] == cells[cell - 1]) {
            space++;
        }
        List<Role> brief = new ArrayList<>(begun.stream()
                .filter(role -> role != cells[cell] && role.compareTo(Role.FOLLOWER) > 0)
                .distinct()
                .toList());
        while (brief.size() > space) {
            brief.remove(Collections.min(brief));
        }
        for (int i = 0; i < brief.size(); i++) {
            cells[cell - brief.size() + i] = brief.get(i);
        }
    }

    private static Glyph glyph(Role role) {
        return switch (role) {
            case LEADER -> Glyph.LEADING;
            case CANDIDATE -> Glyph.CAMPAIGNING;
            case DOWN -> Glyph.ABSENT;
            case FOLLOWER, UNKNOWN -> Glyph.HORIZONTAL;
        };
    }

    private static CellStyle style(Role role) {
        return switch (role) {
            case LEADER -> CellStyle.LEADER;
            case CANDIDATE -> CellStyle.WARNING;
            case DOWN -> CellStyle.BAD;
            case FOLLOWER, UNKNOWN -> CellStyle.GOOD;
        };
    }
}
