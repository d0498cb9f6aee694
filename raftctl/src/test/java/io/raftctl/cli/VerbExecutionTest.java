package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unusual option values, and what raftctl reports when a command ends with an I/O error. */
class VerbExecutionTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<Request> writes = new CopyOnWriteArrayList<>();

    @BeforeEach
    void acceptWrites() {
        for (OpCase op : List.of(OpCase.PUT, OpCase.COMPARE_AND_SET, OpCase.INCREMENT)) {
            cluster.on(op, (node, request, body) -> {
                writes.add(request);
                return Answer.of(
                        Response.newBuilder().setWritten(Written.newBuilder().setRevision(1)));
            });
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void valueAfterEqualsSignMayLookLikeAnOption() {
        assertThat(cluster.cli().run("kv", "cas", "k", "--expect=-q", "x").exit())
                .isZero();
        assertThat(cluster.cli()
                        .run("kv", "cas", "k", "--expect=-q", "--file", "-y")
                        .err())
                .contains("--file needs a value");
        assertThat(writes)
                .extracting(write -> write.getCompareAndSet().getValue().toStringUtf8())
                .containsExactly("-q");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv put k v", "kv incr k", "member remove n3 --yes"})
    void finishedChangeIsNotReportedAsFailed(String line) throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        Cli.Result result = cluster.cli().run(closed, line.split(" "));
        assertThat(result.exit()).isEqualTo(10);
        assertThat(result.err()).contains("the change was made", "do not repeat");
    }

    @Test
    void explainsIoErrorWithoutClassNames() {
        assertThat(Failure.of(new UncheckedIOException(new AccessDeniedException("/a")))
                        .text())
                .isEqualTo("raftctl: I/O error: /a: Permission denied\n"
                        + "  next: check the path, its permissions and the free disk space");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "playground heal --dir=~/pg",
                "log verify --data-dir=~/d",
                "snapshot verify $HOME/x",
                "kv get k --tls=~/pki"
            })
    void refusesUnexpandedPath(String line) {
        Cli.Result result = cluster.cli().run(line.split(" "));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("raftctl does not expand", "next: write the full path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-help", "kv put k v -help", "kv put k v -host=x", "kv get k -qh"})
    void wordThatOnlyContainsTheShortHelpOptionIsRefused(String line) {
        Cli.Result result = cluster.cli().run(line.split(" "));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
    }
}
