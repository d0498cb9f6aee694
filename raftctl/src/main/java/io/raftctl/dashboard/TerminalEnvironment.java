package io.raftctl.dashboard;

import java.util.Locale;
import java.util.Map;

/** Reads the terminal's size and capabilities from environment variables. */
record TerminalEnvironment(Map<String, String> environment) {
    private static final int COLUMNS = 80;
    private static final int ROWS = 24;
    private static final int MAX_SIZE = 1000;

    /**
     * Returns true if the user's locale is UTF-8. The launcher script changes the locale of this
     * process, and saves the user's original locale in {@code RAFTCTL_LOCALE}.
     */
    boolean isUtf8() {
        String own = first("LC_ALL", "LC_CTYPE", "LANG");
        String locale = environment.getOrDefault("RAFTCTL_LOCALE", own).toUpperCase(Locale.ROOT);
        return locale.contains("UTF-8") || locale.contains("UTF8");
    }

    private String first(String... names) {
        for (String name : names) {
            String value = environment.getOrDefault(name, "");
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }

    /** Returns true if the terminal supports cursor movement. */
    boolean canDraw() {
        String type = environment.getOrDefault("TERM", "");
        return !type.isEmpty() && !type.equals("dumb");
    }

    int columns() {
        return size("COLUMNS", COLUMNS);
    }

    int rows() {
        return size("LINES", ROWS);
    }

    private int size(String name, int fallback) {
        String value = environment.getOrDefault(name, "");
        if (!value.matches("[1-9][0-9]{0,3}")) {
            return fallback;
        }
        return Math.min(MAX_SIZE, Integer.parseInt(value));
    }
}
