package io.raftctl.log.undo;

import io.raftctl.cli.Failure;
import io.raftd.text.Step;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The log entries or the revisions from one number to another, including both. */
record IndexRange(long from, long to) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");

    /** Parses {@code INDEX} or {@code FROM..TO}. */
    static IndexRange parse(String text) {
        return parse(text, "an", "index");
    }

    static IndexRange parseRevisions(String text) {
        return parse(text, "a", "revision");
    }

    private static IndexRange parse(String text, String article, String noun) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw Failure.usage("'" + text + "' is not " + article + " " + noun
                            + ", such as 8214, or a range, such as 8214..8300")
                    .withNext(Step.of("find the entry:").command("log", "show", "--since", "15m"));
        }
        long from = Long.parseLong(parts.group(1));
        long to = parts.group(2) == null ? from : Long.parseLong(parts.group(2));
        if (to < from) {
            throw Failure.usage("the range " + text + " ends before it begins")
                    .withNext(to + ".." + from);
        }
        if (from < 1 || to - from >= Integer.MAX_VALUE) {
            throw Failure.usage("'" + text + "' is out of range: the first " + noun
                            + " is 1, and a range must have fewer than 2,147,483,648 entries")
                    .withNext(Step.run("log", "stats"));
        }
        return new IndexRange(from, to);
    }

    @Override
    public String toString() {
        return from == to ? String.valueOf(from) : from + ".." + to;
    }
}
