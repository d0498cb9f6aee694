package io.raftctl.access.context;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.text.ShellWord;

import java.util.List;

/**
 * {@code raftctl context use}: selects the context that later commands use by default, and saves
 * this choice in the user's configuration file. A context is a named set of connection settings for
 * one cluster.
 */
final class ContextUseCommand extends Verb {
    private final Value<String> name =
            syntax.text("CONTEXT", "name of a context, or 'none'").required();

    ContextUseCommand() {
        super(Effect.ADJUSTS_LOCAL, """
                Make a context the current one
                The choice applies to all your terminals. To switch only one terminal, set
                RAFTCTL_CONTEXT instead.
                $ raftctl context use prod
                $ raftctl context use none
                """);
    }

    @Override
    protected void run() {
        if (globals().invocation().isNested()) {
            throw Failure.usage("cannot switch contexts inside raftctl shell")
                    .withNext("add --context " + ShellWord.of(name.get())
                            + " to each command, or restart the shell with that option");
        }
        ContextFile file = globals().connection().contexts().file();
        ClusterContext context = file.get(name.get());
        boolean unchanged = !ContextEdit.apply(
                file, now -> now.current().equals(name.get()) ? null : now.withCurrent(name.get()));
        if (!unchanged) {
            globals().invocation().changed();
        }
        String result = context == null
                ? "No context is selected now"
                : "The current context is " + name.get()
                        + (context.production() ? " (production)" : "");
        print(
                unchanged ? "unchanged" : result,
                json -> json.put("current", context == null ? null : name.get())
                        .put("unchanged", unchanged));
        for (String variable : List.of("RAFTCTL_CONTEXT", "RAFTCTL_ENDPOINTS", "RAFTCTL_TLS")) {
            if (context != null
                    && !globals()
                            .console()
                            .environment()
                            .getOrDefault(variable, "")
                            .isEmpty()) {
                globals().say(variable + " overrides the current context in this terminal");
                globals().say("  next: unset " + variable);
            }
        }
    }
}
