package io.raftd.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    private static List<Integer> singly(FreePorts ports, int count) {
        return Stream.generate(() -> ports.take(1).get(0)).limit(count).toList();
    }

    @Test
    void twoUsersNeverGetTheSamePort() {
        try (FreePorts one = new FreePorts();
                FreePorts other = new FreePorts()) {
            assertThat(singly(one, FreePorts.BLOCK + 1))
                    .doesNotContainAnyElementsOf(singly(other, FreePorts.BLOCK + 1));
        }
    }

    @Test
    void portInUseIsSkippedInTheNextRound() throws IOException {
        try (FreePorts ports = new FreePorts();
                ServerSocket server = new ServerSocket(
                        ports.take(1).get(0), 1, InetAddress.getLoopbackAddress())) {
            assertThat(singly(ports, FreePorts.BLOCK)).doesNotContain(server.getLocalPort());
        }
    }
}
