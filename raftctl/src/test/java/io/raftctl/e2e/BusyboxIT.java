package io.raftctl.e2e;

import static io.raftctl.house.RequiredPrograms.needs;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.process.ProcessTree;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs both programs with only busybox's tools, and without setsid, flock, infocmp and epoll. */
@Tag("gate")
class BusyboxIT {
    private static final String RAFTCTL = Launchers.ROOT + "/raftctl/bin/raftctl";
    private static final String LINK_TOOLS = """
            cp "$(command -v busybox)" sh
            for tool in $(busybox --list); do [ -e $tool ] || ln sh $tool; done
            rm -f setsid flock""";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path dir;

    @TempDir
    private Path tools;

    @BeforeEach
    void installTools() {
        needs("busybox");
        Subprocess.of("sh", "-c", LINK_TOOLS).in(tools).succeed();
        environment.put("PATH", tools.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("XDG_STATE_HOME", dir.toString());
        environment.put(
                "RAFTD_JAVA_OPTS",
                "-Xmx256m -XX:TieredStopAtLevel=1 -Dio.netty.transport.noNative=true");
    }

    @AfterEach
    void destroyPlayground() {
        if (environment.containsKey("RAFTCTL_ENDPOINTS")) {
            succeed("playground", "destroy", "--yes");
        }
    }

    private void startPlayground(int nodes) {
        List<Integer> ports = FreePorts.consecutive(nodes);
        environment.put("RAFTCTL_ENDPOINTS", "127.0.0.1:" + ports.get(0));
        succeed("playground", "--detach", "--nodes=" + nodes, "--base-port=" + ports.get(0));
        succeed("wait", "healthy", "--timeout=50s");
    }

    private String succeed(String... words) {
        Ended ended = Launchers.raftctl(environment, List.of(words));
        assertThat(ended.exit()).as(ended.err()).isZero();
        return ended.out();
    }

    @Test
    void restartsANodeOfAPlayground() {
        startPlayground(3);
        String script = "\"$0\" playground kill $1 && \"$0\" playground start $1";

        assertThat(succeed(
                        "restart",
                        "--yes",
                        "--skip=n1,n2",
                        "--",
                        "sh",
                        "-c",
                        script,
                        RAFTCTL,
                        "{id}"))
                .contains("Restarted 1 node");
    }

    @Test
    void detachedNodeSurvivesTheSignalsOfItsCallersTerminal() throws Exception {
        String address = "127.0.0.1:" + FreePorts.one();
        // The script leads a process group, as a terminal's job does.
        Files.writeString(dir.resolve("job"), """
                sh "$(command -v raftd)" --id n1 --listen %1$s --data n1 --bootstrap n1=%1$s \\
                    --pid-file pid --detach || exit
                trap '' HUP INT TSTP
                kill -HUP 0; kill -INT 0; kill -TSTP 0
                raftctl -e %1$s kv put key value --timeout 50s
                kill -QUIT $(cat pid)
                until grep -q 'Full thread dump' n1/raftd.log; do sleep 0.1; done
                """.formatted(address));
        environment.put(
                "SETSID",
                Launchers.script(dir, Map.of(), "command -v setsid").out().strip());
        try {
            Ended job = Launchers.script(dir, environment, "$SETSID -w sh job");
            assertThat(job.exit()).as(job.err()).isZero();
            assertThat(job.out()).startsWith("raftd ready ").endsWith("\n2\n");
        } finally {
            Launchers.script(
                    dir, Map.of(), "kill $(cat pid); while [ -e pid ]; do sleep 0.1; done");
        }
    }

    @Test
    void shellAndDashboardWorkOnATerminalOfUnknownType() {
        needs("tmux");
        startPlayground(1);
        try (Tmux tmux = new Tmux(dir, environment)) {
            tmux.line("export TERM=tmux-256color PATH=" + tools);
            tmux.line("(%1$s dashboard && %1$s shell) 2>errors; echo code=$?".formatted(RAFTCTL));
            tmux.await(screen -> screen.contains("leader n1"));
            tmux.press("q");
            tmux.await(screen -> screen.strip().endsWith(">"));
            tmux.line("exit");
            tmux.await(screen -> screen.contains("code=0"));
        }
        assertThat(dir.resolve("errors")).content().doesNotContain("Exception", "infocmp");
    }

    @Test
    void lockRefusesWithoutSetsidAndOtherwiseStopsEveryProcess() throws Exception {
        startPlayground(1);
        Ended refused = Launchers.raftctl(environment, List.of("lock", "job", "--", "true"));
        assertThat(refused.exit()).isEqualTo(126);
        assertThat(refused.err()).contains("this machine does not have setsid");

        Files.createLink(tools.resolve("setsid"), tools.resolve("sh"));
        try (ProcessTree tree = new ProcessTree(dir)) {
            Process holder = Subprocess.of(RAFTCTL, "lock", "job", "--")
                    .with(tree.command(""))
                    .env(environment)
                    .start();
            try {
                tree.awaitStart();
            } finally {
                holder.toHandle().destroy();
            }

            assertThat(holder.waitFor()).isEqualTo(143);
            assertThat(tree.running()).isEmpty();
        }
    }
}
