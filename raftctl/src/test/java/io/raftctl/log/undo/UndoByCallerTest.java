package io.raftctl.log.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests {@code undo --by} on a log from before nodes recorded who made a write. */
class UndoByCallerTest {
    @Test
    void entryThatNamesNoCallerIsNotPassedOver() {
        UUID session = UUID.fromString("abcdef01-0000-0000-0000-000000000001");
        SampleLog log = new SampleLog(new UUID(3, 3)).putIn(session);
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(OpCase.BARRIER, (_, _, _) -> Answer.of(Response.newBuilder()));
            cluster.on(OpCase.ARCHIVE_READ, (_, request, _) -> {
                Response.Builder response = Response.newBuilder();
                response.getArchiveBuilder().setFirstIndex(1).setLastIndex(log.lastIndex());
                long from = request.getArchiveRead().getLog().getFrom();
                return from == 0 ? Answer.of(response) : new Answer(response, log.records(from));
            });

            Cli.Result result = cluster.cli()
                    .run("undo --index 5..6 --by abcdef01 --by alice --dry-run".split(" "));

            assertThat(result.err()).contains("entry 5 has no recorded client name", "omit --by");
            assertThat(result.exit()).isEqualTo(6);
        }
    }
}
