package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests what a configuration tool needs of raftd: restarts, JSON, and addresses in any spelling.
 */
@Tag("launchers")
class OwnedByAScriptIT extends ScriptedNode {
    private String start;
    private String restart;

    @BeforeEach
    void nameTheCommands() {
        start = node.replaceFirst("raftd", "raftd start");
        restart = node.replaceFirst("raftd", "raftd restart");
    }

    /** Returns the exit code, {@code changed}, {@code state} and {@code needsRestart}. */
    private String answer(String command) {
        Ended ended = run(command + " -o json");
        JsonObject json = JsonParser.parseString(ended.out()).getAsJsonObject();
        assertThat(json.get("exitCode").getAsInt()).isEqualTo(ended.exit());
        if (json.get("state").getAsString().equals("ready")) {
            assertThat(nodes()).containsExactly(json.get("pid").getAsLong());
            assertThat(json.get("address").getAsString()).isEqualTo(address);
        }
        return ended.exit() + " " + json.get("changed") + " "
                + json.get("state").getAsString() + " "
                + json.get("needsRestart").toString().replace("\"", "");
    }

    /** Releases before 2.0.0 note no settings in their lock. */
    @Test
    void nodeOfAnOldReleaseIsRefusedButCanBeStopped() {
        succeed(start + "; grep -v ^settings n1/.raftd >note; cat note >n1/.raftd");
        assertFails(start, 64, "n1 runs an old raftd, but this release requires 2.0.0 or newer");
        succeed("raftd stop --data n1");
        succeed(start);
    }

    @Test
    void eachVerbSaysWhatItHasChangedAndWhatNeedsARestart() {
        String file = " --config a.toml";
        succeed("echo 'history = \"1h\"' >a.toml");
        assertThat(answer("raftd status --data n1")).isEqualTo("3 false stopped []");
        assertThat(answer(start + file)).isEqualTo("0 true ready []");
        assertThat(answer(start + file + " --history 60m")).isEqualTo("0 false ready []");
        assertThat(answer(start + file + " --zone a")).isEqualTo("0 false ready [zone]");
        assertThat(answer("raftd reload --data n1")).isEqualTo("0 false ready []");

        succeed("printf 'history = \"2h\"\\nzone = \"a\"\\n' >a.toml");
        assertThat(answer("raftd status --data n1")).isEqualTo("0 false ready [history]");
        assertThat(succeed(start + file).err()).contains("apply the changes to history");
        assertThat(answer("raftd reload --data n1")).isEqualTo("0 true ready [history]");
        assertThat(answer(start + file + " --etcd=false"))
                .startsWith("64 false ready [history,etcd");
        assertThat(answer(restart + file)).isEqualTo("0 true ready []");
        assertThat(answer("raftd status --data n1")).isEqualTo("0 false ready []");

        assertThat(answer("raftd stop --data n1")).isEqualTo("0 true stopped []");
        assertThat(answer("raftd stop --data n1")).isEqualTo("0 false stopped []");
        assertThat(answer(start + " --history never")).isEqualTo("2 false unknown null");
        assertThat(answer(start.replace("n1=", "n2=").replace("--id n1", "--id n2")))
                .isEqualTo("66 false stopped []");
    }

    @Test
    void restartKeepsTheDataAndTakesNewOptions() {
        succeed(restart + " && raftctl kv put key value --timeout 50s");
        List<Long> before = nodes();
        Ended restarted = succeed("echo 'zone = \"a\"' | " + restart + " --config -");
        assertThat(restarted.out()).startsWith("raftd ready id=n1");
        assertThat(restarted.err()).contains("stopped process " + before.get(0));
        assertThat(nodes()).hasSize(1).isNotEqualTo(before);
        assertThat(succeed("raftctl kv get key --timeout 50s").out()).startsWith("value");
        assertThat(succeed("raftctl member settings n1").out()).containsPattern("zone +file +a");
    }

