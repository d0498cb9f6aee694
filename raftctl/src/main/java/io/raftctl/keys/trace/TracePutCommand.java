package io.raftctl.keys.trace;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.keys.kv.KeyValueArguments;
import io.raftctl.keys.kv.KvCommand;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.WriteTrace;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl trace put}, which writes one key and shows how long each step of that
 * write took.
 */
final class TracePutCommand extends Verb {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final KeyValueArguments arguments = new KeyValueArguments(syntax);
    private final Value<Duration> wait =
            syntax.duration("--wait DURATION", """
            how long to wait for the slower members after a quorum has the write (default: 1s)
            """).orElse(Duration.ofSeconds(1));

    TracePutCommand() {
        super(Effect.PUTS_KEY, """
                Set a key and show the time of each step
                This is a real write, like 'kv put'. The timeline starts when the leader receives
                the write, and shows the steps of every member.
                $ raftctl trace put greeting hello
                $ raftctl trace put greeting hello --wait 5s -o json
                """);
    }

    @Override
    protected void run() {
        Request.Builder put = Request.newBuilder()
                .setTrace(true)
                .setPut(Put.newBuilder().setKey(arguments.key()));
        ClusterClient client = client();
        Outcome outcome = client.call(put.build(), arguments.value(globals()));
        long revision = KvCommand.written(globals(), outcome).getRevision();
        print(new TraceDocument(revision, fetch(client, outcome.response())));
    }

    /**
     * Returns the write's trace, or null. A missing trace is not an error, because the write has
     * taken effect.
     */
    private @Nullable WriteTrace fetch(ClusterClient client, Response written) {
        WriteTrace position = written.getTraced();
        WriteTrace trace = null;
        Deadline deadline = Deadline.after(wait.get());
        while (true) {
            Outcome outcome =
                    client.ask(position.getLeader(), TraceCommand.query(position.getIndex()));
            if (!outcome.ok()) {
                globals().say("Some step timings are missing: " + outcome.message());
                return trace;
            }
            trace = outcome.response().getTrace();
            if (trace.getPendingCount() == 0 || deadline.isOver()) {
                return trace;
            }
            globals().pause(POLL_INTERVAL);
        }
    }
}
