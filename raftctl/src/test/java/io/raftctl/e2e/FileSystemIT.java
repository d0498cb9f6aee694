package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.cluster.TestHost;
import io.raftd.testing.Ended;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warnings about a data directory on a file system that may lose it. */
class FileSystemIT extends ScriptedNode {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tmpfs   | size=1g                            | a reboot
        overlay | lowerdir=low,upperdir=up,workdir=w | the container
        """)
    void checkStartAndDoctorWarnAndSucceed(String type, String options, String loss)
            throws IOException {
        TestHost.needsMounts();
        String mounted =
                "mkdir -p volume low up w; unshare --mount sh -ec 'mount --bind low volume;"
                        + " mount -t %s -o %s none".formatted(type, options)
                        + " volume; " + node.replace("--data n1", "--data volume/n1");
        String warning = "the data of n1 is on " + type;

        Ended check = succeed(mounted + " check'");
        Ended start = succeed(mounted + " --detach'");
        Ended doctor = succeed("raftctl wait healthy -q && raftctl doctor -o wide || [ $? = 5 ]");

        assertThat(check.err()).contains("warning: " + warning, loss);
        assertThat(start.err()).contains(warning, loss);
        assertThat(doctor.out()).contains("NOTE RISKY_FILE_SYSTEM: " + warning, loss);
    }
}
