package io.raftctl.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests how bytes, sizes, durations and times are formatted for display. */
class TextTest {
    @Test
    void escapesControlCharactersAndInvalidUtf8() {
        assertThat(printable("plain é 世")).isEqualTo("plain é 世");
        assertThat(printable("\033[2J\r\n\t\0")).isEqualTo("\\x1b[2J\\x0d\\x0a\\x09\\x00");
        assertThat(printable("a\\b")).isEqualTo("a\\b");
        assertThat(printable("\\x1b")).isEqualTo("\\x5cx1b");
        assertThat(printable("👩\u200d💻")).isEqualTo("👩\u200d💻");
        assertThat(printable("\u009b1m\u202e")).isEqualTo("\\xc2\\x9b1m\\xe2\\x80\\xae");
        assertThat(Text.printable(new byte[] {'a', (byte) 0xff, 7})).isEqualTo("a\\xff\\x07");
    }

    private static String printable(String text) {
        return Text.printable(text.getBytes(UTF_8));
    }

    @Test
    void formatsSizesInBinaryUnits() {
        assertThat(Text.size(0)).isEqualTo("0B");
        assertThat(Text.size(1023)).isEqualTo("1023B");
        assertThat(Text.size(1024)).isEqualTo("1KiB");
        assertThat(Text.size(64 << 20)).isEqualTo("64MiB");
        assertThat(Text.size(Long.MAX_VALUE)).isEqualTo("8EiB");
    }

    @Test
    void roundDurationsHaveOneUnit() {
        assertThat(Text.duration(0)).isEqualTo("0ms");
        assertThat(Text.duration(999)).isEqualTo("999ms");
        assertThat(Text.duration(119_000)).isEqualTo("119s");
        assertThat(Text.duration(120_000)).isEqualTo("2m");
        assertThat(Text.duration(7_200_000)).isEqualTo("2h");
        assertThat(Text.duration(172_800_000)).isEqualTo("2d");
    }

    @Test
    void exactDurationsAreNotRounded() {
        assertThat(Text.exactly(990)).isEqualTo("990ms");
        assertThat(Text.exactly(2000)).isEqualTo("2s");
        assertThat(Text.exactly(2001)).isEqualTo("2001ms");
        assertThat(Text.exactly(90_000)).isEqualTo("90s");
        assertThat(Text.exactly(120_000)).isEqualTo("2m");
    }

    @Test
    void timesAreInUtcWithMilliseconds() {
        assertThat(Text.time(0)).isEqualTo("1970-01-01T00:00:00.000Z");
        assertThat(Text.time(1_700_000_000_120L)).isEqualTo("2023-11-14T22:13:20.120Z");
    }
}
