package io.raftctl.member;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/**
 * {@code raftctl read-lease} groups the commands that show and set the read lease. The lease lets a
 * leader serve linearizable reads without contacting a quorum for each one.
 */
public final class ReadLeaseCommand implements Verb, VerbGroup {
    private final Globals globals;

    public ReadLeaseCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Shows and sets the lease on which a leader answers reads by itself.",
                "'raftctl lease' does the same.");
        syntax.examples(
                "raftctl read-lease show",
                "raftctl read-lease on --duration 500ms --dry-run",
                "raftctl read-lease off");
    }

    @Override
    public List<String> names() {
        return List.of("show", "on", "off");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "show" -> new ReadLeaseShowCommand(globals);
            case "on" -> new ReadLeaseOnCommand(globals);
            case "off" -> new ReadLeaseOffCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
