package io.raftctl.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Joins pictures of {@link SvgScreen} into a loop. A viewer that cannot animate shows the first.
 */
final class SvgMovie {
    private record Frame(String picture, int from, int to) {}

    private final List<Frame> frames = new ArrayList<>();
    private int length;

    void add(String picture, int seconds) {
        frames.add(new Frame(picture, length, length + seconds));
        length += seconds;
    }

    String document() {
        StringBuilder svg =
                new StringBuilder(frames.get(0).picture.lines().findFirst().orElseThrow());
        for (Frame frame : frames) {
            svg.append(String.format(
                    Locale.ROOT,
                    "\n<g visibility=\"%s\"><animate attributeName=\"visibility\" dur=\"%ds\""
                            + " values=\"hidden;visible;hidden\" keyTimes=\"0;%.4f;%.4f\""
                            + " calcMode=\"discrete\" repeatCount=\"indefinite\"/>\n%s</g>",
                    frame.from == 0 ? "visible" : "hidden",
                    length,
                    (double) frame.from / length,
                    (double) frame.to / length,
                    frame.picture));
        }
        return svg.append("\n</svg>\n").toString();
    }
}
