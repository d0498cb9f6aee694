package io.raftd.kv.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node of a {@link KeyTree}. Its separators divide the children: {@code keys in child i -
 * 1 < separator i <= keys in child i}. Separator 0 is unused. Like a {@link TreeLeaf}, a branch
 * searches by heads.
 */
final class TreeBranch extends TreeNode {
    /** A long holds the indexes of ten levels, which no tree reaches. */
    static final int INDEX_BITS = 6;

    private static final int CAPACITY = 1 << INDEX_BITS;

    private final byte[][] separators = new byte[CAPACITY][];
    private final TreeNode[] children = new TreeNode[CAPACITY];
    private final long[] heads = new long[CAPACITY];
    private int count;

    /** The length of a prefix that all separators share. */
    private int shared;

    private TreeBranch(long generation) {
        super(generation);
    }

    /** Creates a new root whose only child is the old root. */
    TreeBranch(long generation, TreeNode child) {
        this(generation);
        append(new byte[0], child);
    }

    int count() {
        return count;
    }

    TreeNode child(int i) {
        return children[i];
    }

    byte[] separator(int i) {
        return separators[i];
    }

    /** Returns the index of the child to which a key belongs. */
    int indexOf(byte[] key) {
        int side = count == 1
                ? -1
                : Arrays.compareUnsigned(
                        key, 0, Math.min(shared, key.length), separators[1], 0, shared);
        if (side != 0) {
            return side < 0 ? 0 : count - 1;
        }
        long head = ByteWords.at(key, shared);
        int low = 1;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(heads[middle], head);
            if (order == 0) {
                order = Arrays.compareUnsigned(separators[middle], key);
            }
            if (order <= 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** Recomputes the shared prefix and the heads. */
    private void index() {
        shared = count > 2 ? Arrays.mismatch(separators[1], separators[count - 1]) : 0;
        for (int i = 1; i < count; i++) {
            heads[i] = ByteWords.at(separators[i], shared);
        }
    }

    /** Replaces a child by its copy. */
    void replace(int i, TreeNode child) {
        // Storing even the same reference would make the garbage collector scan the array.
        if (children[i] != child) {
            children[i] = child;
        }
    }

    /** Splits a child, which must not be shared. */
    void splitChild(int i, long newGeneration) {
        Split split = children[i].split(newGeneration);
        System.arraycopy(separators, i + 1, separators, i + 2, count - i - 1);
        System.arraycopy(children, i + 1, children, i + 2, count - i - 1);
        separators[i + 1] = split.separator();
        children[i + 1] = split.right();
        count++;
        index();
    }

    /** Removes a child that is empty, or that its left sibling has absorbed. */
    void remove(int i) {
        System.arraycopy(separators, i + 1, separators, i, count - i - 1);
        System.arraycopy(children, i + 1, children, i, count - i - 1);
        truncate(count - 1);
    }

    private void truncate(int newCount) {
        Arrays.fill(separators, newCount, count, null);
        Arrays.fill(children, newCount, count, null);
        count = newCount;
        index();
    }

    @Override
    @Nullable
    Split append(byte[] key, Cell cell) {
        Split overflow = children[count - 1].append(key, cell);
        if (overflow == null) {
            size++;
            newestCreation = Math.max(newestCreation, cell.createRevision());
        } else if (fill() < BULK_FILL) {
            add(overflow);
        } else {
            return new Split(overflow.separator(), new TreeBranch(generation, overflow.right()));
        }
        return null;
    }

    /** Adds a last child, whose keys are not counted yet. */
    void add(Split child) {
        append(child.separator(), child.right());
        index();
    }

    private void append(byte[] separator, TreeNode child) {
        separators[count] = separator;
        children[count++] = child;
        size += child.size;
        newestCreation = Math.max(newestCreation, child.newestCreation);
    }

    @Override
    int fill() {
        return count * 100 / CAPACITY;
    }

    @Override
    long heapBytes() {
        return 96 + 16 * CAPACITY;
    }

    @Override
    TreeBranch copy(long newGeneration) {
        TreeBranch copy = new TreeBranch(newGeneration);
        System.arraycopy(separators, 0, copy.separators, 0, count);
        System.arraycopy(children, 0, copy.children, 0, count);
        System.arraycopy(heads, 0, copy.heads, 0, count);
        copy.count = count;
        copy.shared = shared;
        copy.size = size;
        copy.newestCreation = newestCreation;
        return copy;
    }

    @Override
    Split split(long newGeneration) {
        TreeBranch right = new TreeBranch(newGeneration);
        for (int i = count / 2; i < count; i++) {
            right.append(separators[i], children[i]);
        }
        right.index();
        size -= right.size;
        truncate(count / 2);
        return new Split(right.separators[0], right);
    }

    @Override
    void absorb(byte[] separator, TreeNode right) {
        TreeBranch other = (TreeBranch) right;
        for (int i = 0; i < other.count; i++) {
            append(i == 0 ? separator : other.separators[i], other.children[i]);
        }
        index();
    }
}
