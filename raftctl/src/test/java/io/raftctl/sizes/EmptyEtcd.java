package io.raftctl.sizes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.ProcessCluster;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An etcd without keys, whose revision is high enough for {@code raftctl export etcd}. */
final class EmptyEtcd implements AutoCloseable {
    private final Path directory;
    private final String address;
    private final String peerUrl;
    private @Nullable Process server;

    EmptyEtcd(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        address = "127.0.0.1:" + FreePorts.one();
        peerUrl = "http://127.0.0.1:" + FreePorts.one();
    }

    String address() {
        return address;
    }

    /** Starts etcd twice, because only a restore can raise its revision. */
    void start() {
        serve("first");
        assertThat(run("etcdctl", "--endpoints " + address + " snapshot save empty.db"))
                .isZero();
        close();
        assertThat(run(
                        "etcdutl",
                        "snapshot restore empty.db --bump-revision 1000000000 --mark-compacted "
                                + member("second")))
                .isZero();
        serve("second");
    }

    private String member(String data) {
        return "--data-dir %s --initial-cluster default=%s --initial-advertise-peer-urls %s"
                .formatted(data, peerUrl, peerUrl);
    }

    private void serve(String data) {
        server = launch(
                Trials.ETCD,
                member(data) + " --quota-backend-bytes 8000000000 --listen-peer-urls " + peerUrl
                        + " --listen-client-urls http://" + address
                        + " --advertise-client-urls http://" + address);
        await().atMost(ProcessCluster.BOUND)
                .until(() -> run("etcdctl", "--endpoints " + address + " endpoint health") == 0);
    }

    private int run(String tool, String words) {
        return launch(Path.of(Trials.ETCD).resolveSibling(tool).toString(), words)
                .onExit()
                .join()
                .exitValue();
    }

    private Process launch(String program, String words) {
        return Subprocess.of(program)
                .with(words.split(" "))
                .in(directory)
                .mergeErrors()
                .appendOutput(directory.resolve("output"))
                .start();
    }

    @Override
    public void close() {
        if (server != null) {
            Subprocess.kill(server);
        }
    }
}
