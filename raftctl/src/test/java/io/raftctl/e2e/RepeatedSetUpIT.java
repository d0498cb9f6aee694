package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.process.Host;
import io.raftd.testing.FreePorts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a script that sets up a secured cluster twice. */
@Tag("launchers")
class RepeatedSetUpIT extends ScriptedNode {
    private static final String SET_UP = """
        set -e
        raftctl tls init pki $NODES
        raftctl tls node pki n4=$N4
        raftctl tls client pki web --role writer
        raftctl context add test -e ${NODES##*=} --tls pki/admin
        raftctl context use test
        for node in $(echo $NODES | tr , ' '); do
            id=${node%=*}
            raftd start --id $id --listen ${node#*=} --data $id --tls pki/$id \\
                --bootstrap $NODES --pid-file "$PWD/$id.pid" >&2
        done
        raftctl --context test wait healthy --timeout 60s >&2
        raftctl --context test shell --yes <<EOF
        member reconfigure n1,n2,n3
        member add n3 ${NODES##*=}
        user add root:secret
        user add app:secret
        role add app
        role grant-permission app readwrite app/ --prefix
        user grant-role app app
        auth enable
        EOF
        """;

    /** Prints the identity and the time of each file that is not a node's own. */
    private static final String FILES = "find pki contexts.toml -printf '%p %i %T@\\n' | sort";

    private static final List<String> IDS = List.of("n1", "n2", "n3");

    @Override
    List<Long> nodes() {
        return IDS.stream()
                .flatMap(id ->
                        Host.LOCAL.processesWith("--pid-file", dir + "/" + id + ".pid").stream())
                .toList();
    }

    @Test
    void secondRunChangesNothing() {
        environment.put(
                "NODES",
                "n1=" + address + ",n2=127.0.0.1:" + FreePorts.one() + ",n3=127.0.0.1:"
                        + FreePorts.one());
        environment.put("N4", "127.0.0.1:" + FreePorts.one());
        environment.put("RAFTCTL_CONFIG", dir + "/contexts.toml");
        succeed(SET_UP);
        String files = succeed(FILES).out();
        List<Long> nodes = nodes();

        assertThat(succeed(SET_UP).out().lines())
                .hasSize(13)
                .allMatch(line -> line.startsWith("unchanged"));

        assertThat(succeed(FILES).out()).isEqualTo(files);
        assertThat(nodes()).hasSize(3).isEqualTo(nodes);
        assertThat(succeed("raftctl __complete members --within 60s --context test")
                        .out()
                        .lines())
                .hasSize(3);
    }

    @Test
    void certificatesFitTheirCaAfterSeveralRunsAtOnce() {
        String init = "raftctl tls init pki n1=db1:7001,n2=db2:7001";
        succeed((init + " & ").repeat(4) + "wait");
        assertThat(succeed(init).out()).startsWith("unchanged");
        assertThat(succeed("rm -r pki/n2; " + init).out())
                .contains("Created certificates for n2")
                .doesNotContain("--accept-plain");
    }
}
