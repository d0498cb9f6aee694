package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the compatibility of the client library between releases. A program is compiled against the
 * last release's library. It then runs with the last and the current library, each against nodes of
 * both releases. All four runs must give the same results.
 */
@Tag("upgrade")
class ClientLibraryIT {
    @TempDir
    private Path directory;

    @RegisterExtension
    final OperatedCluster before = new OperatedCluster(Release.LAST.checkout());

    @RegisterExtension
    final OperatedCluster today = new OperatedCluster(Release.CURRENT.checkout());

    @Test
    void programGetsTheSameResultsWithBothReleases() throws Exception {
        for (OperatedCluster nodes : List.of(before, today)) {
            nodes.bootstrap(3);
            nodes.awaitHealthy();
        }
        List<String> expected = run(Release.LAST, before);
        assertThat(expected).hasSizeGreaterThan(20).doesNotHaveDuplicates();
        assertThat(run(Release.LAST, today)).isEqualTo(expected);
        assertThat(run(Release.CURRENT, before)).isEqualTo(expected);
        assertThat(run(Release.CURRENT, today)).isEqualTo(expected);
    }

    private List<String> run(Release library, OperatedCluster nodes) throws Exception {
        try (ClientProgram program =
                new ClientProgram(library, ClientCalls.class, directory, nodes.endpoints())) {
            return program.end();
        }
    }
}
