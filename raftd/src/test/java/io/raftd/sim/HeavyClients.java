package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.node.port.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The simulated clients whose requests take many turns or fill a pool. One writes thousands of keys
 * and deletes them at once, several list them, and a crowd watches them over one connection.
 */
final class HeavyClients {
    /** More keys than one turn can delete. */
    static final int KEYS = 9000;

    private static final String PREFIX = "bulk/";
    private static final int BATCH = 75;
    private static final int BATCHES = KEYS / BATCH;
    private static final int READERS = 4;
    private static final int CROWD = 150;

    private final Simulator world;
    private final int endpoint;
    private final SeededRandom random;
    private final CommittedChanges committed;
    private final List<SimReader> readers = new ArrayList<>();
    private final List<SimWatcher> crowd = new ArrayList<>();
    private int deletions;
    private boolean deleting;

    HeavyClients(Simulator world, int endpoint, SeededRandom random, CommittedChanges committed) {
        this.world = world;
        this.endpoint = endpoint;
        this.random = random;
        this.committed = committed;
    }

    void start() {
        for (int i = 0; i < READERS; i++) {
            readers.add(new SimReader(world, random.fork("reader " + i), PREFIX, committed));
        }
        for (int i = 0; i < CROWD; i++) {
            String watched = i % 15 == 0 ? PREFIX : batch(random.below(BATCHES));
            crowd.add(
                    new SimWatcher(world, endpoint, random.fork("watch " + i), watched, committed));
        }
        readers.forEach(SimReader::step);
        crowd.forEach(SimWatcher::step);
        write(0);
    }

    private static String batch(int number) {
        return PREFIX + number + "/";
    }

    /**
     * Writes the next batch, round after round. The writer needs no answers, because it looks at
     * what is committed. Once all keys are there, it soon deletes them.
     */
    private void write(int turn) {
        if (!world.wantsWork()) {
            return;
        }
        boolean full = committed.totals().keys() >= KEYS;
        deletions += deleting && !full ? 1 : 0;
        deleting = full && (deleting || random.withProbability(0.02));
        String batch = batch(next(turn));
        propose(
                deleting
                        ? unconditional(new TransactionOp.Delete(
                                KeyRange.prefix(PREFIX.getBytes(UTF_8)), false))
                        : unconditional(IntStream.range(0, BATCH)
                                .mapToObj(i -> SimTransactions.put(batch + i, "", Expiry.NEVER, 0))
                                .toArray(TransactionOp[]::new)));
        world.events().after(random.exponential(world.plan().think()), () -> write(turn + 1));
    }

    /** Returns the first batch from this one on that is missing, or else this one. */
    private int next(int turn) {
        return IntStream.range(turn, turn + BATCHES)
                .map(each -> each % BATCHES)
                .filter(each -> committed.value(batch(each) + 0) == null)
                .findFirst()
                .orElse(turn % BATCHES);
    }

    private void propose(Transaction transaction) {
        byte[] encoded = CommandCodec.encode(new Proposal(SessionStamp.NONE, transaction));
        SimNode leader = world.leader();
        if (leader != null) {
            world.network()
                    .send(
                            endpoint,
                            leader.endpoint(),
                            () -> leader.offer(new Input.Propose(encoded, new CapturedReply<>())));
        }
    }

    /** Checks that the reads end, and give back all that they held. */
    void awaitEnd() {
        crowd.forEach(SimWatcher::stop);
        world.await(
                "the lists have ended and released their memory",
                100 * world.longestTimeout(),
                () -> world.nodes().stream()
                        .map(SimNode::process)
                        .allMatch(process -> process == null
                                || process.services().readers().size() == 0
                                        && process.services().sorting().used() == 0));
    }

    int deletions() {
        return deletions;
    }

    long longestList() {
        return readers.stream().mapToLong(SimReader::longest).max().orElse(0);
    }

    long watchedChanges() {
        return crowd.stream().mapToLong(SimWatcher::changes).sum();
    }

    long refusedWatches() {
        return crowd.stream().mapToLong(SimWatcher::refusals).sum();
    }
}
