package io.raftctl.dashboard.popup;

import io.raftctl.dashboard.canvas.Canvas;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists the words with which a typed command can go on. */
public final class ChoicesWindow {
    private static final int GAP = 2;

    private ChoicesWindow() {}

    /** Draws each word with its description, or only the words in columns if they are many. */
    public static void draw(Canvas canvas, Map<String, String> choices) {
        int space = Math.max(1, canvas.rows() - 1);
        List<String> words = List.copyOf(choices.keySet());
        int width = GAP + words.stream().mapToInt(canvas::width).max().orElse(0);
        int perLine = words.size() <= space ? 1 : Math.max(1, canvas.columns() / width);
        int shown = Math.min(words.size(), space * perLine);
        List<PopupLine> lines = new ArrayList<>();
        for (int first = 0; first < shown; first += perLine) {
            StringBuilder line = new StringBuilder();
            for (String word : words.subList(first, Math.min(shown, first + perLine))) {
                line.append(word).repeat(' ', width - canvas.width(word));
            }
            line.append(perLine == 1 ? choices.get(words.get(first)) : "");
            lines.add(PopupLine.of(line.toString().stripTrailing()));
        }
        PopupWindow.drawBand(
                canvas,
                "Choices",
                shown < words.size() ? shown + " of " + words.size() : "",
                lines);
    }
}
