package io.raftctl.access.context;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.text.Step;

/** {@code raftctl context remove}: deletes a context from the user's configuration file. */
final class ContextRemoveCommand extends Verb {
    private final Value<String> name =
            syntax.text("CONTEXT", "name of the context").required();

    ContextRemoveCommand() {
        super(Effect.CHANGES_LOCAL, """
                Remove a context
                Asks for confirmation, and prints 'unchanged' if there is no such context. The
                cluster, certificates and password files stay as they are.
                $ raftctl context remove test
                """);
    }

    @Override
    protected void run() {
        ContextFile file = ContextEdit.open(globals());
        ClusterContext context = file.names().contains(name.get()) ? file.get(name.get()) : null;
        if (context != null) {
            ContextEdit.confirm(globals(), context, "Remove");
        }
        boolean removed = ContextEdit.apply(
                file,
                now -> now.names().contains(name.get()) ? now.withoutContext(name.get()) : null);
        if (removed) {
            globals().invocation().changed();
        }
        print(
                removed
                        ? "Removed the context " + name.get() + " from " + file.path()
                        : "unchanged",
                json -> json.put("name", name.get())
                        .put("file", file.path().toString())
                        .put("unchanged", !removed));
        if (!removed) {
            globals()
                    .hint(Step.note("There is no context '" + name.get() + "'. To see the names:")
                            .command("context", "list"));
        } else if (file.current().equals(name.get())) {
            globals().say("No context is selected now");
        }
    }
}
