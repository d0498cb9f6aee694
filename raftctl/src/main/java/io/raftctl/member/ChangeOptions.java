package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/** The options shared by all commands that change the cluster's configuration. */
public final class ChangeOptions {
    private @Nullable Long ifConfig;
    private boolean dryRun;
    private boolean force;

    /** Declares the shared options. A command declares its own options first. */
    public void describe(Syntax syntax) {
        syntax.option("--if-config")
                .label("N")
                .about("act only if the cluster's configuration was last changed at log index"
                        + " N. 'member list -o json' shows that index as configIndex")
                .takes(Long.class, value -> ifConfig = value);
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        syntax.option("--force")
                .about("act even if that loses the quorum, or a new voter weakens it")
                .flag(on -> force = on);
    }

    @Nullable
    Long ifConfig() {
        if (ifConfig != null && ifConfig < 0) {
            throw Failure.usage("--if-config " + ifConfig + " is negative")
                    .withNext(Step.of("use the configIndex from:")
                            .command("member", "list", "-o", "json"));
        }
        return ifConfig;
    }

    boolean isDryRun() {
        return dryRun;
    }

    boolean isForced() {
        return force;
    }
}
