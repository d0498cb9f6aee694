package io.raftctl.keys.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the timing of {@code raftctl lock}: how often the holder renews the lock, and when the
 * holder's command gets SIGTERM and SIGKILL if the renewals fail.
 */
class LockTimesTest {
    @ParameterizedTest
    @CsvSource({
        "15, 5, 5000, 10000, 14250, 15000",
        "600, 5, 200000, 565000, 570000, 600000",
        "8, 5, 1000, 3000, 7600, 8350",
        "3, 0, 1000, 2850, 2850, 3600"
    })
    void renewalTermKillAndExpiryComeInThisOrder(
            int ttl, int grace, int renew, int term, int kill, int expire) {
        LockTimes times = new LockTimes(Duration.ofSeconds(ttl), Duration.ofSeconds(grace));
        assertThat(times.renewEvery()).hasMillis(renew);
        assertThat(times.termAfter()).hasMillis(term);
        assertThat(times.killAfter()).hasMillis(kill);
        assertThat(times.expireAfter()).hasMillis(expire);
    }

    @Test
    void errorSaysWhichValueIsADefault() {
        assertThatThrownBy(() -> LockTimes.of(Duration.ofSeconds(5), null))
                .hasMessage("the default --grace of 5s must be at least 500ms shorter than"
                        + " --ttl 5s");
        assertThatThrownBy(() -> LockTimes.of(null, Duration.ofSeconds(20)))
                .hasMessage("--grace 20s must be at least 500ms shorter than the default"
                        + " --ttl of 15s");
    }
}
