package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.TextStyle;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a benchmark's timing report: the median, the text output and the JSON output. */
class TimingReportTest {
    private static final TimingReport REPORT = new TimingReport(
            "W7", "failover", "Ms", List.of(9L, 3L, 5L), "5 ms", json -> json.put("fault", "kill"));

    @Test
    void theMedianIsOneOfTheTimes() {
        assertThat(TimingReport.median(List.of(9L, 3L, 5L))).isEqualTo(5);
        assertThat(TimingReport.median(List.of(4L, 3L, 2L, 1L))).isEqualTo(3);
        assertThat(TimingReport.median(List.of(7L))).isEqualTo(7);
    }

    @Test
    void textIsOneLine() {
        TextPage page = new TextPage(new TextStyle(false, true, false));
        REPORT.text(page);
        assertThat(page).hasToString("W7: 5 ms\n");
    }

    /** Fields that apply only to throughput benchmarks are present, but null. */
    @Test
    void jsonIsOneObject() {
        assertThat(Json.object(REPORT::json))
                .isEqualTo("{\"schema\":1,\"op\":\"failover\",\"workload\":\"W7\","
                        + "\"clients\":null,\"inflight\":null,\"sizeBytes\":null,"
                        + "\"durationMs\":null,\"ops\":null,\"opsPerSecond\":null,"
                        + "\"errors\":null,\"unknown\":null,\"latency\":null,"
                        + "\"trialsMs\":[9,3,5],\"medianMs\":5,\"fault\":\"kill\"}");
    }
}
