package io.raftd.kv;

import static io.raftd.kv.TestCommands.restoreOf;
import static io.raftd.kv.TestCommands.unconditional;

import io.raftd.keys.KeyRange;
import io.raftd.kv.apply.RestoreTotals;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Range;
import io.raftd.raft.model.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A seeded log with every command of feature level 2 or 3, and at level 4 with trims of the
 * history, on enough keys to fill many pages and chunks. It depends only on the seed and on the
 * results of its earlier entries.
 */
final class RandomLog {
    private static final int KEYS = 3000;
    private static final byte[] NONE = {};

    private final Random random;
    private final int level;
    private final TestLog log = new TestLog();
    private final ArrayDeque<Command> queued = new ArrayDeque<>();
    private int entries;
    private long sequence;
    private long revision;

    /** Unlike other generators, {@link Random} gives the same numbers in every version of Java. */
    RandomLog(long seed, int level) {
        this.level = level;
        random = new Random(seed);
    }

    /** Returns the next entry. {@code storeRevision} is the revision after the last one. */
    Entry next(long storeRevision) {
        revision = storeRevision;
        log.timeMs += random.nextInt(20);
        if (++entries == 50) {
            return log.raise();
        }
        if (oneIn(200)) {
            log.term++;
            return log.noop();
        }
        sequence += sequence > 0 && oneIn(30) ? 0 : 1;
        SessionStamp stamp =
                new SessionStamp(TestLog.session(1), sequence, Math.max(1, sequence - 4), 0);
        if (!queued.isEmpty()) {
            return log.command(stamp, queued.remove());
        }
        return log.command(stamp, entries < 50 || oneIn(4) ? plain() : command());
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    private Command plain() {
        return switch (random.nextInt(6)) {
            case 0 -> new Command.Delete(key());
            case 1 -> new Command.Increment(key(), 7);
            case 2 -> new Command.CompareAndSet(key(), new Expect.Absent(), value());
            default -> new Command.Put(key(), value());
        };
    }

    private Command command() {
        if (oneIn(400)) {
            return restore();
        }
        if (level >= 4 && oneIn(400)) {
            return new MvccCommand.TrimHistory(oldRevision());
        }
        return switch (random.nextInt(40)) {
            case 0, 1, 2, 3 -> new Grant(oneIn(8) ? 0 : lease(), 1 + random.nextInt(8000), owner());
            case 4 -> new Renew(List.of(lease(), lease()));
            case 5 -> new Revoke(lease(), oneIn(2) ? NONE : Arrays.copyOf(key(), 1));
            case 6, 7 -> new Expire();
            case 8 -> oneIn(4) ? new Compact(oldRevision()) : plain();
            case 9 ->
                oneIn(4)
                        ? new LimitHistory(1L << (10 + random.nextInt(level < 3 ? 15 : 20)))
                        : plain();
            case 10 -> new Fenced(key(), oldRevision(), plain());
            case 11, 12, 13 -> fill();
            default ->
                Stream.generate(() -> transaction(2))
                        .filter(t -> t.duplicateKey() == null)
                        .findFirst()
                        .orElseThrow();
        };
    }

    private Command restore() {
        UUID id = new UUID(1, entries);
        RestoreTotals totals = new RestoreTotals();
        for (int i = 0; i < 3; i++) {
            List<Pair> pairs = new ArrayList<>();
            for (int j = 0; j < 40; j++) {
                pairs.add(new Pair(key(i * 1000 + j * 20), value()));
                totals.add(pairs.get(j).key(), pairs.get(j).value());
            }
            queued.add(new Batch(id, i, pairs));
        }
        queued.add(new Commit(id));
        return restoreOf(totals, id);
    }

    /** Writes a run of keys, often with one lease. */
    private Command fill() {
        int first = random.nextInt(KEYS);
        Expiry expiry = pick(Expiry.NEVER, Expiry.LEASE, Expiry.LEASE, Expiry.TTL);
        long operand = expiry == Expiry.TTL ? 3000 : lease();
        return unconditional(IntStream.range(first, first + (oneIn(4) ? 400 : 60))
                .mapToObj(i -> new TransactionOp.Put(key(i), value(), expiry, operand, false))
                .toArray(TransactionOp[]::new));
    }

    private Transaction transaction(int depth) {
        return new Transaction(
                some(2, this::comparison),
                some(4, () -> operation(depth)),
                some(3, () -> operation(depth)));
    }

    private Comparison comparison() {
        return new Comparison(
                keys(),
                pick(Comparison.Target.values()),
                pick(Comparison.Relation.values()),
                oneIn(2) ? 0 : oldRevision(),
                value());
    }

    @SuppressWarnings("NullAway") // it does not see @Nullable on an array in a class file
    private TransactionOp operation(int depth) {
        return switch (random.nextInt(depth == 0 ? 9 : 11)) {
            case 0, 1, 2, 3 -> {
                Expiry expiry = oneIn(2) ? Expiry.NEVER : pick(Expiry.values());
                yield new TransactionOp.Put(
                        key(), oneIn(20) ? null : value(), expiry, lease(), oneIn(2));
            }
            case 4 -> new TransactionOp.Delete(keys(), oneIn(2));
            case 5, 6, 7, 8 ->
                new Range(
                        keys(),
                        oneIn(2) ? 0 : oldRevision(),
                        random.nextInt(30),
                        pick(Detail.values()),
                        oneIn(2));
            default -> transaction(depth - 1);
        };
    }

    private KeyRange keys() {
        int first = random.nextInt(KEYS);
        return switch (random.nextInt(12)) {
            case 0 -> new KeyRange(key(first), new byte[1]);
            case 1 -> new KeyRange(key(first), key());
            case 2, 3, 4, 5 -> new KeyRange(key(first), key(first + random.nextInt(100)));
            default -> KeyRange.of(key());
        };
    }

    private long oldRevision() {
        return Math.max(0, revision + 1 - random.nextInt(oneIn(2) ? 10 : 200));
    }

    private byte[] owner() {
        return level < 3 || oneIn(2) ? NONE : Arrays.copyOf(key(), 1);
    }

    private long lease() {
        return 1L + random.nextInt(6);
    }

    /** Half of the keys are among a few busy ones. */
    private byte[] key() {
        return key(oneIn(2) ? 500 * random.nextInt(6) : random.nextInt(KEYS));
    }

    private static byte[] key(int number) {
        return TestLog.bytes(
                Integer.toString(10_000 + number).substring(1) + "/".repeat(number % 9));
    }

    private byte[] value() {
        byte[] value = new byte[random.nextInt(oneIn(20) ? 4000 : 60)];
        random.nextBytes(value);
        return oneIn(10) ? TestLog.bytes("1") : value;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> List<T> some(int most, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(most + 1)).toList();
    }
}
