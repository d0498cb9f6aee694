package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.TextStyle;
import io.raftctl.lab.bench.ReadBackCheck.Verification;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Checks the exact text of the reports and errors that {@code raftctl bench} prints. */
class BenchTranscriptTest {
    private static final String PUT = "put --keys 5 --distribution sequential --duration 20ms";

    private final GoldenTranscript transcript = new GoldenTranscript()
            .replacing("\\d+( writes|/s)", "N$1")
            .replacing("(p50|p99|max) [\\d.]+ m?s", "$1 N ms");

    private void run(FakeCluster cluster, String words) {
        transcript.run(cluster.cli(), ("bench " + words).split(" ", -1));
    }

    @Test
    void printsReportsAndExplainsMistakes() {
        try (FakeCluster cluster = new FakeCluster()) {
            FakeBenchStore store = new FakeBenchStore(cluster);
            run(cluster, PUT);
            run(cluster, PUT + " --keep");
            run(cluster, "put --size 1GiB");
            run(cluster, "put --inflight 1");
            run(cluster, "put --keys 0");
            run(cluster, "put --every 1s -o json");
            transcript.comment("deletes fail");
            cluster.on(
                    OpCase.DELETE,
                    (node, request, body) -> Answer.failed(ErrorCode.FAILED, "disk error"));
            run(cluster, PUT);
            transcript.comment("the user has a key that bench would write");
            store.put("bench/00000000000003", new byte[] {'x'});
            run(cluster, "put");
        }
        transcript.verify("bench");
    }

    @Test
    void reportHasMillisecondsAndAsciiDigitsInAnyLocale() {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(3500, 900);
        latencies.recordValueWithCount(50_000, 99);
        latencies.recordValue(97_000);
        Duration time = Duration.ofSeconds(10);
        LoadPlan plan = LoadPlan.closed("put", 64, false, time);
        LoadResult result =
                new LoadResult(time.toNanos(), 86_930, 86_930, 0, 0, 0, null, latencies);
        TextPage page = new TextPage(new TextStyle(false, true, false));
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG"));
        try {
            IntervalReport.between(plan, 0, null, result).text(page);
            new LoadReport(plan, result, new Verification(9996, false, 0, 0, 0, null, null), true)
                    .text(page);
        } finally {
            Locale.setDefault(before);
        }
        assertThat(page).hasToString("""
                86930 writes in 10 s, 8693/s; 0 failed, 0 with unknown outcome
                put: 86930 writes in 10 s, 8693/s; p50 3.5 ms, p99 50 ms, max 97 ms
                Verified 9996 keys: no errors. The keys remain in the cluster, under bench/.
                """);
    }
}
