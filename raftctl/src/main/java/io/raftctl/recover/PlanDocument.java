package io.raftctl.recover;

import io.raftctl.output.Column;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.Text;
import io.raftctl.output.TextPage;
import io.raftctl.recover.Survivor.MemberInfo;
import io.raftctl.recover.Survivor.Position;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl recover plan} after a loss of quorum. The output names the surviving
 * node that the new cluster starts from. It also says which writes may be lost and what to run
 * next.
 */
record PlanDocument(RecoveryPlan plan, String cluster, String file) implements Document {
    @Override
    public void text(TextPage page) {
        page.table(
                List.of(
                        Column.of("NODE", Survivor::node),
                        Column.of("TERM", s -> s.last().term()),
                        Column.of("INDEX", s -> s.last().index()),
                        Column.of("LAST ENTRY", PlanDocument::time),
                        Column.of("SNAPSHOT", s -> s.log().snapshotIndex()),
                        Column.of("VOTER", s -> plan.isVoter(s)),
                        Column.of("STATE", RecoveryPlan::state),
                        Column.<Survivor>wide("DISK", s -> s.replica().disk()),
                        Column.<Survivor>wide("DATA DIR", Survivor::dataDir)),
                plan.ranked());
        Survivor chosen = plan.chosen();
        page.line("");
        page.line("cluster " + chosen.replica().cluster() + ", configuration "
                + chosen.membership().index() + ":");
        page.line("  " + plan.arithmetic());
        page.line("  missing: " + missing());
        page.line("chosen: " + chosen.node() + ", with all that it has, up to index "
                + chosen.last().index() + ", term " + chosen.last().term());
        kept(page);
        lost(page);
        next(page);
    }

    private static @Nullable String time(Survivor survivor) {
        return survivor.last().index() == 0 ? null : Text.time(survivor.last().timeMs());
    }

    /**
     * Lists the voters that can no longer vote. If a voter's data directory survived, the
     * directory's condition follows the id, as in "n2 (damaged)".
     */
    private String missing() {
        List<MemberInfo> absent = plan.absent();
        return plan.missing().isEmpty()
                ? "none"
                : plan.missing().stream()
                        .map(member -> member.id() + (absent.contains(member) ? "" : state(member)))
                        .collect(Collectors.joining(", "));
    }

    private String state(MemberInfo member) {
        return plan.ranked().stream()
                .filter(survivor -> survivor.node().equals(member.id()))
                .map(survivor -> " (" + RecoveryPlan.state(survivor) + ")")
                .findFirst()
                .orElse("");
    }

    private void kept(TextPage page) {
        Survivor chosen = plan.chosen();
        Position snapshot = chosen.log().snapshot();
        long known = snapshot == null ? 1 : snapshot.index();
        page.line("kept: everything up to an entry made at "
                + Text.time(chosen.last().timeMs()));
        if (known < chosen.last().index()) {
            page.line("  entries after index " + known
                    + " are kept, whether they were acknowledged or not");
        }
        for (Survivor ahead : plan.ahead()) {
            page.line("  not kept: what " + ahead.node() + ", which is " + RecoveryPlan.state(ahead)
                    + ", has up to index " + ahead.last().index() + ", term "
                    + ahead.last().term());
        }
    }

    private void lost(TextPage page) {
        if (plan.mayHaveLost()) {
            Survivor chosen = plan.chosen();
            page.line("may be lost: whatever was acknowledged after index "
                    + chosen.last().index());
            if (chosen.isIntact() && plan.missingAreQuorum()) {
                page.line("  the missing were a majority without the survivors, who can't tell"
                        + " whether");
                page.line("  there was anything, or how much");
            }
            for (String damage : chosen.damage()) {
                page.line("  " + chosen.node() + " is damaged: " + damage);
            }
        } else {
            page.line("lost: nothing that was acknowledged");
            page.line("  the missing were no majority: what they acknowledged a survivor has, too");
        }
    }

    private void next(TextPage page) {
        Survivor chosen = plan.chosen();
        page.line("");
        page.line("new cluster " + cluster + ", of " + chosen.node() + " alone: " + file);
        page.line("on each survivor's host, " + chosen.node() + "'s first:");
        for (Survivor survivor : plan.ranked()) {
            page.line("  " + survivor.node() + ": raftctl recover apply " + file + " --data-dir "
                    + survivor.dataDir());
        }
        if (!plan.absent().isEmpty()) {
            page.line("The missing must never start again on their old directories: a majority of"
                    + " them");
            page.line("would be the old cluster, beside the new one. Move aside what turns up.");
        }
    }

    @Override
    public void json(Json json) {
        json.put("file", file);
        PlanFile.fields(json, plan, cluster);
    }
}
