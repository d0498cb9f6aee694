package io.raftctl.backup.recover;

import io.raftctl.backup.recover.Survivor.MemberInfo;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.InputFile;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl recover plan} after a loss of quorum. The output names the surviving
 * node that the new cluster starts from. It also says which writes may be lost and what to run
 * next.
 */
record PlanDocument(RecoveryPlan plan, String cluster, Path file) implements Document {
    @Override
    public void text(TextPage page) {
        page.table(
                List.of(
                        Column.of("NODE", Survivor::node),
                        Column.of("STATE", RecoveryPlan::state),
                        Column.of("LAST-INDEX", Survivor::lastIndex),
                        Column.of("TERM", Survivor::lastTerm),
                        Column.of("LAST-ENTRY", PlanDocument::time),
                        Column.wide("SNAPSHOT", Survivor::snapshotIndex),
                        Column.wide("VOTER", s -> plan.isVoter(s) ? "yes" : "no"),
                        Column.<Survivor>wide("DISK", Survivor::diskId),
                        Column.<Survivor>wide("DATA-DIR", Survivor::dataDir)),
                plan.ranked().stream()
                        .sorted(Comparator.comparing(Survivor::node))
                        .toList());
        Survivor chosen = plan.chosen();
        page.line("");
        page.line(plan.arithmetic() + missing());
        page.line("Will keep everything on " + chosen.node() + " up to index " + chosen.lastIndex()
                + " (" + time(chosen) + "), acknowledged or not");
        lost(page);
        next(page);
    }

    private static @Nullable String time(Survivor survivor) {
        return survivor.lastTime() == null
                ? null
                : Text.clock(survivor.lastTime().toEpochMilli(), System.currentTimeMillis());
    }

    private static List<String> ids(List<MemberInfo> members) {
        return members.stream().map(MemberInfo::id).sorted().toList();
    }

    /**
     * Says why each lost voter cannot vote. Either no survey (summary) of its data directory was
     * given, or the survey shows a problem such as damage.
     */
    private String missing() {
        List<String> absent = ids(plan.absent());
        StringBuilder text = new StringBuilder();
        if (!absent.isEmpty()) {
            text.append("; " + Phrases.and(absent) + RecoveryPlan.are(absent.size()) + "missing");
        }
        for (Survivor survivor : plan.ranked()) {
            if (plan.missing().stream().anyMatch(survivor::is)) {
                text.append("; " + RecoveryPlan.condition(survivor));
            }
        }
        return text.toString();
    }

    private void lost(TextPage page) {
        if (!plan.mayHaveLost()) {
            page.line("No acknowledged write is lost: every quorum included a surviving node");
            return;
        }
        List<String> reasons = new ArrayList<>();
        List<String> missing = ids(plan.missing());
        String chosen = plan.chosen().node();
        boolean withoutChosen = plan.missingAreQuorum() && !missing.contains(chosen);
        if (plan.missingAreQuorum()) {
            reasons.add(
                    withoutChosen
                            ? Phrases.and(missing) + " acknowledged without " + chosen
                            : chosen + " may be missing entries that it once acknowledged");
        }
        for (Survivor ahead : plan.ahead()) {
            reasons.add(ahead.node() + " has entries up to index " + ahead.lastIndex() + " in term "
                    + ahead.lastTerm() + ", but is not a member");
        }
        reasons.addAll(plan.chosen().damage());
        page.line(
                "May lose  newer writes" + (withoutChosen ? " that " : ": ") + reasons.getFirst());
        reasons.stream().skip(1).forEach(reason -> page.line("          " + reason));
    }

    private void next(TextPage page) {
        page.line("Wrote " + (InputFile.isStream(file) ? "the plan to stdout" : file)
                + "; nothing has changed yet");
        page.line("  next, " + apply(plan.chosen()));
        for (Survivor survivor : plan.ranked()) {
            if (!survivor.equals(plan.chosen())) {
                page.line("  then, " + apply(survivor));
            }
        }
        List<String> absent = ids(plan.absent());
        if (!absent.isEmpty()) {
            boolean quorum = plan.missingAreQuorum() && plan.absent().equals(plan.missing());
            page.line("  Never start " + Phrases.or(absent)
                    + (absent.size() == 1 ? " with its" : " with their") + " old data: "
                    + (quorum
                            ? "the old cluster would come back."
                            : "it belongs to the old cluster."));
        }
    }

    private String apply(Survivor survivor) {
        return "on " + survivor.node() + ": raftctl recover apply "
                + (InputFile.isStream(file) ? "PLAN" : ShellWord.of(file)) + " --data-dir "
                + ShellWord.of(survivor.dataDir());
    }

    @Override
    public void json(Json json) {
        json.put("file", file.toString()).fields(PlanFile.of(plan, cluster));
    }
}
