package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.LaunchedDaemons;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that was made for the client of the release before is told the same by the nodes of
 * either release, and also where it finds today's client instead.
 */
@Tag("upgrade")
class ClientLibraryIT {
    @TempDir
    private Path directory;

    @RegisterExtension
    final LaunchedDaemons before = new LaunchedDaemons(Release.BEFORE.checkout());

    @RegisterExtension
    final LaunchedDaemons today = new LaunchedDaemons(Release.TODAY.checkout());

    @Test
    void aProgramIsToldTheSame() throws Exception {
        for (LaunchedDaemons nodes : List.of(before, today)) {
            nodes.bootstrap(3);
            nodes.awaitHealthy();
        }
        List<String> expected = run(Release.BEFORE, before);
        assertThat(expected).hasSizeGreaterThan(20).doesNotHaveDuplicates();
        assertThat(run(Release.BEFORE, today)).isEqualTo(expected);
        assertThat(run(Release.TODAY, before)).isEqualTo(expected);
        assertThat(run(Release.TODAY, today)).isEqualTo(expected);
    }

    private List<String> run(Release library, LaunchedDaemons nodes) throws Exception {
        try (ClientProgram program =
                new ClientProgram(library, ClientCalls.class, directory, nodes.endpoints())) {
            return program.end();
        }
    }
}
