package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.text.Phrases;

import java.util.List;

/**
 * The dashboard's Elections view: who led when, the election in progress, the earlier changes of
 * leader, and the steps of the selected one.
 */
final class ElectionsView implements View<ElectionRow> {
    private static final int TALL = 30;
    private static final int MIN_ROWS = 4;

    @Override
    public List<ElectionRow> items(DashboardState state) {
        return state.changes().stream()
                .map(change -> new ElectionRow(change, state))
                .toList();
    }

    @Override
    public void arrange(Layout layout, ViewInput<ElectionRow> input) {
        Lanes.add(layout, 0, input);
        boolean electing = ElectionPanel.add(layout, input.state());
        boolean tall = layout.rows() >= TALL;
        Panel list = input.table(
                electing ? "Earlier elections" : "Elections",
                columns(layout.inside(), input.state().nowMs()));
        layout.add(
                        1,
                        list.noted(input.note(
                                Phrases.count(input.items().size(), "change") + " of leader")))
                .rows(
                        electing || input.state().nodes().size() > MIN_ROWS ? 2 : MIN_ROWS,
                        tall ? 7 : MIN_ROWS);
        ElectionRow row = input.selection();
        if (row != null) {
            layout.add(
                            2,
                            Panel.of(
                                    "Term " + row.change().term() + ", step by step",
                                    canvas -> drawSteps(canvas, row)))
                    .rows(tall ? 6 : MIN_ROWS, 7);
        }
        input.charts().add(layout, 3, List.of(Series.WRITES, Series.WRITE_LATENCY));
    }

    private static List<GridColumn<ElectionRow>> columns(Canvas canvas, long nowMs) {
        return List.of(
                GridColumn.<ElectionRow>left(
                                "TIME", 0, row -> ShortText.utc(row.change().timeMs(), nowMs))
                        .faint(),
                GridColumn.right("TERM", 0, row -> String.valueOf(row.change().term())),
                GridColumn.<ElectionRow>left(
                                "LEADER",
                                0,
                                row -> canvas.fitName(
                                        row.change().leaderText(), canvas.columns() / 4))
                        .styled(row -> row.change().hasLeader() ? CellStyle.LEADER : CellStyle.BAD),
                GridColumn.<ElectionRow>rest("WHY", row -> row.change().why()).atLeast(20),
                GridColumn.<ElectionRow>left(
                                "VOTES",
                                2,
                                row -> ShortText.orNone(
                                        String.join(" ", row.change().votes())))
                        .atLeast(20),
                GridColumn.<ElectionRow>right(
                                "NO LEADER FOR", 1, row -> row.change().leaderlessText())
                        .styled(row -> row.endsAnOutage() ? CellStyle.BAD : CellStyle.PLAIN));
    }

    private static void drawSteps(Canvas canvas, ElectionRow row) {
        List<Spans> steps = row.steps();
        int shown = steps.size() <= canvas.rows() ? steps.size() : canvas.rows() - 1;
        for (int i = 0; i < shown; i++) {
            canvas.put(0, i, steps.get(i));
        }
        if (shown < steps.size()) {
            canvas.put(
                    0,
                    shown,
                    Spans.faint("and " + (steps.size() - shown) + " more; Enter shows all"));
        }
    }
}
