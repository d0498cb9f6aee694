package io.raftd.kv.tree;

import static java.util.Objects.requireNonNull;

import io.raftd.keys.KeyRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Walks a range of a {@link KeyTree} in ascending order. It starts at the first key. */
public final class TreeCursor {
    private final TreeNode root;
    private final byte @Nullable [] limit;
    private final long createdAfter;
    private @Nullable TreeLeaf leaf;
    private int index;

    /** The smallest key that belongs behind the current page, or null for the last page. */
    private byte @Nullable [] nextPage;

    /** Creates a cursor that skips the subtrees without a key created after the revision. */
    TreeCursor(TreeNode root, KeyRange range, long createdAfter) {
        this.root = root;
        this.limit = limit(range);
        this.createdAfter = createdAfter;
        nextPage = range.key();
        settle();
    }

    /** Creates a cursor that goes on from the same key, on its own. */
    public TreeCursor(TreeCursor other) {
        root = other.root;
        limit = other.limit;
        createdAfter = other.createdAfter;
        leaf = other.leaf;
        index = other.index;
        nextPage = other.nextPage;
    }

    /** Returns the smallest key behind the range, or null if the range has no upper limit. */
    static byte @Nullable [] limit(KeyRange range) {
        if (range.isSingle()) {
            return Arrays.copyOf(range.key(), range.key().length + 1);
        }
        return range.end().length == 1 && range.end()[0] == 0 ? null : range.end();
    }

    /** Returns whether the cursor is at a key. */
    public boolean isValid() {
        return leaf != null;
    }

    public void next() {
        index++;
        settle();
    }

    /** Moves on to the next page if the current one is used up, and stops at the limit. */
    private void settle() {
        while (leaf == null || index == leaf.count()) {
            leaf = null;
            if (nextPage == null) {
                return;
            }
            descend(nextPage);
        }
        if (limit != null && leaf.compare(index, limit) >= 0) {
            leaf = null;
        }
    }

    private void descend(byte[] from) {
        nextPage = null;
        TreeNode node = root;
        while (node.newestCreation > createdAfter) {
            if (!(node instanceof TreeBranch branch)) {
                leaf = (TreeLeaf) node;
                index = leaf.rank(from);
                return;
            }
            int i = branch.indexOf(from);
            if (i + 1 < branch.count()) {
                nextPage = branch.separator(i + 1);
            }
            node = branch.child(i);
        }
    }

    public byte[] key() {
        return requireNonNull(leaf).key(index);
    }

    public int keyLength() {
        return requireNonNull(leaf).keyLength(index);
    }

    public int compareTo(byte[] key) {
        return requireNonNull(leaf).compare(index, key);
    }

    public PackedCell cell() {
        return requireNonNull(leaf).cell(index);
    }
}
