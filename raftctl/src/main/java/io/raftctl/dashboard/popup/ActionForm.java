package io.raftctl.dashboard.popup;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import io.raftd.text.Phrases;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a dashboard dialog ({@link ActionDialog}) for one kind of action, such as removing
 * a member. A subclass defines the input fields. It also supplies the texts that describe the
 * planned change, the progress and the result.
 */
public abstract class ActionForm {
    /** The key that opens the dialog. */
    final char key;

    final String title;

    /** The label of the button that runs the action. */
    final String button;

    ActionForm(char key, String title, String button) {
        this.key = key;
        this.title = title;
        this.button = button;
    }

    /** Returns the lines above the controls. */
    List<PopupLine> introduction(ClusterView cluster) {
        return List.of();
    }

    abstract List<FormControl> controls();

    /** Returns the text that the operator must type to confirm, or null if the button is enough. */
    @Nullable
    String confirmation() {
        return null;
    }

    /** Returns the action for the current inputs, or null if a required input is empty. */
    abstract @Nullable Action action();

    /** Returns the arguments of the raftctl command that is equivalent to this action. */
    abstract String command();

    /** Describes the effect of the action, given its successful dry run. */
    List<PopupLine> plan(Answer dryRun, ClusterView cluster) {
        return lines(dryRun.lines());
    }

    /** Returns false if a successful dry run has found nothing to do. */
    boolean hasWork(Answer dryRun) {
        return true;
    }

    /** Describes the running action, such as "Removing n2". */
    abstract String progress(ClusterView cluster);

    /** Returns true if this view of the cluster already shows the effect of the action. */
    abstract boolean isVisibleIn(ClusterView cluster);

    /** Describes the result of a successful action. The first line is the summary. */
    abstract List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes);

    /** Lists the problems that remain after the action, each with advice for the operator. */
    List<PopupLine> problems(ClusterView cluster) {
        List<PopupLine> lines = new ArrayList<>();
        for (Cause problem : Assessment.of(cluster, true, node -> null).causes()) {
            String text = problem.brief().endsWith(".") ? problem.brief() : problem.brief() + ".";
            lines.add(problem.isCritical() ? PopupLine.bad(text) : PopupLine.warning(text));
            problem.meaning().forEach(line -> lines.add(PopupLine.detail(line)));
            Steps.labelled(problem.steps()).forEach(line -> lines.add(PopupLine.detail(line)));
        }
        return lines;
    }

    static List<PopupLine> lines(List<String> texts) {
        return new ArrayList<>(texts.stream().map(PopupLine::of).toList());
    }

    /** Returns a sentence such as "The voters are n3 and n4." */
    static String voters(ClusterView cluster) {
        List<String> ids = cluster.nodes().stream()
                .filter(NodeView::isVoter)
                .map(NodeView::name)
                .sorted()
                .toList();
        return (ids.size() == 1 ? "The only voter is " : "The voters are ") + Phrases.and(ids)
                + ".";
    }
}
