package io.raftctl.cli.process;

import static io.raftctl.house.RequiredPrograms.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.testing.Subprocess;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a host that has neither /proc nor setsid, as macOS. */
@Tag("slow")
class HostTest {
    private final Host host = new Host(Path.of("/no-proc"), "/no-tools");

    @Test
    void knowsItsName() {
        assertThat(host.name()).isNotEmpty().isEqualTo(Host.LOCAL.name());
    }

    @Test
    void admitsWhatItCannotDo() {
        assertThat(host.lacksForGuard()).containsExactly("Linux's /proc");
        assertThat(host.firstEphemeralPort()).isEmpty();
        assertThat(host.listener(1)).isNull();
    }

    @Test
    void findsPausesAndStopsADetachedProcess() throws Exception {
        needs("ps");
        String mark = "a b " + UUID.randomUUID();
        Process process = Subprocess.of(
                        host.detached(List.of("sh", "-c", "echo up; read _", "--data", mark)))
                .start();
        long pid = process.pid();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo("up");
            assertThat(host.processesWith("--data", mark)).containsExactly(pid);
            assertThat(host.processesWith("-c", mark)).isEmpty();
            assertThat(host.isPaused(pid)).isFalse();

            host.signal("STOP", pid);
            await().atMost(ProcessTree.BOUND).until(() -> host.isPaused(pid));
            List.of("CONT", "HUP", "INT", "TERM").forEach(signal -> host.signal(signal, pid));

            assertThat(process.waitFor()).as("only TERM ends it").isEqualTo(143);
            assertThat(host.processesWith("--data", mark)).isEmpty();
        } finally {
            process.destroyForcibly();
        }
    }
}
