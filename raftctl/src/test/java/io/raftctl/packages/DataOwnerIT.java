package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftctl.house.Sources;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests raftd under a uid that has no user name. This is common in containers. */
class DataOwnerIT {
    @TempDir
    private Path directory;

    @Test
    void dataOfAnotherUidIsRefusedWithTheChownThatFixesIt() throws Exception {
        Bash bash = Bash.in(directory);
        assumeTrue(
                Boolean.getBoolean("require.root") || bash.run("id -u").equals("0"), "needs root");
        bash.run("""
                cp -rL '%1$s/raftd/bin' '%1$s/raftctl/target/stage/lib' .
                cp -r '%1$s/common/bin' libexec
                chmod -R a+rX .
                install -d -m 700 -o 54321 data""".formatted(Sources.ROOT));
        String start = """
                setpriv --reuid 54322 --regid 54322 --clear-groups \\
                    bin/raftd --id n1 --listen 127.0.0.1:1 --data data || echo exit $?""";
        String chown = "chown -R 54322 " + directory.resolve("data");

        assertThat(bash.run(start))
                .contains("it belongs to uid 54321, but raftd runs as uid 54322", "next: " + chown)
                .endsWith("exit 2")
                .hasLineCount(3);

        bash.run(chown);
        assertThat(bash.run(start)).contains("data is empty");
    }
}
