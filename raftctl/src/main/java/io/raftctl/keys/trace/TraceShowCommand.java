package io.raftctl.keys.trace;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.util.List;

/**
 * Implements {@code raftctl trace show}, which shows how long each step of a recent write took. The
 * write may come from any client.
 */
final class TraceShowCommand extends Verb {
    private final Option<Long> index = syntax.number("INDEX", """
            the write's index in the log (default: the latest write)
            """);

    TraceShowCommand() {
        super(Effect.READS_CLUSTER, """
                Show the steps of a recent write
                The leader keeps the step timings of its latest 4096 write batches. This command
                writes nothing, and does not show keys or values.
                $ raftctl trace show
                $ raftctl trace show 1042
                """);
    }

    @Override
    protected void run() {
        if (index.get() != null && index.get() < 1) {
            throw Failure.usage("invalid index " + index.get())
                    .withNext("use 1 or more, or omit INDEX for the latest write");
        }
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            String leader = probe.view(Inquiry.LEADER).leader();
            if (leader == null) {
                throw new Failure(ErrorCode.NO_LEADER, "no leader").withNext(Step.run("doctor"));
            }
            Outcome outcome = probe.client()
                    .ask(leader, TraceCommand.query(index.get() == null ? 0 : index.get()));
            if (outcome.code() == ErrorCode.NOT_FOUND) {
                throw Failure.of(outcome)
                        .withDetails(List.of("a leader keeps step timings only for the latest"
                                + " writes of its term"))
                        .withNext(Step.run("trace", "put", "KEY", "VALUE"));
            }
            print(new TraceDocument(null, Failure.check(outcome).response().getTrace()));
        }
    }
}
