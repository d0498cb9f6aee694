package io.raftd.raft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks what a configuration remembers of a node that keeps failing. */
class RepairsTest {
    private static final long DAY_MS = 86_400_000;

    @Test
    void pauseDoublesFromTheThirdRepairOn() {
        Repairs repairs = new Repairs("n1", 0, 0);
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            pauses.add(repairs.pauseMs() / 1000);
            repairs = repairs.another(repairs.lastMs() + repairs.pauseMs());
        }
        assertThat(pauses).startsWith(0L, 0L, 30L, 60L, 120L).isSorted();
        assertThat(repairs.pauseMs()).isGreaterThan(300 * DAY_MS);
    }

    @Test
    void aDayWithoutAFailureIsANewStart() {
        Repairs often = new Repairs("n1", 4, 1000);
        assertThat(often.remainingMs(61_000)).isEqualTo(60_000);
        assertThat(often.another(DAY_MS).count()).isEqualTo(5);
        assertThat(often.another(2 * DAY_MS).count()).isEqualTo(1);
    }

    @Test
    @Case("S57/operator")
    void lostDisksDoNotPushARemovedIdOut() {
        Member leader = member("n1", -1);
        Member gone = member("n2", -2);
        Configuration c =
                new Configuration(new Configuration.Group(List.of(leader), List.of(gone)), null);
        for (int disk = 0; disk < 2 * Configuration.MAX_REMOVED; disk++) {
            c = c.towards(c.current().of(List.of(leader), List.of(member("n3", disk))), null);
        }
        assertThat(c.removed())
                .hasSize(Configuration.MAX_REMOVED)
                .startsWith(gone.replica())
                .endsWith(member("n3", 2 * Configuration.MAX_REMOVED - 2).replica());
    }

    private static Member member(String id, int disk) {
        return new Member(new ReplicaId(id, new UUID(0, disk)), id + ":1");
    }
}
