package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the settings of the example StatefulSet on which the quorum depends. */
class StatefulSetTest {
    private static final Path MANIFEST =
            Launchers.ROOT.resolve("raftctl/src/dist/examples/statefulset.yaml");

    @Test
    void podsFindEachOtherBeforeTheyAreReady() {
        assertThat(MANIFEST)
                .content()
                .contains("publishNotReadyAddresses: true", "podManagementPolicy: Parallel")
                .doesNotContain("lifecycle:");
    }

    @Test
    void updateDeletesNoPodByItself() {
        assertThat(MANIFEST).content().contains("\n  updateStrategy: {type: OnDelete}\n");
    }
}
