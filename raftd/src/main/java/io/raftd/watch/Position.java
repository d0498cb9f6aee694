package io.raftd.watch;

import io.raftd.kv.history.ChangeCursor;

/** A place in the history: the change with this index among the changes of a revision. */
record Position(long revision, long index) implements Comparable<Position> {
    static Position startOf(long revision) {
        return new Position(revision, 0);
    }

    static Position endOf(long revision) {
        return new Position(revision, Long.MAX_VALUE);
    }

    static Position of(ChangeCursor cursor) {
        return new Position(cursor.revision(), cursor.index());
    }

    /** Returns the place of the change that follows the cursor's. */
    static Position behind(ChangeCursor cursor) {
        return cursor.endsRevision()
                ? startOf(cursor.revision() + 1)
                : new Position(cursor.revision(), cursor.index() + 1);
    }

    boolean isAfter(Position other) {
        return compareTo(other) > 0;
    }

    Position atLeast(Position other) {
        return isAfter(other) ? this : other;
    }

    Position atMost(Position other) {
        return isAfter(other) ? other : this;
    }

    @Override
    public int compareTo(Position other) {
        return revision == other.revision
                ? Long.compare(index, other.index)
                : Long.compare(revision, other.revision);
    }
}
