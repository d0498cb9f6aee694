package io.raftctl.docs;

import io.raftctl.house.Sources;
import io.raftd.cluster.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's start scripts in each state of their cluster, and from each kind of caller. */
@Tag("gate")
class StartScriptIT {
    private static final String RUNS = """
            ```console
            $ run() { %s $1.sh >>said 2>&1 && raftctl health >>said || ! cat said; }
            $ start() { run start; }
            $ run create & run create && wait $!
            $ grep WARN cluster/*/raftd.log | grep refused  # exit 1
            $ run create && start
            $ kill -9 $(cat cluster/n2/lock) && start
            $ kill -9 $(grep -h . cluster/*/lock); start & start && wait $!
            $ raftd stop --data cluster/n1 >said && start
            ```
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nohup dash",
                "flock lock bash",
                "env -i PATH=$PWD/raftd/bin:$PWD/raftctl/bin:/usr/bin:/bin"
                        + " RAFTCTL_ENDPOINTS=$RAFTCTL_ENDPOINTS busybox sh"
            })
    void endsWithAHealthyCluster(String caller, @TempDir Path home) throws Exception {
        TestHost.needs("busybox", "true");
        List<String> page = Files.readAllLines(Sources.ROOT.resolve("raftctl/docs/start.md"));
        List<ConsoleExample> commands = new ArrayList<>(ConsoleExample.parse(page));
        commands.removeIf(example -> !example.command().matches("(?s)cat >(create|start).sh.*"));
        commands.addAll(ConsoleExample.parse(RUNS.formatted(caller).lines().toList()));
        try (ExampleSandbox sandbox = new ExampleSandbox(home)) {
            sandbox.verify(commands);
        }
    }
}
