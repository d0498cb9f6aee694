package io.raftd.node.autopilot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.names.TaskState;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.MembershipChange;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.quorum.Capacity;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the autopilot lets no process take the place of one that still answers. */
class RivalsTest {
    private static final Member LEADER = member("n1", 1, "a:1");
    private static final Member OTHER = member("n2", 2, "b:1");
    private static final Member OLD = member("n3", 3, "c:1");
    private static final Member EMPTY = member("n3", 4, "d:1");
    private static final Member COPY = new Member(OLD.replica(), "e:1");
    private static final int SILENCE_TICKS = (int) (Rules.SILENCE_MS / Discovery.TICK_MS);

    private final Applicants applicants = new Applicants();
    private boolean claimed;
    private Configuration configuration =
            Configuration.of(List.of(LEADER, OTHER, OLD)).atLevel(4);

    /** The ways in which the leader can learn that the old process answers. */
    enum Sign {
        OWN_CONNECTION,
        PEERS_CONNECTION,
        APPLICATION
    }

    private static Member member(String id, int disk, String address) {
        return new Member(new ReplicaId(id, new UUID(0, disk)), address);
    }

    @ParameterizedTest
    @EnumSource
    @Case("S57/answers")
    void emptyNodeWaitsUntilTheOldReplicaHasBeenSilent(Sign sign) {
        assertThat(takesOver(EMPTY, Condition.EMPTY, sign))
                .isInstanceOf(MembershipChange.Admit.class);
    }

    @ParameterizedTest
    @EnumSource
    @Case("S57/answers")
    void copyOfADataDirectoryWaitsUntilTheOriginalHasBeenSilent(Sign sign) {
        assertThat(takesOver(COPY, Condition.LEADERLESS, sign))
                .isInstanceOf(MembershipChange.Update.class);
    }

    @ParameterizedTest
    @EnumSource
    @Case("S57/answers")
    void successorWaitsIfTheOldReplicaReturns(Sign sign) {
        Configuration.Group group = configuration.current();
        configuration = configuration.towards(
                group.of(group.voters(), List.of(EMPTY)).withStaging(EMPTY.replica(), true), null);
        assertThat(takesOver(EMPTY, Condition.LED, sign))
                .isInstanceOf(MembershipChange.Replace.class);
    }

    @Test
    @Case("S57/answers")
    void ofTwoNewProcessesWithOneIdNeitherIsAdmitted() {
        Member one = member("n4", 5, "f:1");
        applicants.add(application(member("n4", 6, "g:1"), Condition.EMPTY));
        assertThat(tick(one, Condition.EMPTY, null))
                .extracting(Task::state)
                .isEqualTo(TaskState.BLOCKED);
    }

    @Test
    void clusterOfOneGrowsOnlyAfterASilence() {
        configuration = Configuration.of(List.of(LEADER)).atLevel(4);

        for (int i = 1; i < SILENCE_TICKS; i++) {
            assertThat(tick(EMPTY, Condition.EMPTY, null))
                    .extracting(Task::change)
                    .isNull();
        }
        assertThat(tick(EMPTY, Condition.EMPTY, null))
                .extracting(Task::change)
                .isInstanceOf(MembershipChange.Admit.class);
    }

    @Test
    void leaderThatAnotherClusterClaimsAdmitsNobody() {
        configuration = Configuration.of(List.of(LEADER)).atLevel(4);
        claimed = true;

        for (int i = 0; i < 2 * SILENCE_TICKS; i++) {
            assertThat(tick(EMPTY, Condition.EMPTY, null))
                    .extracting(Task::state)
                    .isEqualTo(TaskState.BLOCKED);
        }
    }

    @Test
    void leaderThatIsACopyMovesNobody() {
        claimed = true;

        for (int i = 0; i < 2 * SILENCE_TICKS; i++) {
            assertThat(tick(COPY, Condition.LED, null))
                    .extracting(Task::state)
                    .isEqualTo(TaskState.BLOCKED);
        }
    }

    @Test
    void memberWithASecondAddressIsNotMoved() {
        assertThat(tick(COPY, Condition.LED, Sign.OWN_CONNECTION)).isNull();
    }

    /**
     * Lets {@code node} apply to the leader while an older process with the same id still answers,
     * and checks that the autopilot waits. After a minute the older process falls silent. Returns
     * the membership change that the autopilot then proposes.
     */
    private @Nullable MembershipChange takesOver(Member node, Condition condition, Sign sign) {
        for (int i = 0; i < 6 * SILENCE_TICKS; i++) {
            Task task = requireNonNull(tick(node, condition, sign));
            assertThat(task.state()).isEqualTo(TaskState.BLOCKED);
            assertThat(task.reason()).isEqualTo("another process is running as n3 at c:1");
        }
        for (int i = 1; i < SILENCE_TICKS; i++) {
            assertThat(requireNonNull(tick(node, condition, null)).change()).isNull();
        }
        Task last = null;
        for (int i = 0; i < SILENCE_TICKS; i++) {
            last = tick(node, condition, null);
        }
        return requireNonNull(last).change();
    }

    private @Nullable Task tick(Member node, Condition condition, @Nullable Sign sign) {
        applicants.add(application(node, condition));
        if (sign == Sign.APPLICATION) {
            applicants.add(application(OLD, Condition.LEADERLESS));
        }
        applicants.reported(
                OTHER.replica(),
                sign == Sign.PEERS_CONNECTION ? List.of(LEADER, OLD) : List.of(LEADER));
        List<Member> connected =
                sign == Sign.OWN_CONNECTION ? List.of(LEADER, OTHER, OLD) : List.of(LEADER, OTHER);
        applicants.tick(connected, configuration, replica -> true);
        Applicant applicant = applicants.all().stream()
                .filter(each -> each.node().equals(node))
                .findFirst()
                .orElseThrow();
        return new Rules(LEADER.replica(), configuration, 0, new Capacity(0, 1), connected, claimed)
                .next(applicant);
    }

    private static Application application(Member node, Condition condition) {
        return new Application(
                node.replica(),
                node.address(),
                condition == Condition.EMPTY ? null : new UUID(9, 9),
                condition,
                PeerCapabilities.THIS_RELEASE,
                List.of(LEADER.replica()));
    }
}
