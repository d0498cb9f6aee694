package io.raftctl.events;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/**
 * {@code raftctl elections}: groups the subcommands that show current and past leader elections.
 */
public final class ElectionsCommand implements Verb, VerbGroup {
    private final Globals globals;

    public ElectionsCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Shows who timed out, who voted for whom and why not, and who won.");
        syntax.examples(
                "raftctl elections history",
                "raftctl elections history --since 1h -o jsonl",
                "raftctl elections watch");
    }

    @Override
    public List<String> names() {
        return List.of("watch", "history");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "watch" -> new ElectionsWatchCommand(globals);
            case "history" -> new ElectionsHistoryCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
