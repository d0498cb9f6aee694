package io.raftd.etcd;

import com.google.protobuf.Message;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.rpc.RpcResponse.Small;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.etcd.wire.TxnRequest;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.Transaction;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.read.Comparisons;
import io.raftd.read.TxnSources;
import io.raftd.server.store.TxnDecoder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one transaction for a call of etcd's API.
 *
 * <p>A transaction that writes goes to the leader without its wishes for keys, so the log entry is
 * cheap and the leader's answer is small. This node then reads the keys from its own store, at the
 * revisions before and after the transaction.
 */
final class TxnCall {
    private final EtcdCall call;
    private final TxnRequest request;
    private final Txn txn;
    private final boolean single;
    private final @Nullable Consumer<Message> consumer;

    /**
     * Prepares a transaction that has been validated.
     *
     * @param single whether the answer is the response of the only operation
     * @param consumer takes the answer instead of the client, or is null
     */
    TxnCall(
            EtcdCall call,
            TxnRequest request,
            boolean single,
            @Nullable Consumer<Message> consumer) {
        this.call = call;
        this.request = request;
        this.single = single;
        this.consumer = consumer;
        txn = KvTranslation.txn(request).build();
    }

    boolean writes() {
        return Txns.writes(txn);
    }

    /** Runs a transaction that only reads. */
    void read(boolean stale) {
        call.whenCurrent(
                Request.newBuilder().setTxn(txn).build(),
                stale,
                () -> EtcdRead.whenDue(call, consumer, Reading::new));
    }

    private final class Reading implements EtcdRead.Answer {
        private final EtcdRead read;
        private final Transaction transaction = TxnDecoder.transaction(txn);
        private final Comparisons comparisons;
        private EtcdRead.@Nullable Answer decided;

        Reading(EtcdRead read) {
            this.read = read;
            comparisons = new Comparisons(read.reader, transaction);
        }

        @Override
        public void prepare(WorkBudget budget) {
            if (decided == null && comparisons.advance(budget)) {
                TxnResult outcome = comparisons.outcome();
                TxnSources sources = new TxnSources(transaction, outcome);
                Declined declined = sources.check(read.reader);
                if (declined != null) {
                    read.fail(EtcdErrors.of(declined));
                    return;
                }
                decided = answer(read, outcome, sources);
            }
            if (decided != null) {
                decided.prepare(budget);
            }
        }
    }

    private EtcdRead.Answer answer(EtcdRead read, TxnResult outcome, TxnSources sources) {
        TxnAnswer answer = new TxnAnswer(request, outcome, read, sources.open(read.reader));
        ResponseHeader header = call.header(outcome.getRevision());
        return budget -> {
            if (answer.prepare(budget)) {
                read.send(answer.response(header, single));
            }
        };
    }

    /** Runs a transaction that may write. */
    void write() {

        if (!KvTranslation.asksForKeys(txn)) {
            call.ask(Request.newBuilder().setTxn(txn).build(), response -> {
                if (isComplete(response.getTxn())) {
                    answerWithoutKeys(response.getTxn());
                }
            });
            return;
        }
        Runnable release = call.backend().services().retainHistory();
        call.catching(error -> {
                    release.run();
                    call.fail(error);
                })
                .ask(
                        Request.newBuilder().setTxn(txn).build(),
                        Request.newBuilder()
                                .setTxn(KvTranslation.withoutKeys(txn))
                                .build(),
                        response -> {
                            if (isComplete(response.getTxn())) {
                                written(response.getTxn(), release);
                            } else {
                                release.run();
                            }
                        });
    }

    /** Fails the call if the leader had to leave out which operations ran. */
    private boolean isComplete(TxnResult outcome) {
        if (outcome.getResultsOmitted()) {
            call.fail(EtcdErrors.OUTCOME_LOST);
        }
        return !outcome.getResultsOmitted();
    }

    private void answerWithoutKeys(TxnResult outcome) {
        Small response = (Small) new TxnAnswer(request, outcome)
                .response(call.header(outcome.getRevision()), single);
        if (consumer == null) {
            call.reply(response.message());
        } else {
            consumer.accept(response.message());
        }
    }

    private void written(TxnResult outcome, Runnable release) {
        TxnSources sources = new TxnSources(TxnDecoder.transaction(txn), outcome);
        if (!sources.returnsKeys()) {
            release.run();
            answerWithoutKeys(outcome);
            return;
        }
        // From here on, an error must say whether the transaction has changed anything.
        EtcdCall answering = sources.changedKeys()
                ? call.catching(error -> call.fail(EtcdErrors.resultLost(error)))
                : call;
        Runnable open = () -> {
            EtcdRead read = new EtcdRead(answering, consumer);
            if (sources.canOpen(read.reader)) {
                read.start(answer(read, outcome, sources));
            } else {
                read.fail(EtcdErrors.REVISION_GONE);
            }
            release.run();
        };
        if (call.backend().services().store().reader().revision() >= outcome.getRevision()) {
            open.run();
        } else {
            answering
                    .catching(error -> {
                        release.run();
                        answering.fail(error);
                    })
                    .whenCurrent(open);
        }
    }
}
