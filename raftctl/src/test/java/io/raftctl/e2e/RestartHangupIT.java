package io.raftctl.e2e;

import static io.raftctl.house.RequiredPrograms.needs;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the terminal away from {@code raftctl restart} while the operator's command runs. */
@Tag("gate")
class RestartHangupIT {
    @Test
    void commandCanAskOnTheTerminalAndOutlivesCtrlCAndAHangup(@TempDir Path dir)
            throws IOException {
        needs("tmux");
        Files.writeString(dir.resolve("command"), """
                echo password:; read -r word </dev/tty; echo "got $word"
                until [ -e go ]; do [ -e command ]; sleep 0.05; done
                seq 100000; touch finished
                """);
        try (OperatedCluster cluster = OperatedCluster.ofThree(dir.resolve("cluster"));
                Tmux tmux = new Tmux(dir, Map.of("RAFTCTL_ENDPOINTS", cluster.endpoints()))) {
            cluster.awaitHealthy();
            tmux.line(Launchers.ROOT + "/raftctl/bin/raftctl restart --yes -- sh -e command {id}");
            tmux.await(screen -> screen.contains("password:"));
            tmux.line("secret");
            tmux.await(screen -> screen.contains("got secret"));
            tmux.press("C-c");
            tmux.await(screen -> screen.contains("Waiting for the command"));
            ProcessHandle raftctl = tmux.program();
            tmux.hangUp();
            await().atMost(ProcessCluster.BOUND).until(() -> !raftctl.isAlive());
            Files.createFile(dir.resolve("go"));
            await().atMost(ProcessCluster.BOUND).until(() -> Files.exists(dir.resolve("finished")));
        }
    }
}
