package io.raftd.kv.tree;

/** A node of a {@link KeyTree}. Only a node that is not shared may be changed. */
abstract sealed class TreeNode permits TreeLeaf, TreeBranch {
    /** See {@link Generations}. */
    final long generation;

    /** The number of keys in and below this node. */
    long size;

    /** An upper bound on the create revisions of those keys. */
    long newestCreation = Long.MIN_VALUE;

    TreeNode(long generation) {
        this.generation = generation;
    }

    /** The upper half of a node that was split, and the smallest key that belongs there. */
    record Split(byte[] separator, TreeNode right) {}

    /** Returns how full the node is, in percent. */
    abstract int fill();

    abstract long heapBytes();

    abstract TreeNode copy(long newGeneration);

    /** Moves the upper half of this node into a new node. */
    abstract Split split(long newGeneration);

    /** Appends the contents of this node's right sibling, which is left unchanged. */
    abstract void absorb(byte[] separator, TreeNode right);
}
