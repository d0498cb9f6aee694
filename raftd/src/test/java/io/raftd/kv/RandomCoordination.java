package io.raftd.kv;

import static io.raftd.kv.TestCommands.unconditional;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Comparison;
import io.raftd.kv.command.Comparison.Relation;
import io.raftd.kv.command.Comparison.Target;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Confined;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Range;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Generates random commands of feature level 2, such as transactions and lease commands. The
 * generator reads the model's state, so that the commands often refer to existing keys, leases and
 * revisions.
 */
record RandomCoordination(SplittableRandom random, NaiveCoordination model) {
    /** The keys, in ascending order. */
    private static final List<String> KEYS = List.of("a", "a\0", "aa", "ab", "b", "ba", "c", "é");

    Command command() {
        return switch (random.nextInt(26)) {
            case 0, 1 -> new Command.Put(key(), value());
            case 2 -> new Command.Delete(key());
            case 3, 4 -> new Grant(random.nextLong(-2, 3), ttl());
            case 5, 6 -> new Renew(some(3, this::lease));
            case 7 -> new Revoke(lease(), random.nextBoolean() ? key() : new byte[0]);
            case 8, 9 -> new Expire();
            case 10 ->
                random.nextBoolean()
                        ? new Compact(revision())
                        : new LimitHistory(pick(List.of(1, 700, 5000, 20_000)));
            case 11, 12 -> {
                Item lock = item();
                yield new Fenced(
                        lock.key(),
                        pick(List.of(lock.createRevision(), lock.modRevision())),
                        command());
            }
            case 16 -> new Confined(key(), some(3, this::lease), command());
            case 17 -> Revoke.ifEmpty(lease());
            case 13, 14, 15 -> unconditional(put());
            default ->
                Stream.generate(() -> transaction(2))
                        .filter(t -> t.duplicateKey() == null)
                        .findFirst()
                        .orElseThrow();
        };
    }

    List<RestoreStep.Pair> backup() {
        return KEYS.stream()
                .filter(key -> random.nextBoolean())
                .map(key -> new RestoreStep.Pair(TestLog.bytes(key), value()))
                .toList();
    }

    private Transaction transaction(int depth) {
        return new Transaction(
                some(2, this::comparison),
                some(4, () -> operation(depth)),
                some(3, () -> operation(depth)));
    }

    private TransactionOp operation(int depth) {
        return switch (random.nextInt(depth == 0 ? 7 : 9)) {
            case 0, 1, 2, 3 -> put();
            case 4 -> new TransactionOp.Delete(keys(), random.nextBoolean());
            case 5, 6 -> read();
            default -> transaction(depth - 1);
        };
    }

    Range read() {
        return new Range(
                keys(),
                random.nextBoolean() ? 0 : revision(),
                random.nextInt(4),
                pick(List.of(Detail.values())),
                random.nextBoolean());
    }

    @SuppressWarnings("NullAway") // it does not see @Nullable on an array in a class file
    private TransactionOp put() {
        Expiry expiry = pick(List.of(Expiry.values()));
        return new TransactionOp.Put(
                key(),
                random.nextInt(8) == 0 ? null : value(),
                expiry,
                expiry == Expiry.TTL ? ttl() : lease(),
                random.nextBoolean());
    }

    private Comparison comparison() {
        Item near = item();
        return new Comparison(
                random.nextBoolean() ? KeyRange.of(near.key()) : keys(),
                pick(List.of(Target.values())),
                pick(List.of(Relation.values())),
                pick(List.of(
                        0L,
                        near.version(),
                        near.createRevision(),
                        near.modRevision(),
                        near.lease())),
                value());
    }

    KeyRange keys() {
        return switch (random.nextInt(4)) {
            case 0 -> KeyRange.of(key());
            case 1 -> KeyRange.prefix(key());
            case 2 -> new KeyRange(key(), key());
            default -> new KeyRange(key(), new byte[1]);
        };
    }

    /**
     * Returns a revision that is in the stored history, or slightly before or after that history.
     */
    long revision() {
        return random.nextLong(Math.max(0, model.oldest() - 2), model.revision() + 2);
    }

    private Item item() {
        return model.items().isEmpty() ? new Item(key(), value(), 0, 0, 0) : pick(model.items());
    }

    private long lease() {
        List<LeaseInfo> leases = model.leases();
        return leases.isEmpty() || random.nextInt(8) == 0
                ? random.nextLong(-2, 3)
                : pick(leases).id();
    }

    private long ttl() {
        return random.nextLong(1, 60);
    }

    byte[] key() {
        return TestLog.bytes(pick(KEYS));
    }

    byte[] value() {
        return TestLog.bytes(pick(List.of("", "x", "xy", "ü", "a longer value")));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> some(int most, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(most + 1)).toList();
    }
}
