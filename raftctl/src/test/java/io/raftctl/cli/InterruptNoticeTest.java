package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.Main;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.testing.Subprocess;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a raftctl process reports on SIGINT while its write is unanswered. */
@Tag("slow")
class InterruptNoticeTest {

    @Test
    void warnsThatThePendingWriteMayTakeEffect(@TempDir Path dir) throws Exception {
        Semaphore received = new Semaphore(0);
        Semaphore finished = new Semaphore(0);
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(OpCase.PUT, (node, request, body) -> {
                received.release();
                finished.acquireUninterruptibly();
                finished.release();
                return FakeNode.Answer.failed(ErrorCode.FAILED, "too late");
            });
            Path err = dir.resolve("err");
            Process put = startPut(cluster, err);
            try {
                assertThat(received.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
                Subprocess.of("sh", "-c", "kill -INT " + put.pid()).succeed();
                assertThat(Subprocess.exitCode(put)).isEqualTo(130);
                assertThat(err)
                        .content()
                        .containsOnlyOnce("it may still take effect")
                        .contains("next: check whether")
                        .doesNotContain("nothing changed");
            } finally {
                finished.release();
                put.destroyForcibly();
            }
        }
    }

    private static Process startPut(FakeCluster cluster, Path err) {
        // A build that runs in the background ignores SIGINT, and its children inherit that.
        return Subprocess.of("env", "--default-signal=INT")
                .with(Subprocess.java(Main.class))
                .with("--endpoints=" + cluster.endpoints(), "--tls=off", "--timeout=2m")
                .with("kv", "put", "k", "v")
                .errors(err)
                .start();
    }
}
