package io.raftctl.dashboard.model;

import java.util.Locale;

/** What the operator has typed after a slash. It matches any text that contains it, in any case. */
public final class TextFilter {
    private final String wanted;

    public TextFilter(String typed) {
        wanted = typed.toLowerCase(Locale.ROOT);
    }

    public boolean matches(String text) {
        return wanted.isEmpty() || text.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
