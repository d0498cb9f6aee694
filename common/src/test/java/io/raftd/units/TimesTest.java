package io.raftd.units;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.text.InvalidInputException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of the times that people type and that raftctl prints. */
class TimesTest {
    private static final Instant NOW = Instant.parse("2027-03-13T20:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            03:20:07Z                    | 2027-03-13T03:20:07Z
            19:40:06.244                 | 2027-03-13T19:40:06.244Z
            9:05 utc                     | 2027-03-13T09:05:00Z
            01:00+09:00                  | 2027-03-13T16:00:00Z
            03-12 21:40:02.404Z          | 2027-03-12T21:40:02.404Z
            2026-12-18                   | 2026-12-18T00:00:00Z
            2026-12-18  10:00            | 2026-12-18T10:00:00Z
            2026-12-18t10:00             | 2026-12-18T10:00:00Z
            2026-12-18 10:00:00Z         | 2026-12-18T10:00:00Z
            2026-12-18T10:00:00.001Z     | 2026-12-18T10:00:00.001Z
            2026-12-18 10:00:00,5 +0100  | 2026-12-18T09:00:00.500Z
            now                          | 2027-03-13T20:00:00Z
            Today                        | 2027-03-13T00:00:00Z
            yesterday 23:00              | 2027-03-12T23:00:00Z
            5 minutes ago                | 2027-03-13T19:55:00Z
            -5m                          | 2027-03-13T19:55:00Z
            1d                           | 2027-03-12T20:00:00Z
            1h30m                        | 2027-03-13T18:30:00Z
            1800000000                   | 2027-01-15T08:00:00Z
            1800000000123                | 2027-01-15T08:00:00.123Z
            """)
    void parsesTimes(String text, Instant expected) {
        assertThat(Times.parse(text, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "Z", "soon", "01/02/2027", "2027-02-30", "25:00", "10:00 CET", "20270313"
            })
    void rejectsInvalidAndAmbiguousTimes(String text) {
        var error = catchThrowableOfType(InvalidInputException.class, () -> Times.parse(text, NOW));
        assertThat(error).hasMessage("'" + text + "' is not a valid time");
        assertThat(error.next())
                .isEqualTo("use a duration such as 24h, or a timestamp such as"
                        + " 2027-03-13T00:00:00Z");
    }

    @Test
    void smallNumberNeedsUnit() {
        assertThatThrownBy(() -> Times.parse("5", NOW)).hasMessage("'5' has no unit");
    }

    @ParameterizedTest
    @CsvSource({
        "23:50, 00:10, 2027-01-01T23:50:00Z, 2027-01-02T00:10:00Z",
        "22:00, 23:00, 2027-01-01T22:00:00Z, 2027-01-01T23:00:00Z",
        "02:50, 00:10, 2027-01-02T02:50:00Z, 2027-01-03T00:10:00Z",
        "03:30+01, now, 2027-01-02T02:30:00Z, 2027-01-02T03:00:00Z",
        "12-31 21:40:02Z, 01-01, 2026-12-31T21:40:02Z, 2027-01-01T00:00:00Z",
        "02-29, 03-01, 2024-02-29T00:00:00Z, 2024-03-01T00:00:00Z",
        "today 23:50, 23:55, 2027-01-02T23:50:00Z, 2027-01-02T23:55:00Z",
        "2d, 02:00, 2026-12-31T03:00:00Z, 2027-01-02T02:00:00Z"
    })
    void completesTheEndsOfARange(String since, String until, Instant from, Instant to) {
        Instant now = Instant.parse("2027-01-02T03:00:00Z");
        assertThat(Times.parseStart(since, now)).isEqualTo(from);
        assertThat(Times.parseEnd(until, since, now)).isEqualTo(to);
    }
}
