package io.raftctl.backup.recover;

import io.raftctl.backup.recover.PlanFile.SurveyedNode;
import io.raftctl.backup.recover.RecoverApply.Action;
import io.raftctl.backup.recover.Survivor.MemberInfo;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.StartAdvice;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The output of {@code raftctl recover apply}, which rebuilds a cluster after a loss of quorum. The
 * output shows what happens to one data directory and what the operator must do next.
 */
record ApplyDocument(PlanFile plan, RecoverApply recovery, boolean dryRun) implements Document {

    private boolean createsCluster() {
        return recovery.action() == Action.FOUND || recovery.action() == Action.FINISH;
    }

    String question() {
        return createsCluster()
                ? "Create the new cluster?"
                : "Move the old data of " + recovery.node() + " aside?";
    }

    /** Returns the lines to show before the user is asked to confirm. */
    List<String> consequences() {
        SurveyedNode chosen = plan.chosenSurvivor();
        List<String> lines = new ArrayList<>();
        lines.add(recovery.node()
                + (createsCluster()
                        ? " will become the only member of a new cluster, and keep its log up to"
                                + " index "
                                + chosen.lastIndex()
                        : " needs an empty data directory to join the new cluster created on "
                                + chosen.id()));
        lines.add("Its old data will be moved to " + recovery.backup() + "; nothing is deleted");
        if (createsCluster() && chosen.damaged() && plan.mayHaveLost()) {
            lines.add(chosen.id() + " is damaged: acknowledged writes after index "
                    + chosen.lastIndex() + " may be lost");
        }
        return lines;
    }

    @Override
    public void text(TextPage page) {
        if (recovery.action() == Action.NOTHING) {
            page.line("unchanged");
        } else if (dryRun) {
            consequences().forEach(page::line);
        } else if (createsCluster()) {
            page.line("Created cluster " + plan.clusterId().substring(0, 8));
            page.next(advice().withReminder(startSteps()));
        } else {
            page.line("Moved the old data of " + recovery.node() + " to " + recovery.backup());
            page.next(advice().withReminder(joinSteps()));
        }
    }

    private StartAdvice advice() {
        return new StartAdvice(plan.chosen().address());
    }

    /**
     * Returns the next steps for the node that starts the new cluster. As an example, the steps
     * show how to add one of the other members.
     */
    private List<String> startSteps() {
        List<MemberInfo> others = plan.others();
        if (others.isEmpty()) {
            return commands(others);
        }
        List<String> steps = commands(others.subList(0, 1));
        List<String> rest = others.stream().skip(1).map(MemberInfo::id).toList();
        steps.add((rest.isEmpty() ? "" : "do the same for " + Phrases.and(rest) + "; each ")
                + "DIR is a new, empty directory");
        return steps;
    }

    private List<String> commands(List<MemberInfo> others) {
        List<String> lines = new ArrayList<>();
        lines.add(advice().start(recovery.node(), recovery.directory()));
        others.forEach(other -> lines.add(advice().join(other.id(), other.address(), "DIR")));
        others.forEach(other -> lines.add(advice().add(other.id(), other.address())));
        return lines;
    }

    /** Returns the steps with which any other surviving node joins the new cluster. */
    private List<String> joinSteps() {
        String node = recovery.node();
        String listen = plan.others().stream()
                .filter(other -> other.id().equals(node))
                .map(MemberInfo::address)
                .findFirst()
                .orElse("HOST:PORT");
        return List.of(
                advice().join(node, listen, recovery.directory()), advice().add(node, listen));
    }

    private List<String> next() {
        return createsCluster() ? commands(plan.others()) : joinSteps();
    }

    @Override
    public void json(Json json) {
        json.put("action", recovery.action().name().toLowerCase(Locale.ROOT))
                .change(dryRun, recovery.action() != Action.NOTHING)
                .put("node", recovery.node())
                .put("clusterId", plan.clusterId())
                .put("dataDir", recovery.directory().toString())
                .put("movedTo", recovery.backup().toString())
                .put("index", plan.chosenSurvivor().lastIndex())
                .put("term", plan.chosenSurvivor().lastTerm())
                .strings("next", recovery.action() == Action.NOTHING ? List.of() : next());
    }
}
