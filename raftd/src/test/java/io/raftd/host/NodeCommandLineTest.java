package io.raftd.host;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.config.Setting;
import io.raftd.testing.Subprocess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the options of a process that looks like a node. */
@Tag("slow")
class NodeCommandLineTest {
    @Test
    void optionOfAnotherReleaseHidesNoOther() throws Exception {
        Process node = Subprocess.of("sh", "-c", "read line", "io.raftd.Main")
                .with("--id", "n1", "--option-of-another-release", "--config", "/etc/n1.toml")
                .start();
        try {
            LocalProcess process = new LocalProcess(node.toHandle());
            await().until(process::isNode);
            NodeCommandLine line = requireNonNull(NodeCommandLine.of(process));
            assertThat(line.flags()).isEqualTo(Map.of(Setting.ID, "n1"));
            assertThat(line.config()).isEqualTo(Path.of("/etc/n1.toml"));
            assertThat(line.detached()).isFalse();
        } finally {
            Subprocess.kill(node);
        }
    }
}
