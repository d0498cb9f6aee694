package io.raftctl.lab.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.cli.process.Host;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a local cluster chooses its ports and stores them in its marker file,
 * {@code playground.properties}.
 */
class RequestedLayoutTest {
    @TempDir
    private Path dir;

    @Test
    void choosesConsecutiveFreePorts() {
        List<Integer> ports = new RequestedLayout(5, null).choose().ports();
        assertThat(ports).hasSize(5).allMatch(LoopbackPorts::isFree);
        assertThat(ports.get(4)).isEqualTo(ports.get(0) + 4);
        assertThat(new RequestedLayout(2, ports.get(0)).choose().ports())
                .containsExactly(ports.get(0), ports.get(0) + 1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void refusesPortInUseAndNamesOwner() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(LoopbackPorts.isFree(taken.getLocalPort())).isFalse();
            assertThat(Host.LOCAL.listener(taken.getLocalPort()))
                    .extracting(Host.Listener::pid)
                    .isEqualTo(ProcessHandle.current().pid());
            assertThatThrownBy(() -> new RequestedLayout(1, taken.getLocalPort()).choose())
                    .isInstanceOfSatisfying(
                            PlaygroundException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.REFUSED))
                    .hasMessageContaining("port " + taken.getLocalPort())
                    .hasMessageContaining("process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void freePortHasNoOwner() {
        assertThat(Host.LOCAL.listener(FreePorts.one())).isNull();
    }

    @Test
    void allowsOnlyMatchingLayout() {
        PortLayout layout = new PortLayout(List.of(7001, 7002, 7003));
        assertThat(new RequestedLayout(3, 7001).allows(layout)).isTrue();
        assertThat(new RequestedLayout(3, null).allows(layout)).isTrue();
        assertThat(new RequestedLayout(2, 7001).allows(layout)).isFalse();
        assertThat(new RequestedLayout(3, 7002).allows(layout)).isFalse();
        assertThat(layout).hasToString("7001 to 7003");
    }

    @Test
    void markerFileRoundTrips() throws IOException {
        PortLayout layout = new PortLayout(List.of(7001, 9000));
        layout.write(dir);
        assertThat(PortLayout.isIn(dir)).isTrue();
        assertThat(PortLayout.read(dir)).isEqualTo(layout);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "format=2\nports=1", "format=1", "format=1\nports=a", "\\u00zz"})
    void rejectsInvalidMarkerFile(String text) throws IOException {
        Files.writeString(dir.resolve(PortLayout.FILE), text);
        assertThatThrownBy(() -> PortLayout.read(dir))
                .isInstanceOfSatisfying(
                        PlaygroundException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT))
                .hasMessageContaining(PortLayout.FILE);
    }
}
