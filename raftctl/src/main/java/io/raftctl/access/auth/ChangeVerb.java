package io.raftctl.access.auth;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthChange.Action;
import io.raftd.protocol.wire.AuthRead;

/** A verb that changes users or roles: it reads them, makes a {@link Plan}, and carries it out. */
abstract class ChangeVerb extends Verb {
    private final Flag dryRun =
            SharedOptions.dryRun(syntax.last(), "show the change, but do not make it");

    ChangeVerb(Effect effect, String help) {
        super(effect, help);
    }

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
    protected final void run() {
        try (AuthClient client = new AuthClient(globals())) {
            Plan plan = plan(client.read(AuthRead.newBuilder()));
            boolean dry = dryRun.isSet();
            boolean changes = dry ? !plan.changes().isEmpty() : carryOut(plan, client);
            String line = !changes ? "unchanged" : dry ? "Would " + plan.action() : plan.result();
            String action = plan.changes().isEmpty() ? null : plan.action();
            print(line, json -> json.change(dry, changes).put("action", action));
            advise();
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
