package io.raftctl.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ProbeResult;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how overlapping rounds of status requests make one picture. */
class StatusBoardTest {
    private static final ProbeResult SILENT = ProbeResult.of("b", Advice.of("no answer in time"));

    private final StatusBoard board = new StatusBoard();

    private static ProbeResult in(String address, long term) {
        return ProbeResult.answered(
                address, Status.newBuilder().setTerm(term).build(), new ClockOffset(0, 1));
    }

    private List<Long> terms(long deadline) throws InterruptedException {
        return board.read(deadline).probeResults().stream()
                .map(each -> each.status() == null ? 0 : each.status().getTerm())
                .toList();
    }

    @Test
    void silentNodeIsOldThenUnreachableAndHoldsUpNoOther() throws InterruptedException {
        board.ended(board.begin(), List.of(in("a", 1), in("b", 1)));
        long second = board.begin();
        board.answered(second, in("a", 2));
        assertThat(board.read(System.nanoTime()).lateMs()).containsOnlyKeys("b");

        board.answered(board.begin(), in("a", 3));
        assertThat(terms(System.nanoTime() + TimeUnit.DAYS.toNanos(1))).containsExactly(3L, 1L);

        board.ended(second, List.of(in("a", 2), SILENT));
        assertThat(terms(System.nanoTime())).containsExactly(3L, 0L);
        assertThat(board.read(System.nanoTime()).lateMs()).isEmpty();
    }

    @Test
    void timeoutOfAnOldRoundDoesNotHideANewerAnswer() throws InterruptedException {
        long first = board.begin();
        board.ended(board.begin(), List.of(in("a", 2), in("b", 2)));
        board.ended(first, List.of(in("a", 1), SILENT));
        assertThat(terms(System.nanoTime())).containsExactly(2L, 2L);
    }
}
