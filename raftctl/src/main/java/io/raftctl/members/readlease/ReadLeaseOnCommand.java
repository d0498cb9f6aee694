package io.raftctl.members.readlease;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.diagnosis.Timers;
import io.raftctl.cluster.view.Lease;
import io.raftctl.members.ChangeOptions;
import io.raftctl.members.ChangeRequester;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.text.Phrases;

import java.time.Duration;

/**
 * {@code raftctl read-lease on} enables the read lease. While a leader holds the lease, it serves
 * linearizable reads without contacting a quorum.
 */
final class ReadLeaseOnCommand extends Verb {

    private static final int FEW_HEARTBEATS = 3;

    private final Value<Duration> duration = syntax.duration(
                    "--duration DURATION",
                    "length of the read lease, from 10ms to 10m (default 1s)")
            .orElse(Duration.ofSeconds(1));
    private final Value<String> maxDrift =
            syntax.text("--max-drift PERCENT", """
            how much faster one clock may run than another, from 0.0001% to 100% (default 1%)
            """).orElse("1%");
    private final ChangeOptions options = new ChangeOptions(syntax);

    ReadLeaseOnCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Answer reads without asking a quorum
                After a voter hears from the leader, it refuses to vote for another node until
                --duration has passed. No other node can become leader during that time, so the
                leader can answer linearizable reads without asking a quorum. To allow for clock
                drift, the leader uses only part of that time. Prints 'unchanged' if these settings
                already apply.

                Risk: reads are safe only if the speeds of the nodes' monotonic clocks differ by at
                most --max-drift. A clock may stop while a machine is suspended, or while a virtual
                machine is paused or migrated. A leader on such a machine can then serve a stale
                read. Writes never depend on clocks. Reads depend on clocks only while the read
                lease is on.

                Cost: if the leader dies, no new leader is elected until the lease expires, even if
                the voters see that the old leader's process is gone.
                $ raftctl read-lease on
                $ raftctl read-lease on --duration 500ms --max-drift 0.05%
                $ raftctl read-lease on --duration 2s --dry-run
                """);
    }

    @Override
    protected void run() {
        Lease lease = ReadLeaseTerms.of(duration.get(), maxDrift.get());
        ChangeMembers.Builder change = ChangeMembers.newBuilder();
        change.getSetLeaseBuilder()
                .getLeaseBuilder()
                .setDurationMs(lease.durationMs())
                .setMaxDriftPpm(lease.maxDriftPpm());
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            print(new ReadLeaseChangeDocument(
                    changes.isDryRun(), changes.view().lease(), changes.attempt(change)));
            long heartbeatMs = Timers.ofLeader(changes.view()).heartbeatMs();
            if (duration.get().toMillis() < FEW_HEARTBEATS * heartbeatMs
                    && !globals().format().isJson()) {
                globals()
                        .say("The read lease may expire between heartbeats, which are "
                                + Phrases.duration(heartbeatMs) + " apart");
            }
        }
    }
}
