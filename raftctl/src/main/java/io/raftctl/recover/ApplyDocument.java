package io.raftctl.recover;

import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftctl.recover.RecoverApply.Instructions;
import io.raftctl.recover.RecoverApply.Step;
import io.raftctl.recover.Survivor.MemberInfo;
import io.raftctl.recover.Survivor.Position;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The output of {@code raftctl recover apply}, which rebuilds a cluster after a loss of quorum. The
 * output shows what happens to one data directory and what the operator must do next.
 */
record ApplyDocument(PlanFile plan, RecoverApply recovery, boolean dryRun) implements Document {
    private Position last() {
        return plan.instructions().chosen().last();
    }

    private boolean createsCluster() {
        return recovery.step() == Step.FOUND || recovery.step() == Step.FINISH;
    }

    /** Returns a short description of the action for the confirmation prompt. */
    String action() {
        return createsCluster()
                ? "found cluster " + plan.instructions().cluster() + " of " + recovery.node()
                        + " alone"
                : "move the old directory of " + recovery.node() + " aside";
    }

    /** Returns the consequences to show before the confirmation prompt. */
    String[] consequences() {
        String moves = recovery.directory() + " moves to " + recovery.backup();
        if (!createsCluster()) {
            return new String[] {moves};
        }
        return new String[] {
            "cluster " + plan.instructions().parent()
                    + " is given up: its members must never start again",
            plan.mayHaveLost()
                    ? "whatever was acknowledged after index " + last().index() + " may be lost"
                    : "nothing that was acknowledged is lost",
            moves + ", and the new one takes its place"
        };
    }

    @Override
    public void text(TextPage page) {
        Instructions instructions = plan.instructions();
        switch (recovery.step()) {
            case NOTHING -> {
                page.line("unchanged");
                return;
            }
            case FOUND, FINISH -> {
                page.line((dryRun ? "would found" : "founded") + " cluster "
                        + instructions.cluster());
                page.line(
                        "of " + recovery.node() + " at " + instructions.address() + ", from index "
                                + last().index() + ", term "
                                + last().term());
                page.line("in " + recovery.directory());
            }
            case LEAVE ->
                page.line((dryRun ? "would move" : "moved") + " the old directory of "
                        + recovery.node() + " aside");
        }
        page.line("old directory: " + recovery.backup());
        page.line("next:");
        next().forEach(line -> page.line("  " + line));
    }

    private List<String> next() {
        String address = plan.instructions().address();
        String start = "raftd --id %s --listen %s --data %s";
        if (!createsCluster()) {
            return List.of("start " + recovery.node() + " again, with --join " + address);
        }
        List<String> lines = new ArrayList<>();
        lines.add(start.formatted(recovery.node(), address, recovery.directory()));
        for (MemberInfo other : plan.others()) {
            lines.add(start.formatted(other.id(), other.address(), "DIR") + " --join " + address);
        }
        for (MemberInfo other : plan.others()) {
            lines.add(
                    "raftctl -e " + address + " member add " + other.id() + " " + other.address());
        }
        return lines;
    }

    @Override
    public void json(Json json) {
        json.put("action", recovery.step().name().toLowerCase(Locale.ROOT))
                .put("changed", recovery.step() != Step.NOTHING && !dryRun)
                .put("dryRun", dryRun)
                .put("node", recovery.node())
                .put("clusterId", plan.instructions().cluster())
                .put("dataDir", recovery.directory().toString())
                .put("movedTo", recovery.backup().toString())
                .put("index", last().index())
                .put("term", last().term())
                .strings("next", recovery.step() == Step.NOTHING ? List.of() : next());
    }
}
