package io.raftctl.lab.drill;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.TextPage;
import io.raftctl.lab.drill.Evidence.Fact;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.function.Consumer;

/** Prints each step of a drill as it finishes, either as text or as a JSON object. */
final class StepPrinter implements Consumer<StepResult> {
    private static final int COLUMNS = 80;

    private final String drill;
    private final Output output;
    private final Listing<StepResult> listing;

    StepPrinter(String drill, Output output) {
        this.drill = drill;
        this.output = output;
        this.listing = output.listing(new Listing.Shape<>(
                "steps", List.of(), (json, step) -> members(drill, json, step)));
    }

    private static void members(String drill, Json json, StepResult step) {
        json.put("drill", drill)
                .put("step", step.number())
                .put("claim", step.claim())
                .put("action", step.action())
                .put("statement", step.statement())
                .put("holds", step.holds())
                .put("elapsedMs", step.elapsedMs())
                .array(
                        "evidence",
                        step.evidence(),
                        (entry, seen) -> entry.put("seen", seen.what()).put("fits", seen.fits()));
    }

    @Override
    public void accept(StepResult step) {
        if (output.format().isJson()) {
            listing.add(List.of(step));
        } else {
            output.print(new StepDocument(drill, step));
        }
    }

    /** Completes the output after the last step. */
    void end() {
        if (output.format().isJson()) {
            listing.end();
        }
    }

    private record StepDocument(String drill, StepResult step) implements Document {
        @Override
        public void text(TextPage page) {
            wrap(page, step.number() + ". ", step.action());
            wrap(page, "   Claim: ", step.statement());
            for (Fact seen : step.evidence()) {
                wrap(page, seen.fits() ? "     - " : "     ! ", seen.what());
            }
            page.line((step.holds() ? "   Passed in " : "   FAILED after ")
                            + Phrases.duration(step.elapsedMs()))
                    .line("");
        }

        @Override
        public void json(Json json) {
            members(drill, json, step);
        }
    }

    /** Appends the words, wrapping at spaces and indenting the continuation lines. */
    private static void wrap(TextPage page, String prefix, String words) {
        StringBuilder line = new StringBuilder(prefix);
        for (String word : words.split(" ", -1)) {
            if (line.length() > prefix.length() && line.length() + word.length() > COLUMNS) {
                page.line(line.toString().stripTrailing());
                line = new StringBuilder(" ".repeat(prefix.length()));
            }
            line.append(word).append(' ');
        }
        page.line(line.toString().stripTrailing());
    }
}
