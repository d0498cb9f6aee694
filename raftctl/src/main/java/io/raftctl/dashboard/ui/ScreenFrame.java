package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.view.Pane;
import io.raftctl.output.Text;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Health;
import io.raftd.client.view.Quorum;

import java.util.List;
import java.util.Locale;

/**
 * Draws the parts of the dashboard that surround every view: the cluster summary, the tabs, the
 * heading and the key hints.
 */
final class ScreenFrame {
    static final int COLUMNS = 60;
    static final int ROWS = 15;

    /** Below this width, the first two lines are abbreviated. */
    private static final int NORMAL_WIDTH = 80;

    /** At this width or more, the first line shows extra details. */
    private static final int WIDE = 110;

    private static final int SHORT_ID_LENGTH = 8;
    private static final int TOP = 3;

    private final Canvas canvas;
    private final DashboardState state;

    /** A styled part of a line. */
    private record Piece(String text, CellStyle style) {}

    ScreenFrame(Canvas canvas, DashboardState state) {
        this.canvas = canvas;
        this.state = state;
    }

    /** Draws a notice that gives the minimum screen size. */
    static void drawTooSmall(Canvas canvas) {
        String need = "needs " + COLUMNS + "x" + ROWS;
        String have = "this is " + canvas.columns() + "x" + canvas.rows();
        int row = Math.max(0, canvas.rows() / 2 - 1);
        int column = Math.max(0, (canvas.columns() - need.length()) / 2);
        canvas.put(column, row, need, CellStyle.STRONG);
        canvas.put(column, row + 1, have, CellStyle.PLAIN);
    }

    /** Draws the first line: the cluster summary, with the time of the latest poll on the right. */
    void drawCluster() {
        Long polledMs = state.polledMs();
        String clock = polledMs == null ? "" : clock(polledMs);
        Canvas left = canvas.part(0, 0, canvas.columns() - clock.length() - 1, 1);
        int column = 0;
        for (Piece piece : cluster()) {
            left.put(column, 0, piece.text, piece.style);
            column += canvas.width(piece.text) + 2;
        }
        canvas.putRight(0, 0, clock, CellStyle.PLAIN);
    }

    private static String clock(long epochMs) {
        String time = Text.time(epochMs);
        return time.substring(time.indexOf('T') + 1, time.indexOf('.')) + "Z";
    }

    private List<Piece> cluster() {
        ClusterView polled = state.polled();
        if (polled == null) {
            return List.of(new Piece("raftctl dashboard", CellStyle.STRONG));
        }
        ClusterView answered = state.answered();
        ClusterView known = answered == null ? polled : answered;
        String id = known.clusterId() == null
                ? "not formed"
                : known.clusterId().toString().substring(0, SHORT_ID_LENGTH);
        if (state.isSilent()) {
            return List.of(
                    new Piece(id, CellStyle.STRONG),
                    new Piece(canvas.glyph(Glyph.DOWN) + " unreachable", CellStyle.BAD),
                    new Piece(
                            known.leader() == null
                                    ? ""
                                    : "led by " + known.leader() + " when seen last",
                            CellStyle.FAINT));
        }
        String name = polled.leader() == null ? "no leader" : "leader " + polled.leader();
        Piece leader = new Piece(name, polled.leader() == null ? CellStyle.BAD : CellStyle.PLAIN);
        if (isNarrow()) {
            return List.of(health(polled.health()), leader, quorum(polled));
        }
        String term = polled.term() == null ? "" : "term " + polled.term();
        return List.of(
                new Piece(id, CellStyle.STRONG),
                health(polled.health()),
                leader,
                new Piece(term, CellStyle.PLAIN),
                quorum(polled),
                new Piece(canvas.columns() < WIDE ? "" : more(polled), CellStyle.PLAIN));
    }

