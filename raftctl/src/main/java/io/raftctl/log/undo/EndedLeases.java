package io.raftctl.log.undo;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.MemoryException;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.past.PastLeases;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how much time the old keys have left whose leases are gone. If the mistake has ended a
 * lease, by revoking it or by taking its only key, the keys keep their deadline. A lease that
 * another entry has ended would have taken its keys along anyway.
 */
final class EndedLeases {
    private final Globals globals;
    private final ClusterProbe probe;

    private @Nullable CodedException failure;

    EndedLeases(Globals globals, ClusterProbe probe) {
        this.globals = globals;
        this.probe = probe;
    }

    /** Tells the reversals whose leases have ended. Returns whether there were any. */
    boolean resolve(Collection<Reversal> reversals) {
        List<Reversal> waiting =
                reversals.stream().filter(Reversal::countsOnOldLease).toList();
        Set<Long> ended = ended(waiting);
        List<Reversal> orphans =
                waiting.stream().filter(each -> ended.contains(each.lease())).toList();
        if (orphans.isEmpty()) {
            return false;
        }
        try {
            Map<Long, Long> deadlines = deadlines(orphans);
            Map<Long, Long> keys =
                    orphans.stream().collect(groupingBy(Reversal::lease, counting()));
            long nowMs = globals.machine().currentTimeMillis();
            for (Reversal each : orphans) {
                each.leaseEnded(
                        deadlines.getOrDefault(each.lease(), 0L),
                        keys.getOrDefault(each.lease(), 0L) > 1);
                each.age(nowMs);
            }
        } catch (CodedException e) {
            Failure.checkInterrupted();
            failure = e;
            orphans.forEach(Reversal::deadlineIsUnknown);
        }
        return true;
    }

    private Set<Long> ended(List<Reversal> reversals) {
        Set<Long> ended = new HashSet<>();
        reversals.forEach(each -> ended.add(each.lease()));
        LeaseOp.Read.Builder read = LeaseOp.Read.newBuilder();
        for (boolean more = true; more && !ended.isEmpty(); ) {
            LeaseList page = Store.of(probe.client()).interruptible().leases(read);
            for (LeaseList.Entry lease : page.getLeasesList()) {
                ended.remove(lease.getId());
                read.setAfterId(lease.getId());
            }
            more = page.getMore();
        }
        return ended;
    }

    /** Returns the deadlines of the leases that the mistake has ended. */
    private Map<Long, Long> deadlines(List<Reversal> orphans) {
        TreeMap<Long, Set<Long>> leasesByEntry = orphans.stream()
                .collect(groupingBy(
                        Reversal::index, TreeMap::new, mapping(Reversal::lease, toSet())));
        Map<Long, Long> deadlines = new HashMap<>();
        try {
            PastLeases past = new PastLeases(globals, probe, leasesByEntry.firstKey() - 1);
            leasesByEntry.forEach((index, leases) -> {
                past.advance(index - 1);
                leases.forEach(lease -> deadlines.compute(lease, (_, _) -> past.deadlineMs(lease)));
                past.advance(index);
                leases.stream()
                        .filter(lease -> past.deadlineMs(lease) != null)
                        .forEach(deadlines::remove);
            });
            return deadlines;
        } catch (OutOfMemoryError e) {
            throw MemoryException.heapIsFull();
        }
    }

    /** Fails if some keys are left out, because their deadlines are unknown. */
    void checkKnown(UndoPlan plan) {
        KeyTally keys = new KeyTally(3);
        plan.leftOut(Reversal.Obstacle.DEADLINE_UNKNOWN).forEach(each -> keys.add(each.key()));
        if (failure != null && keys.count() > 0) {
            throw PastLeases.unknown(keys, failure);
        }
    }
}
