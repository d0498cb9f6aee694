package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the audit trail under a flood of access events. The events must be counted, and must not
 * hide an administrator's action.
 */
class AuditTrailTest {
    private final List<String> events = new ArrayList<>();
    private final AuditTrail trail = new AuditTrail(
            (type, fields) -> events.add(
                    type.word() + " " + fields.get("action") + " " + fields.get("count")),
            true);

    @Test
    void recordsTheFirstEventAtOnceAndCountsRepetitions() {
        for (int i = 0; i < 1000; i++) {
            trail.record(null, "10.0.0.9", "connect", ErrorCode.DENIED, null);
        }
        assertThat(events).containsExactly("access connect 1");
        trail.flush();
        trail.flush();
        assertThat(events).containsExactly("access connect 1", "access connect 999");
    }

    @Test
    void openDashboardLeavesTwoEventsInManyPeriods() {
        String action = Actions.of(
                Request.newBuilder().setLogRead(LogRead.getDefaultInstance()).build());
        for (int i = 0; i < AuditTrail.LOG_READ_PERIODS; i++) {
            trail.record(null, "10.0.0.9", action, ErrorCode.OK, null);
            assertThat(events).containsExactly("access log read 1");
            trail.endPeriod();
        }
        assertThat(events).containsExactly("access log read 1", "access log read 59");
    }

    @Test
    void refusedLogReadsAreRecordedInEveryPeriod() {
        for (int i = 0; i < 3; i++) {
            trail.record(null, "10.0.0.9", "log read", ErrorCode.DENIED, null);
            trail.endPeriod();
        }
        assertThat(events).hasSize(3);
    }

    @Test
    void dropsOnlyRefusalsAndCountsThem() {
        for (int i = 0; i < AuditTrail.MAX_CONNECTS + 5; i++) {
            trail.record(null, "10.0.0." + i, "connect", ErrorCode.DENIED, null);
        }
        for (int i = AuditTrail.MAX_CONNECTS; i < AuditTrail.MAX_DISTINCT + 2; i++) {
            trail.record("web", "10.0.0." + i, "put", ErrorCode.DENIED, null);
        }
        trail.record(null, "10.0.0.1", "member remove n2", ErrorCode.OK, null);
        trail.flush();
        assertThat(events)
                .hasSize(AuditTrail.MAX_DISTINCT + 2)
                .endsWith("access member remove n2 1", "access_dropped null 7");
    }
}
