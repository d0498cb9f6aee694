package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Verb;
import io.raftctl.lab.playground.LocalNode.State;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Faults;
import io.raftd.text.Advice;

import java.time.Duration;
import java.util.Map;

/** {@code raftctl playground status} shows a local cluster's processes and injected faults. */
final class PlaygroundStatusCommand extends Verb {
    /** This timeout is short because a paused node never answers. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    private final DirectoryOption directory;

    PlaygroundStatusCommand(DirectoryOption directory) {
        super(Effect.READS_LOCAL, """
                Show node processes and injected faults
                A fault is a partition or a delay that you added with 'playground partition' or
                'playground slow'. To see roles and health, use 'raftctl status'.
                $ raftctl playground status
                $ raftctl playground status -o json
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        Playground playground = directory.open();
        Map<String, Faults> faults = Map.of();
        if (playground.nodes().stream().anyMatch(node -> node.state() == State.RUNNING)) {
            try (FaultInjector injector = directory.injector()) {
                faults = injector.activeFaults(PROBE_TIMEOUT);
            } catch (Failure e) {
                if (e.code() != ErrorCode.DENIED) {
                    throw e;
                }
                globals()
                        .say("Cannot list the injected faults: "
                                + new Advice(e.problem(), e.next()));
            }
        }
        print(new PlaygroundDocument(playground, faults));
    }
}
