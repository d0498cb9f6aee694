package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.PoolUsage;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/** Names who uses up what a node has for its clients. */
final class BudgetCheck implements Rule {
    /** A single connection is refused from about here on. */
    private static final double NEARLY_FULL = 2 / 3.0;

    @Override
    public List<Finding> examine(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (Answer member : Answer.members(view)) {
            for (PoolUsage pool : member.status().getPoolsList()) {
                if (pool.getUsed() > NEARLY_FULL * pool.getLimit()) {
                    findings.add(nearlyFull(member.name(), pool));
                }
            }
        }
        return findings;
    }

    private static Finding nearlyFull(String node, PoolUsage pool) {
        String more = pool.getInBytes()
                ? "give " + node + " more heap"
                : "give " + node + " more heap or a higher open-file limit";
        return Finding.of(
                        FindingCode.POOL_NEARLY_FULL,
                        node,
                        node + " uses " + amount(pool, pool.getUsed()) + " of its "
                                + amount(pool, pool.getLimit())
                                + (pool.getInBytes() ? " for " : " ") + pool.getName(),
                        Step.run("doctor"))
                .first(Step.of("look for a client whose usage keeps growing, or " + more))
                .explained("The largest part, " + amount(pool, pool.getLargestUsed())
                        + ", is used by " + pool.getLargest() + ".")
                .groupedBy(
                        pool.getName(),
                        amount(pool, pool.getUsed()),
                        amount(pool, pool.getLimit()),
                        amount(pool, pool.getLargestUsed()),
                        pool.getLargest())
                .with("pool", pool.getName())
                .with("used", pool.getUsed())
                .with("limit", pool.getLimit())
                .with("largest", pool.getLargest())
                .with("largestUsed", pool.getLargestUsed())
                .with("refusals", pool.getRefusals());
    }

    private static String amount(PoolUsage pool, long units) {
        return pool.getInBytes() ? Phrases.size(units) : Long.toString(units);
    }
}
