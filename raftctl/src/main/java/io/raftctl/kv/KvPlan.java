package io.raftctl.kv;

import io.raftctl.cli.Globals;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;

import java.util.List;
import java.util.function.Consumer;

/**
 * Describes the state before and after a change that a {@code raftctl kv} command is about to make.
 * The plan is shown in the confirmation prompt and by {@code --dry-run}.
 */
record KvPlan(String now, String after) {
    private String[] lines() {
        return new String[] {"Now    " + now, "After  " + after};
    }

    void confirm(Globals globals, String question) {
        globals.confirmation().ask(question, lines());
    }

    /** Prints the plan as the result of a dry run. */
    void print(Globals globals, Consumer<Json> members) {
        globals.output().print(new Document() {
            @Override
            public void text(TextPage page) {
                List.of(lines()).forEach(page::line);
            }

            @Override
            public void json(Json json) {
                members.accept(json);
            }
        });
    }
}