    private Piece health(Health health) {
        String word = " " + health.name().toLowerCase(Locale.ROOT);
        return switch (health) {
            case HEALTHY -> new Piece(canvas.glyph(Glyph.UP) + word, CellStyle.GOOD);
            case DEGRADED -> new Piece(canvas.glyph(Glyph.WARNING) + word, CellStyle.WARNING);
            case UNAVAILABLE -> new Piece(canvas.glyph(Glyph.DOWN) + word, CellStyle.BAD);
        };
    }

    private boolean isNarrow() {
        return canvas.columns() < NORMAL_WIDTH;
    }

    private Piece quorum(ClusterView cluster) {
        Quorum quorum = cluster.quorum();
        if (quorum == null) {
            return new Piece("", CellStyle.PLAIN);
        }
        String who = (isNarrow() ? "" : "quorum ") + quorum.reachable() + " of " + quorum.voters();
        if (!quorum.isThere()) {
            return new Piece(who + ", needs " + quorum.needed(), CellStyle.BAD);
        }
        int spare = cluster.canLose();
        return new Piece(
                who + ", " + spare + " may fail",
                spare == 0 && quorum.voters() > 1 ? CellStyle.WARNING : CellStyle.PLAIN);
    }

    private static String more(ClusterView cluster) {
        return (cluster.quorum() == null ? "" : cluster.quorum().needed() + " needed  ")
                + (cluster.commitIndex() == null ? "" : "commit " + cluster.commitIndex() + "  ")
                + (cluster.joint() ? "joint configuration" : "");
    }

    /** Draws the second line: the tabs, with tags such as "paused" on the right. */
    void drawViews(List<Pane<?>> panes, int current, String tags) {
        Canvas left = canvas.part(0, 1, canvas.columns() - tags.length() - 1, 1);
        int column = 0;
        for (int i = 0; i < panes.size(); i++) {
            boolean named = i == current || !isNarrow();
            String name = (i + 1) + (named ? " " + panes.get(i).name() : "");
            if (i == current) {
                left.put(column, 0, "[" + name + "]", CellStyle.SELECTED);
                column++;
            } else {
                left.put(column + 1, 0, name, CellStyle.PLAIN);
                column += i + 1 == current ? 1 : 0;
            }
            column += name.length() + 1;
        }
        canvas.putRight(0, 1, tags, CellStyle.WARNING);
    }

    /** Draws the third line: the current view's heading. */
    void drawHeading(String heading) {
        canvas.rule(2, CellStyle.FAINT);
        canvas.put(2, 2, canvas.columns() - 4, " " + heading + " ", CellStyle.FAINT);
    }

    /** Returns the area for the view. If no node answers, draws a banner above that area first. */
    Canvas body() {
        Canvas all = canvas.part(0, TOP, canvas.columns(), canvas.rows() - TOP - 1);
        if (!state.isSilent()) {
            return all;
        }
        String banner = " " + canvas.glyph(Glyph.DOWN) + " Nothing has answered for "
                + Text.duration(state.silentMs()) + "; it goes on trying."
                + (state.answered() == null || isNarrow() ? "" : " Shown is what was seen last.");
        all.blank(0, CellStyle.SELECTED);
        all.put(0, 0, banner, CellStyle.SELECTED);
        return all.below(2);
    }

    /** Draws the last line. */
    void drawBottom(String text, CellStyle style) {
        canvas.put(0, canvas.rows() - 1, text, style);
    }

    /**
     * Returns a line with as many keyboard hints as fit. The hint for quitting is always included.
     */
    String keys(boolean changes) {
        StringBuilder line = new StringBuilder();
        int space = canvas.columns() - KeyMap.QUIT.length() - 2;
        for (KeyMap.Binding binding : KeyMap.ALL) {
            space += binding.hint().equals(KeyMap.QUIT) ? KeyMap.QUIT.length() + 2 : 0;
            boolean fits = line.length() + binding.hint().length() + 2 <= space;
            if (!binding.hint().isEmpty() && fits && (changes || !binding.changes())) {
                line.append(line.isEmpty() ? "" : "  ").append(binding.hint());
            }
        }
        return line.toString();
    }
}
