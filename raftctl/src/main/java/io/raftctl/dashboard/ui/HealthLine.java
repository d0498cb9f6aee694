package io.raftctl.dashboard.ui;

import io.raftctl.cluster.ClusterSummary;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.view.ShortText;
import io.raftctl.output.Text;
import io.raftd.client.view.ClusterView;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Draws the first line of the dashboard: whether the cluster is healthy, which node is the leader,
 * and how many more voters can fail. In a narrow window, the wording is shorter. In a very narrow
 * window, the clock and the leader are left out.
 */
final class HealthLine {
    private static final int LEADER_COLUMN = 15;
    private static final int VOTERS_COLUMN = 37;
    private static final int GAP = 2;
    private static final int MIN_LEADER_WIDTH = "no leader".length();

    private final Canvas canvas;
    private final DashboardState state;
    private final boolean narrow;

    HealthLine(Canvas canvas, DashboardState state) {
        this.canvas = canvas;
        this.state = state;
        narrow = canvas.columns() < Canvas.NORMAL;
    }

    /**
     * Draws the line. If the operator has paused the screen, {@code pausedMs} is the age of the
     * data on the screen. Otherwise it is null.
     */
    void draw(@Nullable Long pausedMs) {
        ClusterView view = state.polled();
        Long polledMs = state.polledMs();
        if (view == null || polledMs == null) {
            canvas.put(
                    0,
                    0,
                    pausedMs == null ? "Waiting for the nodes to answer" : "PAUSED",
                    CellStyle.STRONG);
            return;
        }
        String right = canvas.columns() < Canvas.NARROW ? "" : Text.clock(polledMs, polledMs);
        if (pausedMs != null) {
            right = "PAUSED " + ShortText.age(pausedMs);
        }
        canvas.putRight(0, 0, right, pausedMs == null ? CellStyle.PLAIN : CellStyle.WARNING);
        drawSummary(canvas.part(0, 0, canvas.columns() - right.length() - 1, 1), view);
    }

    private void drawSummary(Canvas line, ClusterView view) {
        ClusterSummary summary = ClusterSummary.of(view);
        Glyph glyph = switch (summary.tone()) {
            case GOOD -> Glyph.UP;
            case WARNING -> Glyph.WARNING;
            default -> state.isSilent() ? Glyph.UNKNOWN : Glyph.DOWN;
        };
        String word = line.glyph(glyph) + " " + summary.word().toUpperCase(Locale.ROOT);
        line.put(0, 0, word, CellStyle.of(summary.tone()));

        String voters = state.isSilent()
                ? lastKnown()
                : narrow ? summary.voters().replaceFirst(" voters?", "") : summary.voters();
        if (canvas.columns() >= Canvas.WIDE && view.leader() != null) {
            voters += "   commit index " + view.commitIndex();
        }
        int column = narrow ? word.length() + GAP : LEADER_COLUMN;
        int space = line.columns() - column - GAP - voters.length();
        if (space >= MIN_LEADER_WIDTH) {
            String leader = line.fit(leader(view, summary), space);
            line.put(column, 0, leader, CellStyle.PLAIN);
            column = Math.max(narrow ? 0 : VOTERS_COLUMN, column + line.width(leader) + GAP);
        }
        line.put(column, 0, voters, CellStyle.PLAIN);
    }

    private String leader(ClusterView view, ClusterSummary summary) {
        if (state.isSilent()) {
            return "for " + ShortText.age(state.silentMs());
        }
        if (view.leader() != null) {
            return narrow ? "leader " + view.leader() : summary.leader();
        }
        Long ms = state.leaderlessMs();
        return summary.leader() + (narrow || ms == null ? "" : " for " + ShortText.age(ms));
    }

    private String lastKnown() {
        ClusterView known = state.answered();
        if (known == null) {
            return "";
        }
        boolean noQuorum = known.quorum() != null && !known.quorum().isThere();
        return "last known: "
                + (noQuorum ? "no quorum" : ClusterSummary.of(known).word());
    }
}
