package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.events.timeline.LeaderChangeText;

import java.util.ArrayList;
import java.util.List;

/**
 * The dashboard's Elections view. It lists the changes of leader. Below that list, it shows the
 * selected election step by step.
 */
final class ElectionsView implements View<ElectionRow> {

    private static final int MIN_TABLE_ROWS = 4;

    /**
     * The number of screen rows reserved for the steps of the selected election. Two more rows are
     * reserved for each node.
     */
    private static final int STEP_ROWS = 7;

    @Override
    public List<ElectionRow> items(DashboardState state) {
        return state.changes().stream()
                .map(change -> new ElectionRow(change, state))
                .toList();
    }

    @Override
    public boolean saysFollowing() {
        return false;
    }

    @Override
    public void draw(Canvas canvas, ViewInput<ElectionRow> input) {
        int rows = Math.max(
                MIN_TABLE_ROWS,
                canvas.rows() - STEP_ROWS - 2 * input.state().nodes().size());
        int used =
                drawTable(canvas.part(0, 0, Math.min(Canvas.WIDE, canvas.columns()), rows), input);
        if (input.selected() >= 0) {
            drawSteps(canvas.below(used + 1), input.items().get(input.selected()));
        }
    }

    private static int drawTable(Canvas canvas, ViewInput<ElectionRow> input) {
        long now = input.state().nowMs();
        List<GridColumn<ElectionRow>> columns = new ArrayList<>(List.of(
                GridColumn.left(
                        EventsView.timeHeader(canvas),
                        0,
                        row -> ShortText.utc(row.change().timeMs(), now)),
                GridColumn.right("TERM", 0, row -> String.valueOf(row.change().term())),
                GridColumn.left("LEADER", 0, row -> LeaderChangeText.leader(row.change())),
                GridColumn.rest("WHY", row -> row.change().why())));
        if (canvas.columns() >= Canvas.NORMAL) {
            columns.add(GridColumn.right(
                    "NO LEADER FOR", 0, row -> LeaderChangeText.leaderless(row.change())));
        }
        return new Grid<>(columns).draw(canvas, input.items(), input.selected());
    }

    private static void drawSteps(Canvas canvas, ElectionRow row) {
        List<String> steps = row.steps();
        List<String> refusals = row.refusals().isEmpty() ? List.of("None") : row.refusals();
        drawBlock(canvas, "Term " + row.change().term() + ", step by step", steps);
        if (row.change().hasLeader()) {
            drawBlock(canvas.below(steps.size() + 2), "Refused votes", refusals);
        }
    }

    private static void drawBlock(Canvas canvas, String title, List<String> lines) {
        if (canvas.rows() < 2) {
            return;
        }
        canvas.put(0, 0, title, CellStyle.STRONG);
        int shown = lines.size() < canvas.rows() ? lines.size() : canvas.rows() - 2;
        for (int i = 0; i < shown; i++) {
            canvas.put(2, i + 1, lines.get(i), CellStyle.PLAIN);
        }
        if (shown < lines.size()) {
            canvas.put(
                    2,
                    shown + 1,
                    "and " + (lines.size() - shown) + " more; Enter shows all",
                    CellStyle.FAINT);
        }
    }
}
