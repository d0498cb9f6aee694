package io.raftd.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class RepeatHintTest {
    @Test
    void commandHasTheSeedAndTheSuite() {
        Properties given = new Properties();
        assertThat(RepeatHint.command("LogTest", "", null, given))
                .isEqualTo("mvn test -Dtest=LogTest");
        given.setProperty("suite", "soak");
        given.setProperty("user.name", "root");
        assertThat(RepeatHint.command("KillIT", "#kills", "-Dseed=7", given))
                .isEqualTo("mvn verify -Dit.test=KillIT#kills -Dseed=7 -Dsuite=soak");
    }
}
