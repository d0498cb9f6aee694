package io.raftctl.dashboard.popup;

import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftd.protocol.ErrorCode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the text that a dashboard dialog shows when its raftctl command has failed. */
final class FailureLines {
    private FailureLines() {}

    /**
     * Returns the outcome, followed by the details. {@code key} is the keyboard shortcut that
     * starts the action.
     */
    static List<PopupLine> of(ActionRunner.Answer answer, char key) {
        ActionRunner.Problem problem = answer.problem();
        String reason = problem == null ? "no answer" : problem.reason();
        List<PopupLine> lines = new ArrayList<>();
        if (answer.planned() || changedNothing(answer)) {
            lines.add(PopupLine.bad(
                    (answer.planned() ? "Not possible: " : "Nothing changed: ") + reason));
        } else {
            lines.add(
                    isHalfDone(answer)
                            ? PopupLine.warning("Partly done: press " + key + " again to continue")
                            : new PopupLine(
                                    Glyph.UNKNOWN,
                                    "Outcome unknown: the change may still happen."
                                            + " Check the nodes before you try again.",
                                    CellStyle.WARNING));
            lines.add(PopupLine.detail(reason));
        }
        if (problem != null) {
            problem.explanation().forEach(line -> lines.add(PopupLine.of(line)));
        }
        return lines;
    }

    static boolean isHalfDone(ActionRunner.Answer answer) {
        return answer.exit() == ErrorCode.PARTLY_DONE.exit();
    }

    private static boolean changedNothing(ActionRunner.Answer answer) {
        return Stream.of(
                        ErrorCode.FAILED,
                        ErrorCode.USAGE,
                        ErrorCode.UNREACHABLE,
                        ErrorCode.NO_LEADER,
                        ErrorCode.REFUSED,
                        ErrorCode.NOT_FOUND,
                        ErrorCode.DENIED)
                .anyMatch(code -> code.exit() == answer.exit());
    }
}
