package io.raftctl.health.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftd.names.TaskState;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import org.junit.jupiter.api.Test;

/** Tests that {@code raftctl doctor} reports what the autopilot cannot do by itself. */
class AutopilotCheckTest {
    private final FactsFixture fixture = new FactsFixture();

    private void task(TaskState state) {
        fixture.node(
                "n1",
                status -> status.clearAutopilotTasks()
                        .addAutopilotTasks(Status.AutopilotTask.newBuilder()
                                .setNode(MemberInfo.newBuilder()
                                        .setNode("n4")
                                        .setAddress("10.0.0.4:7001"))
                                .setAction("add")
                                .setState(state.word())
                                .setReason("n4 is too small")));
    }

    @Test
    void reportsOnlyATaskThatIsBlocked() {
        task(TaskState.WAITING);
        assertThat(fixture.codes()).isEmpty();
        task(TaskState.BLOCKED);
        assertThat(fixture.finding(FindingCode.AUTOPILOT_BLOCKED).message())
                .contains("add n4", "n4 is too small");
    }

    @Test
    void namesTheNodeThatKeepsAnAdmittedLearnerFromItsVote() {
        fixture.node("n3", status -> status.setStaging(true).setAutopilot(true));
        assertThat(fixture.finding(FindingCode.AUTOPILOT_BLOCKED).message())
                .isEqualTo("n3 is waiting to become a voter, but n1 runs without --autopilot");
        fixture.node("n1", status -> status.setAutopilot(true));
        assertThat(fixture.codes()).isEmpty();
    }

    @Test
    void reportsAJoinListWithoutAnotherMember() {
        fixture.node("n2", status -> status.addJoin(status.getAddress()).addJoin("127.0.0.1:7009"));
        assertThat(fixture.codes()).isEmpty();
        fixture.all(status -> status.setAutopilot(true));
        assertThat(fixture.finding(FindingCode.STALE_JOIN).nodes()).containsExactly("n2");
        fixture.node("n2", status -> status.addJoin(FactsFixture.member("n3").getAddress()));
        assertThat(fixture.codes()).isEmpty();
    }
}
