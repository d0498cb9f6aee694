package io.raftctl.auth;

import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.AuthRead;

import java.util.concurrent.Callable;

/** A verb that changes users or roles: it reads them, makes a {@link Plan}, and carries it out. */
abstract class ChangeVerb extends Verb implements Callable<Integer> {
    private boolean dryRun;

    /** Declares everything but {@code --dry-run}. */
    abstract void declare(Syntax syntax);

    abstract Plan plan(ListedAccounts now);

    /** Adds what a dry run does not need to a change. */
    AuthChange complete(AuthChange planned) {
        return planned;
    }

    /** Says what else the user may have meant, below the result. */
    void advise() {}

    static AuthChange.Builder change(Action action) {
        return AuthChange.newBuilder().setAction(action);
    }

    @Override
    public final void describe(Syntax syntax) {
        declare(syntax);
        SharedOptions.dryRun(syntax)
                .about("show the change, but do not make it")
                .flag(on -> dryRun = on);
    }

    @Override
    public final Integer call() {
        try (AuthClient client = new AuthClient(globals())) {
            Plan plan = plan(client.read(AuthRead.newBuilder()));
            boolean changes = dryRun ? !plan.changes().isEmpty() : carryOut(plan, client);
            String line =
                    !changes ? "unchanged" : dryRun ? "Would " + plan.action() : plan.result();
            globals()
                    .output()
                    .print(
                            line,
                            json -> json.change(dryRun, changes)
                                    .put(
                                            "action",
                                            plan.changes().isEmpty() ? null : plan.action()));
            advise();
            return 0;
        }
    }

    private boolean carryOut(Plan plan, AuthClient client) {
        if (plan.loss() != null) {
            String action = Character.toUpperCase(plan.action().charAt(0))
                    + plan.action().substring(1);
            globals().confirmation().ask(action + "? " + plan.loss());
        }
        boolean changed = false;
        for (AuthChange change : plan.changes()) {
            if (client.change(complete(change))) {
                changed = true;
                globals().invocation().changed();
            }
        }
        return changed;
    }
}
