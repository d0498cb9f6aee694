package io.raftd.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the connection limits that raftd derives from its limit on open files. */
class OpenFilesTest {
    /**
     * The connection limits must leave 60 file descriptors for the node itself, which uses 40 even
     * when idle.
     */
    @ParameterizedTest
    @ValueSource(ints = {90, 256, 1024, 4096, 65_536, Integer.MAX_VALUE})
    void reservesDescriptorsForLog(int limit) {
        OpenFiles share = OpenFiles.of(limit);
        assertThat(share.clients()).isPositive();
        assertThat(share.unidentified()).isPositive();
        assertThat(limit - share.clients() - share.unidentified()).isGreaterThanOrEqualTo(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 65_536})
    void theUsualLimitsServeHundredsOfClients(int limit) {
        assertThat(OpenFiles.of(limit).clients()).isGreaterThanOrEqualTo(512);
    }
}
