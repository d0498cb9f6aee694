package io.raftd.names;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NamedTest {
    @Test
    void wordsOfANewerNodeAreUnknown() {
        assertThat(EventType.of("vote_sold")).isEqualTo(EventType.UNKNOWN);
        assertThat(EventType.UNKNOWN.concernsElections()).isFalse();
        assertThat(NodeRole.of("witness")).isEqualTo(NodeRole.UNKNOWN);
        assertThat(AlarmCode.of("ON_FIRE")).isEqualTo(AlarmCode.UNKNOWN);
    }

    @Test
    void onlyAlarmsAreInUpperCase() {
        assertThat(EventType.words()).contains("leader_elected").doesNotContain("unknown");
        assertThat(MemberState.REBUILDING.word()).isEqualTo("rebuilding");
        assertThat(AlarmCode.NO_SPACE.word()).isEqualTo("NO_SPACE");
    }
}
