package io.raftd.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.file.DataFiles;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RightsRevisionFileTest {
    private final CrashableFiles directory = new CrashableFiles();

    private static RightsRevisionFile open(DataFiles files) {
        return new RightsRevisionFile(files, Runnable::run);
    }

    @Test
    void crashLeavesTheOldRevisionOrTheNewOne() throws IOException {
        open(directory).save(7);
        directory.fsyncDirectory("");
        Random random = new Random(1);
        Set<Long> found = new HashSet<>();
        directory
                .faults()
                .watch((operation, file) -> List.of(
                                directory.killed(),
                                directory.powerLost(),
                                directory.powerLost(random),
                                directory.powerLostAfter(0))
                        .forEach(left -> found.add(open(left).read())));

        open(directory).save(1234);

        assertThat(found).containsOnly(7L, 1234L);
    }

    @Test
    void missingFileExpectsNothingAndADamagedOneEverything() {
        assertThat(open(directory).read()).isZero();
        directory.put(".rights-revision", new byte[0]);
        assertThat(open(directory).read()).isEqualTo(Long.MAX_VALUE);
    }
}
