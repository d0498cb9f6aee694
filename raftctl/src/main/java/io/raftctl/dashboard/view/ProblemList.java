package io.raftctl.dashboard.view;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.text.Steps;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The panel "Problems" of the dashboard's Overview. It lists the errors and warnings that
 * {@code doctor} finds, the worst first, and shows the operator's next step below each. It also
 * says what the autopilot does.
 */
final class ProblemList {
    /** The rows for a message, one line of its meaning, and its step. */
    static final int ROWS_EACH = 3;

    private final DashboardState state;
    private final List<Cause> problems;
    private final List<String> notes;

    ProblemList(DashboardState state, boolean mayChange) {
        this.state = state;
        ClusterView view = Objects.requireNonNull(state.polled());
        Assessment findings = Assessment.of(view, mayChange, this::silentMs);
        problems = findings.problems();
        List<String> advice =
                problems.stream().flatMap(problem -> problem.meaning().stream()).toList();
        notes = Stream.concat(
                        view.autopilotTasks().stream()
                                .map(task -> task.sentence() + ".")
                                .filter(line -> !advice.contains(line)),
                        Steps.lines(findings.notes()).stream())
                .toList();
    }

    private @Nullable Long silentMs(NodeView view) {
        return state.nodes().stream()
                .filter(node -> node.view().address().equals(view.address()))
                .findFirst()
                .map(state::silentMs)
                .orElse(null);
    }

    int size() {
        return problems.size();
    }

    boolean isEmpty() {
        return problems.isEmpty() && notes.isEmpty();
    }

    Panel panel() {
        if (problems.isEmpty()) {
            return Panel.of("Autopilot", canvas -> block(canvas, canvas.rows()).draw(canvas));
        }
        return Panel.of("Problems", canvas -> block(canvas, canvas.rows()).draw(canvas))
                .titled(problems.getFirst().isCritical() ? CellStyle.BAD : CellStyle.WARNING)
                .noted(String.valueOf(problems.size()));
    }

    /** Lists the problems that fit in {@code rows}. A last line says how many more there are. */
    TextBlock block(Canvas canvas, int rows) {
        TextBlock block = new TextBlock();
        for (int i = 0; i < problems.size(); i++) {
            int before = block.rows();
            // The worst problem is always shown, and its next step matters more than the count.
            boolean complete = add(
                    canvas,
                    block,
                    problems.get(i),
                    Math.min(
                            rows - (i > 0 && i + 1 < problems.size() ? 1 : 0),
                            Math.max(
                                    before + ROWS_EACH,
                                    rows - ROWS_EACH * (problems.size() - i - 1))));
            complete |= block.rows() < rows;
            if (!complete && i == 0) {
                return block;
            }
            if (!complete) {
                block.truncate(before);
                return block.add(Spans.faint("and " + (problems.size() - i) + " more"));
            }
        }
        notes.forEach(note -> addIfFits(canvas, block, "", note, rows));
        return block;
    }

    /**
     * Adds a problem to the block, and tries to keep the block within {@code rows} lines. If the
     * full text does not fit, adds a short form: the brief message, some of its meaning and the
     * first step. Returns false if even that short form does not fit.
     */
    private boolean add(Canvas canvas, TextBlock block, Cause problem, int rows) {
        Glyph glyph = state.isSilent()
                ? Glyph.UNKNOWN
                : problem.isCritical() ? Glyph.DOWN : Glyph.WARNING;
        String prefix = canvas.glyph(glyph) + " ";
        CellStyle style = problem.isCritical() ? CellStyle.BAD : CellStyle.WARNING;
        List<String> next = Stream.ofNullable(Steps.firstLine(problem.steps())).toList();
        int start = block.rows();
        List<String> meaning = problem.meaning();
        for (int lines = meaning.size() + 1; lines >= 0; lines--) {
            boolean full = lines > meaning.size();
            block.wrap(canvas, prefix, full ? problem.headline() : problem.brief(), style);
            Stream.concat(
                            meaning.stream().limit(lines),
                            (full ? Steps.labelled(problem.steps()) : next).stream())
                    .forEach(line -> block.wrap(canvas, "  ", line, CellStyle.PLAIN));
            if (block.rows() <= rows) {
                return true;
            }
            block.truncate(start);
        }
        block.add(Spans.of(prefix + problem.brief(), style));
        next.forEach(line -> block.wrap(canvas, "  ", line, CellStyle.PLAIN));
        return false;
    }

    private static void addIfFits(
            Canvas canvas, TextBlock block, String prefix, String text, int rows) {
        int before = block.rows();
        if (block.wrap(canvas, prefix, text, CellStyle.PLAIN).rows() > rows) {
            block.truncate(before);
        }
    }
}
