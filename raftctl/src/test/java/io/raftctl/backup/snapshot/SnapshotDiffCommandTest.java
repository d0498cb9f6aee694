package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code raftctl snapshot diff} prints. */
class SnapshotDiffCommandTest {
    private final Cli cli = new Cli().with("RAFTCTL_ENDPOINTS", "no address");
    private final List<Txn.Range> asked = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    private String a = "";
    private String b = "";

    @BeforeEach
    void save() throws IOException {
        a = save("a", new SampleLog(new UUID(3, 3)).put("gone", ""));
        b = save(
                "b",
                new SampleLog(new UUID(3, 3))
                        .put("a", "value")
                        .put("c", "x".repeat(41))
                        .put("new\033[2J", "1\n2"));
    }

    private String save(String name, SampleLog log) throws IOException {
        return Files.write(dir.resolve(name), SampleSnapshot.of(log).bytes()).toString();
    }

    @Test
    void tableListsOnlyKeysWhoseValueDiffers() {
        Result result = cli.run("snapshot", "diff", a, b);
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("""
                TYPE     KEY         BEFORE  AFTER
                changed  c           -3      xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx...
                deleted  gone        ""      -
                added    new\\x1b[2J  -       1\\x0a2
                """);
        assertThat(result.err())
                .isEqualTo("From " + a + " (revision 4) to " + b + " (revision 6):\n"
                        + "  1 added, 1 changed, 1 deleted, 2 unchanged\n");
        assertThat(cli.run("snapshot", "diff", a, b, "--prefix=c", "-o", "wide").out())
                .isEqualTo("""
                        TYPE     KEY  EXPIRING  BEFORE  AFTER
                        changed  c    no        -3      xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                        """);
    }

    @Test
    void jsonHasTheRowsAndTheCounts() {
        String row = """
                "type":"deleted","key":"gone","keyBase64":"Z29uZQ==","before":{"value":"",\
                "valueBase64":"","createRevision":4,"modRevision":4,"version":1,"expiring":false},\
                "after":null}""";
        Result lines = cli.run("snapshot", "diff", a, b, "--prefix=g", "-o", "jsonl");
        assertThat(lines.out()).isEqualTo("{\"schema\":1," + row + "\n");
        assertThat(lines.err()).isEmpty();
        assertThat(cli.run("snapshot", "diff", a, b, "--prefix=g", "-o", "json").out())
                .isEqualTo("""
                        {"schema":1,"differences":[{%s],"added":0,"changed":0,"deleted":1,\
                        "unchanged":0,"prefix":"g",\
                        "before":{"file":"%s","clusterId":"%4$s","revision":4},\
                        "after":{"file":"%s","clusterId":"%4$s","revision":6}}
                        """.formatted(row, a, b, new UUID(7, 7)));
    }

    @Test
    void prefixThatMatchesNothingDoesNotPassForEqual() {
        assertThat(cli.run("snapshot", "diff", a, b, "--prefix=g*").err())
                .endsWith("Neither side has a key with the prefix 'g*'; in a prefix, * is not a"
                        + " wildcard\n");
    }

    /** Answers with a page of one expiring key at revision 40, and then with {@code second}. */
    private Result diffWithCluster(Response.Builder second) {
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(OpCase.TXN, (node, request, body) -> {
                asked.add(request.getTxn().getThen(0).getRange());
                Response.Builder first = Response.newBuilder();
                first.getTxnBuilder()
                        .addResultsBuilder()
                        .setRevision(40)
                        .setMore(true)
                        .addItemsBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setLease(5);
                return Answer.of(asked.size() == 1 ? first : second);
            });
            return cluster.cli().run("snapshot", "diff", a);
        }
    }

    @Test
    void readsTheClusterAtOneRevision() {
        Response.Builder last = Response.newBuilder();
        last.getTxnBuilder().addResultsBuilder().setRevision(41);
        Result result = diffWithCluster(last);
        assertThat(asked).allMatch(Txn.Range::getHold);
        assertThat(asked).map(Txn.Range::getRevision).containsExactly(0L, 40L);
        assertThat(result.err())
                .contains(
                        " to the cluster (revision 40):\n",
                        "0 added, 1 changed, 3 deleted (1 expiring key among them), 0 unchanged\n",
                        "The two sets of keys are from different clusters: 00000000 and ");
    }

    @Test
    void lostRevisionIsAnErrorAndNoDeletion() {
        Response.Builder lost =
                Answer.failed(ErrorCode.NOT_FOUND, "revision 40 is gone").response();
        lost.getRejectionBuilder().setCause(Rejection.Cause.COMPACTED);
        Result result = diffWithCluster(lost);
        assertThat(result.exit()).isEqualTo(7);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .contains(
                        "the output is incomplete: cannot read the remaining keys at revision 40",
                        "snapshot save FILE");
    }
}
