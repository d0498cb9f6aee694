package io.raftctl.context;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.text.Step;

import java.util.concurrent.Callable;

/** {@code raftctl context remove}: deletes a context from the user's configuration file. */
final class ContextRemoveCommand extends Verb implements Callable<Integer> {
    private String name = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Remove a context",
                "Asks for confirmation, and prints 'unchanged' if there is no such context."
                        + " The cluster, certificates and password files stay as they are.");
        syntax.parameter("CONTEXT")
                .about("name of the context")
                .takes(String.class, value -> name = value);
        syntax.examples("raftctl context remove test");
    }

    @Override
    public Integer call() {
        ContextFile file = ContextEdit.open(globals());
        ClusterContext context = file.names().contains(name) ? file.get(name) : null;
        if (context != null) {
            ContextEdit.confirm(globals(), context, "Remove");
        }
        boolean removed = ContextEdit.apply(
                file, now -> now.names().contains(name) ? now.withoutContext(name) : null);
        if (removed) {
            globals().invocation().changed();
        }
        globals()
                .output()
                .print(
                        removed
                                ? "Removed the context " + name + " from " + file.path()
                                : "unchanged",
                        json -> json.put("name", name)
                                .put("file", file.path().toString())
                                .put("unchanged", !removed));
        if (!removed) {
            globals()
                    .hint(Step.note("There is no context '" + name + "'. To see the names:")
                            .command("context", "list"));
        } else if (file.current().equals(name)) {
            globals().say("No context is current now");
        }
        return 0;
    }
}
