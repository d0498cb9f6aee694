package io.raftctl.keys.trace;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.TraceRead;

import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl trace}, which groups the subcommands that show how long each step of a
 * write took.
 */
public final class TraceCommand extends VerbGroup {
    public TraceCommand() {
        super("""
                Show how long each step of a write takes
                $ raftctl trace put greeting hello
                $ raftctl trace show
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("put")) return new TracePutCommand();
        if (name.is("show")) return new TraceShowCommand();
        return null;
    }

    static Request query(long index) {
        return Request.newBuilder()
                .setTraceRead(TraceRead.newBuilder().setIndex(index))
                .build();
    }
}
