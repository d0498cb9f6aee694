package io.raftctl.health.events;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl elections}: groups the subcommands that show current and past leader elections.
 */
public final class ElectionsCommand extends VerbGroup {
    public ElectionsCommand() {
        super("""
                Explain each change of leader
                $ raftctl elections history
                $ raftctl elections history --since 1h -o jsonl
                $ raftctl elections watch
                """);
    }

    @Override
    protected String usual() {
        return "history";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("history")) return new ElectionsHistoryCommand();
        if (name.is("watch")) return new ElectionsWatchCommand();
        return null;
    }
}
