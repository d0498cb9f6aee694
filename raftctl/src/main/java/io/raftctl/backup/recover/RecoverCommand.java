package io.raftctl.backup.recover;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl recover}: groups the subcommands that recover from a permanent loss of quorum. */
public final class RecoverCommand extends VerbGroup {
    public RecoverCommand() {
        super("""
                Recover from a permanent loss of quorum
                Creates a new cluster from the nodes that are left. Stop those nodes first.
                Run 'survey' on each of them, and copy the surveys to one host.
                Run 'plan' there, copy the plan to each node, and run 'apply' on each node.
                A write is lost if it was stored only on the missing nodes.
                $ raftctl recover survey --data-dir /var/lib/raftd > n1.survey
                $ raftctl recover plan n1.survey n4.survey --plan rescue.plan
                $ raftctl recover apply rescue.plan --data-dir /var/lib/raftd
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("survey")) return new RecoverSurveyCommand();
        if (name.is("plan")) return new RecoverPlanCommand();
        if (name.is("apply")) return new RecoverApplyCommand();
        return null;
    }
}
