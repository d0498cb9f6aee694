package io.raftd.kv.tree;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.Sample;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the packed tree, and copies of it, with a sorted map. */
class KeyTreeTest {
    private static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    private record Copy(KeyTree tree, NavigableMap<byte[], Cell> model) {}

    /** Long keys leave space for few records in a page, so that the tree gets three levels deep. */
    private static byte[] key(int number) {
        byte[] key = new byte[number % 7 == 0 ? Command.MAX_KEY_BYTES : 24 + number % 300];
        // Neighbours share prefixes of several lengths, and some differ only in their length.
        key[0] = (byte) (number >> 9 << 5);
        key[10] = (byte) (number >> 5 << 4);
        key[23] = (byte) (number >> 2 << 5);
        return key;
    }

    private static Cell cell(byte[] key, SplittableRandom random, long revision) {
        byte[] value = new byte[random.nextInt(random.nextBoolean() ? 50 : 4000)];
        random.nextBytes(value);
        return Cell.of(key, value, revision, revision, 1, 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag(Sample.TAG)
    void agreesWithSortedMapWhileItGrowsAndShrinks(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        KeyTree tree = new KeyTree();
        NavigableMap<byte[], Cell> model = new TreeMap<>(Arrays::compareUnsigned);
        List<Copy> copies = new ArrayList<>();
        for (int step = 1; step <= 45_000; step++) {
            if (step % 7000 == 0) {
                tree = new KeyTree();
                model.forEach(tree::append);
                compare(tree, model, ALL, step - 3000);
            }
            byte[] key = key(random.nextInt(4000));
            boolean growing = step / 15_000 != 1;
            if (random.nextInt(100) < (growing ? 90 : 1)) {
                Cell cell = cell(key, random, step);
                tree.put(key, cell);
                model.put(key, cell);
            } else {
                tree.remove(key);
                model.remove(key);
            }
            if (step % 1000 == 0) {

                copies.add(new Copy(tree.pin(), new TreeMap<>(model)));
                while (copies.size() > random.nextInt(4)) {
                    Copy copy = copies.remove(random.nextInt(copies.size()));
                    compare(copy.tree, copy.model, ALL, Long.MIN_VALUE);
                    copy.tree.unpin();
                }
                KeyRange range = new KeyRange(key, key(random.nextInt(4000)));
                compare(tree, model, range, step - random.nextInt(300));
            }
        }
        List.copyOf(model.keySet()).forEach(tree::remove);
        assertThat(tree.size()).isZero();
        assertThat(tree.cursor().isValid()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2048})
    void appendedKeysAreFoundAndRemovedAtEverySize(int valueBytes) {
        List<byte[]> keys = new ArrayList<>();
        KeyTree tree = new KeyTree();
        for (int i = 0; i < 12_000; i++) {
            byte[] key = ByteBuffer.allocate(4).putInt(2 * i).array();
            tree.append(key, Cell.restored(key, new byte[valueBytes]));
            keys.add(key);
            assertThat(tree.find(key)).isNotNull();
            assertThat(tree.find(keys.get(i / 2))).isNotNull();
            assertThat(tree.find(ByteBuffer.allocate(4).putInt(i | 1).array())).isNull();
            assertThat(tree.count(ALL.after(keys.get(i / 2)))).isEqualTo(i - i / 2);
        }
        Collections.shuffle(keys, new Random(1));
        keys.forEach(tree::remove);
        assertThat(tree.size()).isZero();
    }

    private static void compare(
            KeyTree tree, NavigableMap<byte[], Cell> model, KeyRange range, long createdAfter) {
        List<Long> found = new ArrayList<>();
        for (TreeCursor at = tree.cursor(range, createdAfter); at.isValid(); at.next()) {
            PackedCell cell = at.cell();
            long created = cell.createRevision();
            if (created > createdAfter) {
                found.add(Cell.of(at.key(), cell.unpack().value().bytes(), created, created, 1, 0)
                        .hash());
            }
        }
        List<Cell> expected = model.entrySet().stream()
                .filter(entry -> range.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        assertThat(tree.count(range)).isEqualTo(expected.size());
        assertThat(found)
                .isEqualTo(expected.stream()
                        .filter(cell -> cell.createRevision() > createdAfter)
                        .map(Cell::hash)
                        .toList());
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void pageChangesInPlaceOnceItsPinIsClosed() {
        byte[] key = key(1);
        KeyTree tree = new KeyTree();
        tree.put(key, Cell.restored(key, new byte[100]));
        byte[] page = requireNonNull(tree.find(key)).bytes();
        tree.pin().unpin();
        tree.put(key, Cell.restored(key, new byte[100]));
        assertThat(requireNonNull(tree.find(key)).bytes() == page).isTrue();
    }

    @Test
    void ascendingKeysAreInsertedIntoOneArray() {
        KeyTree tree = new KeyTree();
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int i = 0; i < 1000; i++) {
            arrays.add(putKilobyte(tree, i).bytes());
        }
        // The first page grows with each key.
        assertThat(arrays.size()).isLessThan(10);
    }

    @Test
    void onlyOnePageHasMuchUnusedSpace() {
        KeyTree tree = new KeyTree();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 1000; i++) {
            putKilobyte(tree, random.nextInt());
            assertThat(spaciousPages(tree)).isLessThanOrEqualTo(1);
        }
    }

    /** Other threads read a pinned page, so a later split must not give it a new array. */
    @Test
    void pinnedPageKeepsItsArray() {
        KeyTree tree = new KeyTree();
        int keys = 0;
        while (keys < 100 && spaciousPages(tree) == 0) {
            putKilobyte(tree, keys++);
        }
        KeyTree pinned = tree.pin();
        byte[] last = ByteBuffer.allocate(4).putInt(keys - 1).array();
        PackedCell before = requireNonNull(pinned.find(last));
        for (int i = 0; i < 100; i++) {
            putKilobyte(tree, keys + i);
        }
        assertThat(requireNonNull(pinned.find(last)).sharesPageWith(before)).isTrue();
    }

    private static PackedCell putKilobyte(KeyTree tree, int number) {
        byte[] key = ByteBuffer.allocate(4).putInt(number).array();
        tree.put(key, Cell.restored(key, new byte[1000]));
        return requireNonNull(tree.find(key));
    }

    /** Counts the pages that have space for another kilobyte after their last value. */
    private static long spaciousPages(KeyTree tree) {
        IdentityHashMap<byte[], Integer> unused = new IdentityHashMap<>();
        for (TreeCursor at = tree.cursor(); at.isValid(); at.next()) {
            PackedCell cell = at.cell();
            unused.put(cell.bytes(), cell.bytes().length - cell.at() - cell.valueLength());
        }
        return unused.values().stream().filter(bytes -> bytes > 1000).count();
    }

    @Test
    void pinIsChargedOnlyForWhatItHolds() {
        byte[] key = key(1);
        KeyTree tree = new KeyTree();
        tree.put(key, Cell.restored(key, new byte[100_000]));
        tree.put(key(2), Cell.restored(key(2), new byte[100_000]));
        KeyTree pinned = tree.pin();
        assertThat(pinned.retainedBytes()).isZero();
        for (int i = 0; i < 100; i++) {
            KeyTree later = tree.pin();
            tree.put(key, Cell.restored(key, new byte[100_000]));
            later.unpin();
        }
        assertThat(pinned.retainedBytes()).isBetween(100_000L, 101_000L);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sample.of(1, 3));
    }
}
