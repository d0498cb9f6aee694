package io.raftd.server.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.server.store.RenewalBatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RenewalBatcherTest {
    private final List<Input.Propose> proposed = new ArrayList<>();
    private final List<Object> answers = new ArrayList<>();
    private final RenewalBatcher batcher =
            new RenewalBatcher(input -> proposed.add((Input.Propose) input));

    private void renew(List<Long> ids) {
        batcher.renew(ids, 0, new Reply<>() {
            @Override
            public void done(Result result) {
                answers.add(
                        ((Renewed) result).leases().stream().map(LeaseInfo::id).toList());
            }

            @Override
            public void refused(Refusal refusal) {
                answers.add(refusal.reason());
            }
        });
    }

    private void commit(int entry) {
        byte[] command = proposed.get(entry).command();
        var renew = (MvccCommand.Renew)
                CommandCodec.decode(command, 0, command.length).command();
        List<LeaseInfo> leases = renew.ids().stream()
                .map(id -> new LeaseInfo(id, 1, 1, List.of()))
                .toList();
        proposed.get(entry).reply().done(new Renewed(1, leases));
    }

    @Test
    void aRenewalWaitsOnlyForTheBatchInFlight() {
        renew(List.of(1L));
        renew(List.of(2L));
        renew(List.of(3L, 2L));
        assertThat(proposed).hasSize(1);
        commit(0);
        commit(1);
        assertThat(answers).containsExactly(List.of(1L), List.of(2L), List.of(3L, 2L));
        renew(List.of(4L));
        assertThat(proposed).hasSize(3);
    }

    @Test
    void aRefusedBatchLetsTheNextOneGo() {
        renew(List.of(1L));
        renew(List.of(2L));
        proposed.get(0).reply().refused(new Refusal(Refusal.Reason.UNKNOWN, "lost"));
        commit(1);
        assertThat(answers).containsExactly(Refusal.Reason.UNKNOWN, List.of(2L));
    }

    @Test
    void aFullBatchDoesNotWait() {
        renew(List.of(1L));
        renew(LongStream.range(0, RenewalBatcher.MAX_IDS).boxed().toList());
        assertThat(proposed).hasSize(2);
    }

    @Test
    void aRenewalDoesNotWaitForABatchThatIsHeldUp() {
        renew(List.of(1L));
        batcher.turn(0);
        renew(List.of(2L));
        batcher.turn(1_000_000);
        assertThat(proposed).hasSize(1);
        batcher.turn(100_000_000);
        assertThat(proposed).hasSize(2);
    }
}
