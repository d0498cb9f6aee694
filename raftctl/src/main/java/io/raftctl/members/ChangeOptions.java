package io.raftctl.members;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/** The options shared by all commands that change the cluster's configuration. */
public final class ChangeOptions {
    private final Option<Long> ifConfig;
    private final Flag dryRun;
    private final Flag force;

    /** Declares the shared options. A command declares its own options first. */
    public ChangeOptions(Syntax syntax) {
        ifConfig = syntax.number("--if-config N", """
                act only if the cluster's configuration was last changed at log index N. 'member
                list -o json' shows that index as configIndex
                """);
        dryRun = SharedOptions.dryRun(syntax);
        force = syntax.flag("--force", """
                proceed even if the cluster would lose its quorum, or if a new voter would reduce
                the cluster's fault tolerance
                """);
    }

    @Nullable
    Long ifConfig() {
        if (ifConfig.get() != null && ifConfig.get() < 0) {
            throw Failure.usage("--if-config " + ifConfig.get() + " is negative")
                    .withNext(Step.of("use the configIndex from:")
                            .command("member", "list", "-o", "json"));
        }
        return ifConfig.get();
    }

    boolean isDryRun() {
        return dryRun.isSet();
    }

    boolean isForced() {
        return force.isSet();
    }
}
