package io.raftctl.storage.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the table of leases in the heap and in its temporary file. */
class LeaseTimesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 1000, 300_000})
    void findsEveryLeaseAndNoOther(int count, @TempDir Path scratch) {
        LeaseTimes times = new LeaseTimes(scratch);
        for (int i = 1; i <= count; i++) {
            times.add(2L * i, i);
        }
        times.add(-1, 7);
        times.seal();
        for (int i = count; i > 0; i -= 997) {
            assertThat(times.get(2L * i)).isEqualTo(i);
            assertThat(times.get(2L * i + 1)).isNull();
        }
        assertThat(times.get(-1)).isEqualTo(7);
        assertThat(scratch).isEmptyDirectory();
    }
}
