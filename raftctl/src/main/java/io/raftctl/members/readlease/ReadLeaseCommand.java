package io.raftctl.members.readlease;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl read-lease} groups the commands that show and set the read lease. The lease lets a
 * leader serve linearizable reads without contacting a quorum for each read.
 */
public final class ReadLeaseCommand extends VerbGroup {
    public ReadLeaseCommand() {
        super("""
                Let the leader answer reads without asking a quorum
                For leases that give keys a TTL, see 'raftctl leases'.
                $ raftctl read-lease show
                $ raftctl read-lease on --duration 500ms --dry-run
                $ raftctl read-lease off
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("show")) return new ReadLeaseShowCommand();
        if (name.is("on")) return new ReadLeaseOnCommand();
        if (name.is("off")) return new ReadLeaseOffCommand();
        return null;
    }
}
