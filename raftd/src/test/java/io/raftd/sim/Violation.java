package io.raftd.sim;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Reports a broken invariant in a simulated run. The headline names the invariant and the
 * conflicting values. The message may add a report of the run.
 */
public final class Violation extends AssertionError {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String headline;

    Violation(String headline) {
        super(headline);
        this.headline = headline;
    }

    Violation(String headline, Throwable cause) {
        this(headline, "", cause);
    }

    /** Creates a violation whose message is the headline followed by a report of the run. */
    public Violation(String headline, String report, Throwable cause) {
        super(headline + report, cause);
        this.headline = headline;
    }

    /** Returns the message without the report. */
    public String headline() {
        return headline;
    }

    /** Throws a violation if {@code holds} is false. The message is formatted only in that case. */
    @SuppressWarnings("AnnotateFormatMethod") // the project has no dependency on @FormatMethod
    public static void unless(boolean holds, String invariant, @Nullable Object... values) {
        if (!holds) {
            throw new Violation(invariant.formatted(values));
        }
    }
}