    @Test
    void restartLeavesTheNodeRunningIfItsOptionsAreBad() throws IOException {
        succeed(start);
        assertFails(restart + " --history never", 2, "'never'");
        assertFails(restart + " --tls absent", 2, "absent");
        assertFails("RAFTD_JAVA_OPTS=-Xbogus " + restart, 1, "Unrecognized option: -Xbogus");
        assertFails(restart.replace("--id n1", "--id n2").replace("n1=", "n2="), 66, "belongs to");
        assertFails("raftd restart --data n1 --history never", 2, "'never'");
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String other = "127.0.0.1:" + taken.getLocalPort();
            assertFails(restart.replace(address, other), 67, "nothing changed");
            assertFails(restart + " --metrics-listen " + other, 67, "nothing changed");
        }
    }

    @Test
    void restartLeavesTheNodeRunningIfItCannotWriteItsFiles() {
        succeed(start + " --ready-file ready; printf 'two\\nlines\\n' >notes");
        assertFails(restart + " --ready-file absent/ready", 2, "nothing changed");
        assertFails(restart + " --ready-file notes", 2, "would be overwritten; nothing changed");
        succeed(restart + " --ready-file ready && raftd stop --data n1");
        assertThat(answer(start + " --ready-file absent/ready")).isEqualTo("2 false stopped []");
    }

    @Test
    void restartLeavesAWaitingNodeRunningIfItCouldFindNoCluster() {
        String bootstrap = "--bootstrap n1=" + address;
        succeed(start.replace(bootstrap, "--join 127.0.0.1:" + FreePorts.one()));
        assertFails(restart.replace(bootstrap, ""), 2, "is empty; nothing changed");
    }

    @Test
    void restartGivesTheNodesOwnPortToAnotherHost() {
        int port = FreePorts.one();
        succeed(start + " --metrics-listen 127.0.0.1:" + port);
        succeed(restart + " --metrics-listen localhost:" + port);
    }

    @Test
    void anotherSpellingOfAnAddressNeedsNoRestart() {
        succeed(start);
        assertThat(answer(start.replace("127.0.0.1", "127.0.0.001"))).isEqualTo("0 false ready []");
    }

    @Test
    void restartMovesNoNodeToAnotherDirectory() {
        String byFile = restart.replace("--data n1", "--config a.toml");
        succeed("echo 'data = \"n1\"' >a.toml; " + byFile);
        assertFails("echo 'data = \"new\"' >a.toml; " + byFile, 64, "not use " + dir + "/new");
    }

    @Test
    void restartLeavesANodeInTheForegroundToItsSupervisor() {
        succeed(node + " --ready-file ready >messages 2>&1 </dev/null &"
                + " until [ -e ready ]; do kill -0 $! || exit; done");
        assertFails(restart, 64, "systemctl restart raftd");
    }

    @Test
    void portsOfTheRunningNodeHinderNoRestart() {
        environment.merge(
                "RAFTD_JAVA_OPTS",
                " -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:"
                        + FreePorts.one(),
                String::concat);
        String metrics = " --metrics-listen 127.0.0.1:" + FreePorts.one();
        succeed(start + metrics);
        List<Long> before = nodes();
        assertFails(restart + " --history never", 2, "'never'");
        succeed(restart.replace("--listen " + address, "--listen 127.0.0.1:" + FreePorts.one())
                + metrics);
        assertThat(nodes()).hasSize(1).isNotEqualTo(before);
    }

    @Test
    void clusterFormsAlthoughEachNodeSpellsTheAddressesInItsOwnWay() {
        String second = "localhost:" + FreePorts.one();
        String padded = address.replace("127.0.0.1", "127.000.000.001");
        String common = " --autopilot --pid-file " + dir + "/pid";
        succeed("raftd start --id n1 --data n1 --listen %s --bootstrap n1=%s,n2=%s%s"
                .formatted(address, padded, second.replace("local", "LOCAL"), common));
        succeed("rm pid; raftd start --id n2 --data n2 --listen %s --bootstrap n1=%s,n2=%1$s%s"
                .formatted(second, address, common));
        succeed("raftctl wait healthy --timeout 50s");
        assertThat(succeed("raftctl member show " + second).out()).contains("n2");
        assertThat(succeed("raftctl member reconfigure n1=" + address + ",n2=" + second)
                        .out())
                .isEqualTo("unchanged\n");
        assertThat(succeed("raftctl member update n1 " + address).out()).isEqualTo("unchanged\n");
    }

    @Test
    void nodeThatIsListedElsewhereSaysWhyItFormsNoCluster() {
        String elsewhere = "127.0.0.1:" + FreePorts.one();
        assertThat(succeed(start.replace("n1=" + address, "n1=" + elsewhere) + " --autopilot")
                        .err())
                .contains("lists n1 at " + elsewhere + ", not at " + address + ", so this node");
    }
}
