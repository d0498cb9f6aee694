package io.raftctl.cli;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A change that a verb is about to make. A dry run stops at the plan, and any other run asks the
 * question before it acts.
 *
 * @param question what the user must confirm, or null if the change takes nothing away
 * @param lines the consequences, which appear above the question
 */
public record ChangePlan(@Nullable String question, List<String> lines) {
    /** Returns a plan that shows the state before and after the change. */
    public static ChangePlan of(@Nullable String question, String now, String after) {
        return new ChangePlan(question, List.of("Now    " + now, "After  " + after));
    }

    /**
     * Asks the question, makes the change, and records that something has changed. An interrupt
     * waits for the change, so that no file is left half written. A dry run does nothing.
     */
    public void carryOut(Globals globals, boolean dryRun, Runnable change) {
        if (!dryRun) {
            ask(globals);
            Interrupts.holdOff(change);
            globals.invocation().changed();
        }
    }

    /**
     * Asks the question and returns true, or prints the plan of a dry run and returns false. This
     * is for a change that may stop partway or turn out to be needless, so the caller records each
     * write with {@link Invocation#changed}.
     *
     * @param members the JSON form of the plan
     */
    public boolean confirmOrPrint(Globals globals, boolean dryRun, Consumer<Json> members) {
        if (dryRun) {
            globals.output().print(Document.lines(lines, members));
            Invocation.Listener listener = globals.invocation().listener();
            if (listener != null) {
                listener.planned(this);
            }
            return false;
        }
        ask(globals);
        return true;
    }

    private void ask(Globals globals) {
        if (question != null) {
            globals.confirmation().ask(question, lines.toArray(String[]::new));
        }
    }
}
