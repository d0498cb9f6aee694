package io.raftctl.recover;

import io.raftctl.output.Column;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.Text;
import io.raftctl.output.TextPage;
import io.raftctl.recover.Survivor.Place;
import io.raftctl.recover.Survivor.Seat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A plan that was written to a file, for those who are to judge it. */
record PlanDocument(RecoveryPlan verdict, String cluster, String file) implements Document {
    @Override
    public void text(TextPage page) {
        page.table(
                List.of(
                        Column.of("NODE", Survivor::node),
                        Column.of("TERM", s -> s.last().term()),
                        Column.of("INDEX", s -> s.last().index()),
                        Column.of("LAST ENTRY", PlanDocument::time),
                        Column.of("SNAPSHOT", PlanDocument::snapshot),
                        Column.of("VOTER", s -> verdict.isVoter(s)),
                        Column.of("STATE", RecoveryPlan::state),
                        Column.<Survivor>wide("DISK", Survivor::disk),
                        Column.<Survivor>wide("DATA DIR", Survivor::dataDir)),
                verdict.ranked());
        Survivor chosen = verdict.chosen();
        page.line("");
        page.line("cluster " + chosen.cluster() + ", configuration "
                + chosen.roster().index() + ":");
        page.line("  " + verdict.arithmetic());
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

    private static @Nullable Long snapshot(Survivor survivor) {
        Place snapshot = survivor.snapshot();
        return snapshot == null ? null : snapshot.index();
    }

    /** Those without a sound directory, and how it is where there is one. */
    private String missing() {
        List<Seat> absent = verdict.absent();
        return verdict.missing().isEmpty()
                ? "none"
                : verdict.missing().stream()
                        .map(seat -> seat.id() + (absent.contains(seat) ? "" : state(seat)))
                        .collect(Collectors.joining(", "));
    }

    private String state(Seat seat) {
        return verdict.ranked().stream()
                .filter(survivor -> survivor.node().equals(seat.id()))
                .map(survivor -> " (" + RecoveryPlan.state(survivor) + ")")
                .findFirst()
                .orElse("");
    }

    private void kept(TextPage page) {
        Survivor chosen = verdict.chosen();
        Place snapshot = chosen.snapshot();
        long known = snapshot == null ? 1 : snapshot.index();
        page.line("kept: everything up to an entry made at "
                + Text.time(chosen.last().timeMs()));
        if (known < chosen.last().index()) {
            page.line("  entries after index " + known
                    + " are kept, whether they were acknowledged or not");
        }
        for (Survivor ahead : verdict.ahead()) {
            page.line("  not kept: what " + ahead.node() + ", which is " + RecoveryPlan.state(ahead)
                    + ", has up to index " + ahead.last().index() + ", term "
                    + ahead.last().term());
        }
    }

    private void lost(TextPage page) {
        if (verdict.mayHaveLost()) {
            Survivor chosen = verdict.chosen();
            page.line("may be lost: whatever was acknowledged after index "
                    + chosen.last().index());
            if (chosen.isSound()) {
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
        Survivor chosen = verdict.chosen();
        page.line("");
        page.line("new cluster " + cluster + ", of " + chosen.node() + " alone: " + file);
        page.line("on each survivor's host, " + chosen.node() + "'s first:");
        for (Survivor survivor : verdict.ranked()) {
            page.line("  " + survivor.node() + ": raftctl recover apply " + file + " --data-dir "
                    + survivor.dataDir());
        }
        if (!verdict.absent().isEmpty()) {
            page.line("The missing must never start again on their old directories: a majority of"
                    + " them");
            page.line("would be the old cluster, beside the new one. Move aside what turns up.");
        }
    }

    @Override
    public void json(Json json) {
        json.put("file", file);
        PlanFile.members(json, verdict, cluster);
    }
}
