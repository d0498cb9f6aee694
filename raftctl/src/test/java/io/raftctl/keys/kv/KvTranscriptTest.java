package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Txn;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the errors and tables that {@code raftctl kv} prints with the expected output, which is
 * stored in transcript files.
 */
class KvTranscriptTest {
    private final FakeCluster cluster = new FakeCluster();
    private final GoldenTranscript transcript =
            new GoldenTranscript().replacing("2>   127.0.0.1:.*\n", "");

    @AfterEach
    void close() {
        cluster.close();
    }

    private void answer(OpCase op, Answer answer) {
        cluster.on(op, (node, request, body) -> answer);
    }

    private void run(String command) {
        transcript.run(cluster.cli(), command.split(" ", -1));
    }

    @Test
    void explainsFailedRequests() {
        cluster.expectTimeouts();
        answer(OpCase.GET, Answer.failed(ErrorCode.NOT_FOUND, ""));
        run("kv get greting");
        Answer different = Answer.failed(ErrorCode.COMPARE_FAILED, "");
        answer(OpCase.COMPARE_AND_SET, different);
        run("kv cas greeting --expect hello hi");
        different.response().getGotBuilder().setVersion(2).setModRevision(7);
        run("kv cas greeting --expect hello hi");
        run("kv cas it's --absent hi");
        run("kv put greeting");
        run("kv put greeting --file missing.txt");
        transcript.run(cluster.cli().stdin("x".repeat((1 << 20) + 1)), "kv", "put", "big", "-");
        answer(OpCase.GET, Answer.failed(ErrorCode.NO_QUORUM, "no quorum"));
        run("kv get greeting");
        answer(OpCase.PUT, Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "the leader changed"));
        transcript.replacing("(no result within 2 s): .*", "$1: CAUSE");
        run("kv put greeting hi");
        transcript.verify("kv-errors");
    }

    @Test
    void explainsWhyValueCannotBeIncremented() {
        answer(OpCase.INCREMENT, Answer.failed(ErrorCode.FAILED, "the node's own reason"));
        for (String value : List.of(
                "hello", "5\n", " 5", "+7", "007", "9".repeat(20), "" + Long.MAX_VALUE, "1")) {
            answer(
                    OpCase.GET,
                    new Answer(Response.newBuilder(), value.getBytes(StandardCharsets.UTF_8)));
            run("kv incr n");
        }
        run("kv incr n --step 3");
        run("kv incr n 2 --by 3");
        run("kv incr -3");
        transcript.verify("kv-incr");
    }

    @Test
    void explainsPrefixesAndFilesOfOtherShapes() {
        answer(OpCase.GET, Answer.failed(ErrorCode.NOT_FOUND, ""));
        answer(OpCase.DELETE, Answer.of(Response.newBuilder()));
        answer(OpCase.SCAN, Answer.of(Response.newBuilder()));
        for (String verb : List.of("get", "del", "scan")) {
            run("kv " + verb + " app/");
            run("kv " + verb + " app/*");
        }
        run("kv del app/*.tmp");
        String line = "{\"key\":\"a\",\"value\":\"1\"}";
        for (String file :
                List.of("[" + line + "]", line + ",", line.replace("}", ", }"), "{\n}")) {
            transcript.run(cluster.cli().stdin(file), "kv", "import", "-");
        }
        transcript.run(cluster.cli().stdin(""), "kv", "import", "-");
        transcript.run(cluster.cli().stdin(""), "kv", "import", "-q");
        transcript.verify("kv-slips");
    }

    @Test
    void importSaysHowFarItGot() {
        cluster.on(OpCase.TXN, (node, request, body) -> {
            if (request.getTxn().getThenCount() > 1) {
                return Answer.failed(ErrorCode.TOO_LARGE, "one key at a time");
            }
            Txn.Op first = request.getTxn().getThen(0);
            if (first.getPut().getValue().toStringUtf8().equals("2")) {
                return Answer.failed(ErrorCode.STATE_FULL, "the store is full");
            }
            Response.Builder response = Response.newBuilder();
            response.getTxnBuilder().addResultsBuilder().getTxnBuilder().setFailedCompare(0);
            return Answer.of(response);
        });
        String line = "{\"key\":\"a\",\"value\":\"1\"}\n";
        transcript.run(
                cluster.cli().stdin(line + "{\"key\":\"b\",\"value\":\"2\"}\n"), "kv", "import");
        transcript.verify("kv-import");
    }

    @Test
    void scanDistinguishesEmptyValue() {
        Response.Builder response = Response.newBuilder();
        for (String value : List.of("", "-", "\"\"")) {
            response.getPageBuilder()
                    .addItemsBuilder()
                    .setKey(ByteString.copyFromUtf8("length" + value.length()))
                    .setValue(ByteString.copyFromUtf8(value));
        }
        answer(OpCase.SCAN, Answer.of(response));
        run("kv scan");
        transcript.verify("kv-scan");
    }
}
