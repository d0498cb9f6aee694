package io.raftctl.cli.output;

/** Formats progress as an ASCII bar with a percentage. */
public final class ProgressBar {
    private static final int WIDTH = 20;

    private ProgressBar() {}

    /** Returns a bar of fixed width, such as {@code [#####...............] 25%}. */
    public static String of(long done, long total) {
        int percent = percent(done, total);
        int filled = percent * WIDTH / 100;
        return "[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] "
                + " ".repeat(3 - String.valueOf(percent).length()) + percent + "%";
    }

    /**
     * Returns a percentage from 0 to 100. It is 100 only if all work is done or there is no work.
     */
    public static int percent(long done, long total) {
        if (done >= total) {
            return 100;
        }
        return (int) Math.clamp(100.0 * done / total, 0, 99);
    }
}
