package io.raftctl.access.context;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl context}: the group of subcommands that add, remove, list, select and show
 * contexts. A context is a named set of connection settings for one cluster.
 */
public final class ContextCommand extends VerbGroup {
    public ContextCommand() {
        super("""
                Switch between named clusters
                Your contexts are in ~/.config/raftctl/config.toml. Use 'context add', or edit the
                file:

                  [contexts.prod]
                  endpoints = ["10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001"]
                  tls = "~/pki/admin"
                  color = "red"
                  production = true

                Only the key 'endpoints' is required. The key 'color' sets the colour of the prompt
                in raftctl shell. In a production context, you confirm a dangerous command by typing
                the context's name.
                $ raftctl context add prod -e 10.0.0.1:7001 --production
                $ raftctl context list
                $ raftctl context use prod
                $ raftctl --context prod status
                """);
    }

    @Override
    protected String usual() {
        return "list";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new ContextListCommand();
        if (name.is("add")) return new ContextAddCommand();
        if (name.is("remove")) return new ContextRemoveCommand();
        if (name.is("use")) return new ContextUseCommand();
        if (name.is("show")) return new ContextShowCommand();
        return null;
    }
}
