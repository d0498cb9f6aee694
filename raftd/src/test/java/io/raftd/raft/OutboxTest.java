package io.raftd.raft;

import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Fetch;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.ReadIndexRequest;
import io.raftd.raft.model.Ready;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link Outbox}, which collects the output of the Raft core. The outbox must hold messages
 * back until the term and vote are durable, and must track unfinished disk requests.
 */
class OutboxTest {
    private static final ReplicaId N1 = TestCluster.id("n1");

    private final Outbox outbox = new Outbox();
    private final RaftLog log =
            new RaftLog(TermLog.of(Configuration.of(List.of())).summary(), 0);

    private static Message message(long term) {
        return timeoutNow(N1, TestCluster.id("n" + term), term);
    }

    private Ready take(long now) {
        return outbox.take(log, List.of(), now);
    }

    @Test
    void messageWaitsOnlyForPrecedingHardState() {
        outbox.send(message(1));
        outbox.hardState(new HardState(2, null));
        outbox.send(message(2));
        Ready first = take(0);
        assertThat(first.messages()).containsExactly(message(1));
        assertThat(first.write()).isEqualTo(new Write(1, new HardState(2, null), null, List.of()));
        outbox.send(message(3));
        outbox.hardState(new HardState(4, N1));
        outbox.send(message(4));
        assertThat(take(0).messages()).isEmpty();
        outbox.persisted(1, 2, 0);
        assertThat(take(0).messages()).containsExactly(message(2), message(3));
        outbox.persisted(2, 4, 0);
        assertThat(take(0).messages()).containsExactly(message(4));
        assertThat(outbox.isHardStateDurable()).isTrue();
    }

    @Test
    void dropsHeldMessagesOfStaleTerm() {
        outbox.hardState(new HardState(2, null));
        outbox.send(message(2));
        outbox.hardState(new HardState(3, null));
        outbox.send(message(3));
        take(0);
        outbox.persisted(1, 3, 0);
        assertThat(take(0).messages()).containsExactly(message(3));
    }

    @Test
    void holdsOnlyNewestMessagePerTypeAndPeer() {
        ReplicaId other = TestCluster.id("n2");
        outbox.hardState(new HardState(2, null));
        outbox.send(new ReadIndexRequest(N1, other, 2, 1));
        outbox.send(timeoutNow(N1, other, 2));
        outbox.send(new ReadIndexRequest(N1, N1, 2, 2));
        outbox.send(new ReadIndexRequest(N1, other, 2, 3));
        take(0);
        assertThat(outbox.held()).isEqualTo(3);
        outbox.persisted(1, 2, 0);
        assertThat(take(0).messages())
                .containsExactly(
                        timeoutNow(N1, other, 2),
                        new ReadIndexRequest(N1, N1, 2, 2),
                        new ReadIndexRequest(N1, other, 2, 3));
        assertThat(outbox.held()).isZero();
    }

    @Test
    void allowsOnePendingFetchPerReplica() {
        Fetch fetch = new Fetch(N1, 1, 1);
        outbox.fetch(fetch);
        outbox.fetch(new Fetch(N1, 2, 1));
        assertThat(take(0).fetches()).containsExactly(fetch);
        outbox.fetch(fetch);
        assertThat(take(0).fetches()).isEmpty();
        outbox.fetched(N1);
        outbox.fetch(fetch);
        assertThat(take(0).fetches()).containsExactly(fetch);
    }

    @Test
    void everythingIsHandedOutOnce() {
        outbox.send(message(1));
        outbox.grant(new Ready.ReadGrant(1, null));
        outbox.fetch(new Fetch(N1, 1, 1));
        outbox.event(new Event.LeaderChanged(1, null, null));
        assertThat(take(0)).isNotEqualTo(take(0));
        assertThat(take(0))
                .isEqualTo(new Ready(
                        List.of(), null, List.of(), List.of(), List.of(), List.of(), null,
                        List.of()));
    }

    @Test
    void rejectsCompletionOfWriteThatIsNotPending() {
        assertThatIllegalStateException()
                .isThrownBy(() -> outbox.persisted(1, 0, 0))
                .withMessage("write 1 was reported as durable, but is not pending (last durable: 0,"
                        + " last issued: 0)");
        outbox.hardState(new HardState(1, null));
        take(0);
        outbox.persisted(1, 1, 0);
        assertThatIllegalStateException().isThrownBy(() -> outbox.persisted(1, 1, 0));
    }

    @Test
    void diskLagCountsFromLastCompletionOrEndOfIdleTime() {
        assertThat(outbox.diskLag(500)).isZero();
        outbox.hardState(new HardState(1, null));
        take(1000);
        outbox.hardState(new HardState(2, null));
        take(1600);
        assertThat(outbox.diskLag(1700)).isEqualTo(700);
        outbox.persisted(1, 2, 1900);
        assertThat(outbox.diskLag(2000)).isEqualTo(100);
        outbox.persisted(2, 2, 2100);
        assertThat(outbox.diskLag(9000)).isZero();
        outbox.hardState(new HardState(3, null));
        take(9000);
        assertThat(outbox.diskLag(9001)).isEqualTo(1);
    }
}
