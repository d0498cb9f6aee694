package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks how lists and numbers appear in sentences. */
class PhrasesTest {
    @Test
    void joinsLists() {
        assertThat(Phrases.and(List.of("n1"))).isEqualTo("n1");
        assertThat(Phrases.or(List.of("n1", "n2", "n3"))).isEqualTo("n1, n2 or n3");
    }

    @Test
    void roundsSizes() {
        assertThat(LongStream.of(0, 1014, 1126, 1 << 20, 78L << 30).mapToObj(Phrases::size))
                .containsExactly("0 B", "1014 B", "1.1 KiB", "1 MiB", "78 GiB");
        assertThat(Phrases.sizeOf(168 << 20, 390 << 20)).isEqualTo("168 of 390 MiB");
        assertThat(Phrases.sizeOf(25 << 10, 2L << 30)).isEqualTo("25 KiB of 2 GiB");
        assertThat(Phrases.sizeOf(0, 2L << 30)).isEqualTo("0 of 2 GiB");
    }

    @Test
    void roundsTimes() {
        assertThat(LongStream.of(280, 1500, 60_000, 252_000, 3_600_000, 273_600_000)
                        .mapToObj(Phrases::duration))
                .containsExactly("280 ms", "1.5 s", "60 s", "4m12s", "1h", "3d4h");
        assertThat(LongStream.of(48, 999, 4120, 9990, 238_591).mapToObj(Phrases::latency))
                .containsExactly("0.05 ms", "1.0 ms", "4.1 ms", "10 ms", "239 ms");
    }
}
