package io.raftctl.dashboard.canvas;

/**
 * A symbol that the dashboard draws, with a fallback for ASCII terminals. Each symbol is one column
 * wide, except {@link #RAMP} and the ASCII form of {@link #DOTS}.
 */
public enum Glyph {
    LEADER("★", "*"),
    UP("●", "o"),
    DOWN("✖", "x"),
    WARNING("▲", "!"),
    UNKNOWN("?", "?"),
    SELECTED("▸", ">"),
    /** A log entry that is known to be committed. */
    COMMITTED("✓", "+"),
    /** A log entry that is present but not known to be committed. */
    HELD("·", "."),
    DIFFERS("≠", "#"),
    NONE("-", "-"),
    /** The parts of a log's bar. */
    BAR_COMMITTED("▇", "="),
    BAR_HELD("▂", "_"),
    BAR_COMPACTED("┈", "."),
    SNAPSHOT("◆", "S"),
    FORK("▼", "v"),
    /** The ellipsis after truncated text. */
    DOTS("…", "..."),

    HORIZONTAL("─", "-"),
    VERTICAL("│", "|"),
    TOP_LEFT("╭", "+"),
    TOP_RIGHT("╮", "+"),
    BOTTOM_LEFT("╰", "+"),
    BOTTOM_RIGHT("╯", "+"),
    MORE_ABOVE("↑", "^"),
    MORE_BELOW("↓", "v"),
    /** A label's place on a chart's vertical axis. */
    TICK("┤", "+"),
    ORIGIN("└", "+"),
    /** A chart's horizontal axis where there is no data. */
    NO_DATA("┈", "."),
    ELECTION("▲", "^"),
    /** A lane while its node leads. The block is not full, so that two lanes do not touch. */
    LEADING("▇", "#"),
    /** A lane while its node asks for votes. */
    CAMPAIGNING("▒", "~"),
    /** A time axis while nothing could commit. */
    OUTAGE("━", "="),
    /** A lane while its node is down. */
    ABSENT("·", "."),
    METER_FULL("━", "#"),
    METER_EMPTY("─", "."),
    /** A value in a chart of levels. */
    LEVEL("━", "="),
    /** The bar characters for charts, from lowest to highest. */
    RAMP("▁▂▃▄▅▆▇█", "__..::##");

    private final String sign;
    private final String ascii;

    Glyph(String sign, String ascii) {
        this.sign = sign;
        this.ascii = ascii;
    }

    String of(boolean onlyAscii) {
        return onlyAscii ? ascii : sign;
    }
}
