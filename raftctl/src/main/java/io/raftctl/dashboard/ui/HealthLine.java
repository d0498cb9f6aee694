package io.raftctl.dashboard.ui;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.text.Phrases;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Draws the first line of the dashboard: whether the cluster is healthy, which node is the leader,
 * how many more voters can fail, and how many warnings there are. In a narrow window, the wording
 * is shorter. In a very narrow window, the clock and the leader are left out.
 */
final class HealthLine {
    private static final int MAX_CONTEXT_WIDTH = 24;
    private static final int MIN_LEADER_WIDTH = "no leader".length();

    private final Canvas canvas;
    private final DashboardState state;
    private final boolean narrow;
    private final Spans context;

    /** Such as "2 warnings", or empty. During an outage, they would only distract. */
    private final String warnings;

    /** Returns the name of the context, which stands out if the context is production. */
    static Spans context(Canvas canvas, DashboardOptions.@Nullable Context context) {
        if (context == null) {
            return Spans.EMPTY;
        }
        String name = canvas.fit(context.name(), MAX_CONTEXT_WIDTH);
        return context.production()
                ? Spans.of(" " + name + " ", CellStyle.ALERT)
                : Spans.of(name, CellStyle.STRONG);
    }

    HealthLine(Canvas canvas, DashboardState state, Spans context) {
        this.context = context;
        this.canvas = canvas;
        this.state = state;
        ClusterView view = state.polled();
        int count = view == null || ClusterSummary.of(view).tone() == Tone.BAD
                ? 0
                : Assessment.of(view).warnings().size();
        warnings = count == 0
                ? ""
                : canvas.glyph(Glyph.WARNING) + " " + Phrases.count(count, "warning");
        narrow = canvas.columns()
                < Canvas.NORMAL + Math.max(0, canvas.width(context) + warnings.length() - 6);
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
        Spans end = context.add(context.parts().isEmpty() ? "" : " ", CellStyle.PLAIN)
                .add(right, pausedMs == null ? CellStyle.FAINT : CellStyle.WARNING);
        int column = canvas.columns() - canvas.width(end);
        canvas.put(column, 0, end);
        drawSummary(canvas.part(0, 0, column - 1, 1), view);
    }

    private void drawSummary(Canvas line, ClusterView view) {
        ClusterSummary summary = ClusterSummary.of(view);
        Glyph glyph = switch (summary.tone()) {
            case GOOD -> Glyph.UP;
            case WARNING -> Glyph.WARNING;
            default -> state.isSilent() ? Glyph.UNKNOWN : Glyph.DOWN;
        };
        String word = line.glyph(glyph) + " " + summary.word().toUpperCase(Locale.ROOT);
        line.bold().put(0, 0, word, CellStyle.of(summary.tone()));

        String voters = state.isSilent()
                ? lastKnown()
                : narrow ? ClusterSummary.briefVoters(view) : summary.voters();
        int gap = narrow ? 2 : 3;
        int column = word.length() + gap;
        if (!warnings.isEmpty()) {
            line.bold().put(column, 0, warnings, CellStyle.WARNING);
            column += warnings.length() + gap;
        }
        int space = line.columns() - column - gap - voters.length();
        if (space >= MIN_LEADER_WIDTH) {
            String leader = line.fit(leader(view, summary, space), space);
            line.put(column, 0, leader, view.leader() == null ? CellStyle.PLAIN : CellStyle.LEADER);
            column += line.width(leader) + gap;
        }
        line.put(column, 0, voters, CellStyle.PLAIN);
    }

    private String leader(ClusterView view, ClusterSummary summary, int space) {
        if (state.isSilent()) {
            return "for " + ShortText.age(state.silentMs());
        }
        if (view.leader() != null) {
            return narrow || canvas.width(summary.leader()) > space
                    ? "leader " + canvas.fitName(view.leader(), space - "leader ".length())
                    : summary.leader();
        }
        Long ms = state.leaderlessMs();
        return summary.leader() + (narrow || ms == null ? "" : " for " + ShortText.age(ms));
    }

    private String lastKnown() {
        ClusterView known = state.answered();
        if (known == null) {
            return "";
        }
        boolean noQuorum = known.availability() == Availability.NO_QUORUM;
        return "last known: "
                + (noQuorum ? "no quorum" : ClusterSummary.of(known).word());
    }
}
