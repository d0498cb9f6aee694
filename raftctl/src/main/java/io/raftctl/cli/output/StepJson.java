package io.raftctl.cli.output;

import io.raftd.text.Step;

import java.util.List;
import java.util.Locale;

/** Writes a step of advice as JSON. */
public final class StepJson {
    private StepJson() {}

    /** Writes the step's keys. A command with placeholders appears only in the text. */
    public static void write(Json json, Step step) {
        json.put("kind", word(step.kind()))
                .put("text", step.toString())
                .put("deed", step.manualAction() == null ? null : word(step.manualAction()))
                .strings("nodes", step.nodes())
                .strings("arguments", step.isRunnable() ? step.arguments() : List.of());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
