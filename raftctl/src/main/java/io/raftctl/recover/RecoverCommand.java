package io.raftctl.recover;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl recover}: groups the subcommands that recover from a permanent loss of quorum. */
public final class RecoverCommand extends VerbGroup {
    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Makes a new cluster of what is left, when a quorum is lost for good.",
                "Offline, on stopped nodes: 'survey' on each host that has a directory left,",
                "'plan' where all surveys have been brought together, 'apply' on each host.",
                "What the lost nodes alone had acknowledged is lost.");
        syntax.examples(
                "raftctl recover survey --data-dir /var/lib/raftd > n1.survey",
                "raftctl recover plan n1.survey n4.survey -o plan",
                "raftctl recover apply plan --data-dir /var/lib/raftd");
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("survey")) return new RecoverSurveyCommand();
        if (name.is("plan")) return new RecoverPlanCommand();
        if (name.is("apply")) return new RecoverApplyCommand();
        return null;
    }
}
