package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;

import java.util.List;

/**
 * The Overview, which is the dashboard's first tab. Its sections show the nodes, the problems, the
 * work in progress, the last change of leader and the recent events. If the window has too few
 * rows, sections are left out, starting with the bottom section.
 */
final class Overview implements View<NodeItem> {
    private static final int MIN_NODES = 3;

    /** The rows reserved for the header of the node table, a blank line and the worst problem. */
    private static final int RESERVED_ROWS = 7;

    @Override
    public List<NodeItem> items(DashboardState state) {
        return NodeItem.all(state);
    }

    @Override
    public void draw(Canvas canvas, ViewInput<NodeItem> input) {
        DashboardState state = input.state();
        ProblemList problems = new ProblemList(state, input.options().mayChange());
        int reserved = Math.min(RESERVED_ROWS, problems.block(canvas).rows() + 2);
        int minNodes = Math.max(1, Math.min(MIN_NODES, canvas.rows() - 1));
        Canvas rest =
                new NodeTable(canvas, input).draw(Math.max(minNodes, canvas.rows() - reserved));
        if (rest.rows() < 2) {
            return;
        }
        rest = problems.block(rest).draw(rest);
        if (!state.isSilent()) {
            rest = inProgress(rest, state).drawIfFits(rest);
            rest = RecentHistory.leaderChanges(rest, state).drawIfFits(rest);
            if (canvas.columns() >= Canvas.WIDE) {
                rest = SpeedSeries.block(
                                rest,
                                "Speed, last minute",
                                SpeedSeries.latencies(state, input.items()))
                        .drawIfFits(rest);
            }
        }
        RecentHistory.events(rest, state).drawIfFits(rest);
    }

    private static TextBlock inProgress(Canvas canvas, DashboardState state) {
        TextBlock block = new TextBlock("In progress");
        for (NodeItem node : NodeItem.all(state)) {
            if (node.transfer() != null) {
                String vote = node.view().isVoter() ? "" : ". It has no vote yet.";
                block.wrap(
                        canvas,
                        "",
                        node.name() + " receives a snapshot: " + node.transfer() + vote,
                        CellStyle.PLAIN);
            }
        }
        if (state.polled() != null && state.polled().joint()) {
            block.wrap(
                    canvas,
                    "",
                    "Voters are changing: writes need a quorum of both the old and the new voters",
                    CellStyle.PLAIN);
        }
        return block;
    }
}
