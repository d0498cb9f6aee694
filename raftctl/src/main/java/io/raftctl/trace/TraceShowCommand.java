package io.raftctl.trace;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl trace show}, which shows how long each step of a recent write took. The
 * write may come from any client.
 */
final class TraceShowCommand extends Verb implements Callable<Integer> {
    private @Nullable Long index;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Show the steps of a recent write",
                "The leader remembers how long each step took for its latest 4096 batches"
                        + " of writes. This verb writes nothing, and shows no key or value.");
        syntax.optionalParameter("INDEX")
                .about("the write's index in the log (default: the latest write)")
                .takes(Long.class, value -> index = value);
        syntax.examples("raftctl trace show", "raftctl trace show 1042");
    }

    @Override
    public Integer call() {
        if (index != null && index < 1) {
            throw Failure.usage("there is no index " + index)
                    .withNext("use 1 or more, or omit INDEX for the latest write");
        }
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            String leader = probe.view(Inquiry.LEADER).leader();
            if (leader == null) {
                throw new Failure(ErrorCode.NO_LEADER, "no leader").withNext(Step.run("doctor"));
            }
            Outcome outcome =
                    probe.client().ask(leader, TraceCommand.query(index == null ? 0 : index));
            if (outcome.code() == ErrorCode.NOT_FOUND) {
                throw Failure.of(outcome)
                        .withDetails(
                                List.of("a leader keeps them for the latest writes of its term"))
                        .withNext(Step.run("trace", "put", "KEY", "VALUE"));
            }
            globals()
                    .output()
                    .print(new TraceDocument(
                            null, Failure.check(outcome).response().getTrace()));
            return 0;
        }
    }
}
