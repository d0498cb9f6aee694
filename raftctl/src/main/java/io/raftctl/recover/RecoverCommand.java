package io.raftctl.recover;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** {@code raftctl recover}: groups the verbs that recover from a permanent loss of quorum. */
public final class RecoverCommand implements Verb, VerbGroup {
    private final Globals globals;

    public RecoverCommand(Globals globals) {
        this.globals = globals;
    }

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
    public List<String> names() {
        return List.of("survey", "plan", "apply");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "survey" -> new RecoverSurveyCommand(globals);
            case "plan" -> new RecoverPlanCommand(globals);
            case "apply" -> new RecoverApplyCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
