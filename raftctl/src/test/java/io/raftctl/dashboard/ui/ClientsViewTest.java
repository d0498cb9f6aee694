package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftd.protocol.wire.Activity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the figures that the dashboard takes from the nodes' counters. */
class ClientsViewTest {
    private final PollFixture cluster = new PollFixture(3);
    private final TestScreen screen =
            new TestScreen(TestScreen.plain(), new FakeActionRunner(), 100, 40);
    private LongFunction<List<Activity.Usage>> others = seconds -> List.of();

    /** Reports the same counters for each node, as they are after some seconds. */
    private void poll(long seconds) {
        Activity.Builder report =
                Activity.newBuilder().setUptimeMs(1000 * seconds).setSentBytes(2048 * seconds);
        report.getProcessBuilder()
                .setUptimeMs(1000 * seconds)
                .setCpuMs(250 * seconds)
                .setPausedMs(7 * seconds);
        report.addClientsBuilder()
                .setId(1)
                .setName("web")
                .setHost("10.0.0.1")
                .setConnections(2)
                .setWrites(10 * seconds);
        report.addClientsBuilder()
                .setId(2)
                .setName("web")
                .setHost("10.0.0.2")
                .setConnections(2)
                .setWatches(4);
        report.addClientsBuilder()
                .setId(3)
                .setName("evil\033[2J")
                .setHost("10.0.0.3")
                .setConnections(1)
                .setReads(1000 * seconds);
        report.addClientsBuilder().setId(4).setHost("10.0.0.4").setReads(5);
        report.addAllClients(others.apply(seconds));
        Poll poll = cluster.pass(1000).poll().poll();
        Map<String, Activity> reports = new HashMap<>();
        poll.cluster().nodes().forEach(node -> reports.put(NodeState.key(node), report.build()));
        screen.on(new UiEvent.Polled(poll.with(reports, Map.of())));
    }

    @Test
    void addsUpOverNodesAndHostsAndPutsTheBusiestFirst() {
        poll(50);
        poll(52);
        assertThat(screen.type("9").text())
                .containsPattern("▸ evil\\S+\\[2J +10.0.0.3 +3 +0 +3,000 +0 ")
                .containsPattern("web +2 hosts +12 +0 +0 +30 +0B +0B +12 +0")
                .doesNotContain("10.0.0.4", "\033");
        assertThat(screen.type("ss").text()).contains("▸ web", "by writes");
    }

    /** The others make up to 1,000 small requests a second at each node. */
    @ParameterizedTest
    @CsvSource({
        "uploader, 1, 0, 5000000, 0",
        "lister, 1, 0, 0, 5000000",
        "leaker, 2000, 0, 0, 0",
        "reconnecter, 0, 200, 0, 0"
    })
    void heavyClientComesBeforeManySmallRequests(
            String name, int connections, long opened, long received, long sent) {
        others = seconds -> List.of(Activity.Usage.newBuilder()
                .setId(5)
                .setName(name)
                .setConnections(connections)
                .setOpenedConnections(connections + opened * seconds)
                .setReceivedBytes(received * seconds)
                .setSentBytes(sent * seconds)
                .build());
        poll(50);
        poll(52);
        assertThat(screen.type("9").text()).contains("▸ " + name);
        assertThat(screen.type("s").text()).contains("▸ evil", "by requests");
    }

    @Test
    void restartedNodeBeginsAgain() {
        poll(50);
        poll(52);
        poll(1);
        poll(2);
        assertThat(screen.type("9").text()).contains("3,000");
    }

    @Test
    void detailsOfANodeHaveItsProcess() {
        poll(50);
        poll(52);
        assertThat(screen.press(KeyType.Enter).text())
                .contains("25% of a core", "7 ms per second", "2 KiB to them");
    }
}
