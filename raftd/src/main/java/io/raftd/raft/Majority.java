package io.raftd.raft;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Quorum calculations. A quorum is a majority of the voters. A joint configuration needs a majority
 * of both the old and the new voters (Raft dissertation 4.3). Learners never count.
 */
final class Majority {
    private Majority() {}

    /** Returns whether a quorum satisfies {@code yes}. Without voters there is no quorum. */
    static boolean reached(Configuration c, Predicate<ReplicaId> yes) {
        return majority(c.current().voters(), yes)
                && (c.old() == null || majority(c.old().voters(), yes));
    }

    private static boolean majority(List<Member> voters, Predicate<ReplicaId> yes) {
        int count = 0;
        for (Member voter : voters) {
            if (yes.test(voter.replica())) {
                count++;
            }
        }
        return count > voters.size() / 2;
    }

    /** Returns the highest value, such as a log index, that a quorum has reached or exceeded. */
    static long agreed(Configuration c, ToLongFunction<ReplicaId> value) {
        long current = agreed(c.current().voters(), value);
        return c.old() == null ? current : Math.min(current, agreed(c.old().voters(), value));
    }

    private static long agreed(List<Member> voters, ToLongFunction<ReplicaId> value) {
        if (voters.isEmpty()) {
            return 0;
        }
        long[] values = new long[voters.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value.applyAsLong(voters.get(i).replica());
        }
        Arrays.sort(values);
        return values[(values.length - 1) / 2];
    }
}
