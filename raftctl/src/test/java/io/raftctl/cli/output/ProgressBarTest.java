package io.raftctl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text of the progress bar, including its edge cases. */
class ProgressBarTest {
    @ParameterizedTest
    @CsvSource({
        "0,10,[....................]   0%",
        "1,10,[##..................]  10%",
        "999,1000,[###################.]  99%",
        "10,10,[####################] 100%",
        "0,0,[####################] 100%",
        "-1,10,[....................]   0%"
    })
    void hasFixedWidthAndIsFullOnlyWhenDone(long done, long total, String bar) {
        assertThat(ProgressBar.of(done, total)).isEqualTo(bar);
    }
}
