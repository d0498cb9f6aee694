package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.Endpoint;
import io.raftd.text.Advice;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LoopbackNameTest {
    private static @Nullable Advice problem(String listen, String peer) {
        return LoopbackName.problem(
                Endpoint.parse(listen), InetAddress.getLoopbackAddress(), List.of(peer));
    }

    @Test
    void refusesOnlyANameThatHidesLoopbackFromAnotherHost() {
        assertThat(problem("db1:7001", "203.0.113.2:7001")).asString().contains("loopback");
        assertThat(problem("db1:7001", "127.0.0.1:7002")).isNull();
        assertThat(problem("localhost:7001", "203.0.113.2:7001")).isNull();
        assertThat(problem("127.0.0.1:7001", "203.0.113.2:7001")).isNull();
    }
}
