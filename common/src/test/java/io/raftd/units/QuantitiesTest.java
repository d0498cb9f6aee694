package io.raftd.units;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.text.InvalidInputException;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of durations, sizes and integers as people type them. */
class QuantitiesTest {
    @ParameterizedTest
    @CsvSource({
        "0,0",
        "0s,0",
        "500MS,500",
        "1.5s,1500",
        ".5s,500",
        "' 10 s ',10000",
        "10\u00a0sec,10000",
        "1h30m,5400000",
        "1 hour 30 min,5400000",
        "1d,86400000",
        "5000000000ms,5000000000"
    })
    void parsesDurations(String text, long ms) {
        assertThat(Quantities.duration(text)).hasMillis(ms);
    }

    @ParameterizedTest
    @CsvSource({
        "5,has no unit,5s",
        "2000,has no unit,2000ms or 2000s",
        "'',is not a duration,1.5s",
        "'1,5s',is not a duration,1.5s",
        "1h30,is not a duration,1h30m",
        "1m1m,is not a duration,2m",
        "-1s,is not a duration,2m",
        "1.000ms,is not a duration,500ms",
        "1.2.3s,is not a duration,2m",
        "0s,is too short,1ms",
        "1000000000s,is too long,999999999s",
        "99999999999999999999d,is too long,999999999s"
    })
    void explainsInvalidTimeouts(String text, String problem, String next) {
        assertRejected(Quantities::positiveDuration, text, problem, next);
    }

    @ParameterizedTest
    @CsvSource({
        "1_000,1000",
        "7 B,7",
        "64KiB,65536",
        "64k,65536",
        "64 mib,67108864",
        "64Mi,67108864",
        "64MB,64000000",
        "1.5GiB,1610612736",
        "1.1KiB,1126",
        "1TiB,1099511627776"
    })
    void parsesSizes(String text, long bytes) {
        assertThat(Quantities.bytes(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "1.000,is not a size",
        "1 000,is not a size",
        "1e6,is not a size",
        "-1,is not a size",
        "MiB,is not a size",
        "999999999999GiB,is too large",
        "999999999999.5GiB,is too large"
    })
    void explainsInvalidSizes(String text, String problem) {
        assertRejected(Quantities::bytes, text, problem, "64KiB");
    }

    @ParameterizedTest
    @CsvSource({"010,10", "+7,7", "' -5 ',-5", "1_000,1000"})
    void parsesIntegers(String text, long number) {
        assertThat(Quantities.integer(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "'1,000',is not an integer,1000",
        "1.5,is not an integer,digits",
        "9223372036854775808,is out of range,18 digits"
    })
    void explainsInvalidIntegers(String text, String problem, String next) {
        assertRejected(Quantities::integer, text, problem, next);
    }

    private static void assertRejected(
            Consumer<String> parser, String text, String problem, String next) {
        var error = catchThrowableOfType(InvalidInputException.class, () -> parser.accept(text));
        assertThat(error).hasMessage("'" + text + "' " + problem);
        assertThat(error.next()).contains(next);
    }
}
