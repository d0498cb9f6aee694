package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Text;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl playground slow} delays the messages or fsyncs of a node in a local cluster. */
final class PlaygroundSlowCommand extends Verb {
    /** The longest delay that raftd accepts. */
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final DirectoryOption directory;

    private final Value<String> id =
            syntax.text("ID", "id or address of the node").required();
    private final Option<Duration> link = syntax.duration(
            "--link DURATION", "delay added to each message to or from other nodes");
    private final Option<Duration> disk = syntax.duration("--disk DURATION", """
            delay added to each fsync of the log, the term or the vote
            """);

    PlaygroundSlowCommand(DirectoryOption directory) {
        super(Effect.CHANGES_LOCAL, """
                Slow down a node's network or disk
                The delay replaces any earlier delay of the same kind, and lasts until you run
                'playground heal'. Partitions are not affected.
                $ raftctl playground slow n1 --disk 50ms
                $ raftctl playground slow n2 --link 100ms --disk 10ms
                $ raftctl playground heal
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        if (link.get() == null && disk.get() == null) {
            throw Failure.usage("--link or --disk is missing")
                    .withNext("add --link 100ms or --disk 50ms");
        }
        checkLimit("--link", link.get());
        checkLimit("--disk", disk.get());
        Playground playground = directory.open();
        LocalNode slow = playground.node(id.get());
        if (slow.state() == LocalNode.State.STOPPED) {
            throw new Failure(ErrorCode.REFUSED, slow.id() + " is stopped")
                    .withNext(directory.command("start " + slow.id()));
        }
        try (FaultInjector injector = directory.injector()) {
            boolean changed = injector.put((node, now) ->
                    node.equals(slow.id()) ? slowed(now, playground, slow.id()) : now);
            directory.print(
                    changed,
                    slow.id() + " is slow now: " + delays(),
                    slow.id() + " already has this delay");
        }
    }

    private String delays() {
        List<String> delays = new ArrayList<>();
        if (link.get() != null) {
            delays.add(Phrases.duration(link.get().toMillis()) + " more per message");
        }
        if (disk.get() != null) {
            delays.add(Phrases.duration(disk.get().toMillis()) + " more per fsync");
        }
        return Phrases.and(delays);
    }

    private static void checkLimit(String option, @Nullable Duration given) {
        if (given != null && given.compareTo(LONGEST) > 0) {
            throw Failure.usage(option + " " + Text.exactly(given.toMillis())
                            + " exceeds the limit of "
                            + Phrases.duration(LONGEST.toMillis()))
                    .withNext(option + " " + Text.exactly(LONGEST.toMillis()));
        }
    }

    private Faults slowed(Faults now, Playground playground, String self) {
        Faults.Builder next = now.toBuilder();
        if (disk.get() != null) {
            next.setForceDelayMs((int) disk.get().toMillis());
        }
        if (link.get() != null) {
            for (LocalNode peer : playground.nodes()) {
                if (!peer.id().equals(self)) {
                    builder(next, peer.id()).setDelayMs((int) link.get().toMillis());
                }
            }
        }
        return PartitionGroups.sorted(next);
    }

    private static Faults.Link.Builder builder(Faults.Builder faults, String peer) {
        for (Faults.Link.Builder each : faults.getLinksBuilderList()) {
            if (each.getNode().equals(peer)) {
                return each;
            }
        }
        return faults.addLinksBuilder().setNode(peer);
    }
}
