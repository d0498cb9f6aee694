package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Past;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one verdict on a cluster. {@code status}, {@code health}, {@code wait}, {@code doctor} and
 * the dashboard all show parts of it. The health is about now, and follows from the
 * {@link #reasons}. Risks and recent trouble are {@link #warnings}, which leave the health alone.
 */
public final class Assessment {
    /** The last result of {@link #of(ClusterView)}, for which each cell of a table asks again. */
    private static volatile @Nullable Assessment latest;

    private final ClusterView view;
    private final ClusterCheck cluster;
    private final List<Finding> reasons = new ArrayList<>();

    private Assessment(ClusterView view, Audience audience) {
        this.view = view;
        cluster = new ClusterCheck(view, audience);
        List<Answer> own = Answer.own(view);
        Stream.ofNullable(cluster.outage()).forEach(reasons::add);
        reasons.addAll(new MemberCheck(view, audience).all());
        reasons.addAll(new AlarmCheck(view, audience).of(own));
        reasons.addAll(cluster.ofData(own));
        reasons.addAll(Comparison.rule(LeadershipCheck::twoInOneTerm).examine(view));
        reasons.addAll(SettingFindings.timerConflicts(SettingFindings.members(view)));
    }

    @SuppressWarnings("ReferenceEquality") // comparing two views would take as long as judging one
    public static Assessment of(ClusterView view) {
        Assessment known = latest;
        if (known == null || known.view != view) {
            known = of(view, false, node -> null);
            latest = known;
        }
        return known;
    }

    /**
     * Judges a cluster for a display that stays open.
     *
     * @param hasKeys whether the advice may tell the user to press a key of the dashboard
     * @param silentMs gives the milliseconds since a node last answered, or null if that is unknown
     */
    public static Assessment of(
            ClusterView view, boolean hasKeys, Function<NodeView, @Nullable Long> silentMs) {
        return new Assessment(view, new Audience(false, hasKeys, silentMs));
    }

    /** Judges a cluster in the longer wording of {@code doctor}. */
    public static Assessment inDetail(ClusterView view) {
        return new Assessment(view, new Audience(true, false, node -> null));
    }

    /** Returns the names of the checks: one for all the reasons, and one for each rule. */
    public static List<String> checks() {
        return Stream.concat(Stream.of("health"), Rule.ALL.stream().map(Map.Entry::getKey))
                .toList();
    }

    /**
     * Returns whether a poll {@link Past#SPAN} later could tell more than this one alone. That is
     * so if something is wrong, or if there would be a further finding if nothing changed until
     * then.
     */
    public static boolean isInDoubt(ClusterView view) {
        Assessment unchanged = inDetail(view.after(view, Past.SPAN.toMillis()));
        return unchanged.health() != Health.HEALTHY
                || unchanged.findings().size() > inDetail(view).findings().size()
                || ClockCheck.seemToDiffer(view);
    }

    public Health health() {
        if (reasons.isEmpty()) {
            return Health.HEALTHY;
        }
        return view.isUnavailable() ? Health.UNAVAILABLE : Health.DEGRADED;
    }

    public Verdict verdict() {
        if (!view.isAnswered()) {
            return Verdict.NO_ANSWER;
        }
        return reasons.stream().anyMatch(reason -> reason.code().isDivergence())
                ? Verdict.DIVERGED
                : Verdict.valueOf(health().name());
    }

    /** Returns the findings that keep the cluster from being healthy. */
    public List<Finding> reasons() {
        return List.copyOf(reasons);
    }

    /** Returns the brief description of each reason. */
    public List<String> reasonTexts() {
        return reasons.stream().map(Finding::brief).toList();
    }

    public boolean has(FindingCode reason) {
        return reasons.stream().anyMatch(finding -> finding.code() == reason);
    }

    /** Returns the codes of the reasons that concern the node with this id. */
    List<FindingCode> reasonsOf(String node) {
        return reasons.stream()
                .filter(finding -> finding.nodes().contains(node))
                .map(Finding::code)
                .toList();
    }

    /** Returns all findings, ungrouped: what is wrong now, the warnings, and the notes. */
    public List<Finding> findings() {
        List<Finding> advisories = Rule.ALL.stream()
                .flatMap(rule -> rule.getValue().examine(view).stream())
                .toList();
        // A rule that reports a problem too knows more about it.
        return Stream.concat(
                        present().stream().filter(finding -> !isAmong(finding, advisories)),
                        advisories.stream())
                .toList();
    }

    /** Returns the reasons, with what explains them and what follows from them. */
    private List<Finding> present() {
        if (!view.isAnswered()) {
            return List.of(cluster.noAnswer());
        }
        if (reasons.isEmpty()) {
            return List.of();
        }
        List<Finding> all = new ArrayList<>(reasons);
        // LinkFindings can sum up several broken links in one finding.
        all.removeIf(finding -> finding.code() == FindingCode.NO_CONNECTION);
        all.addAll(LinkFindings.of(view));
        // A member may be unreachable because it has moved, because it has lost its disk, or
        // because a removed node runs at its address.
        Stream.concat(AddressFindings.of(view).stream(), NonMemberFindings.of(view).stream())
                .filter(finding ->
                        FindingCode.UNREACHABLE.definition.causes.contains(finding.code()))
                .filter(finding -> !reasonsOf(finding.nodes().getFirst()).isEmpty())
                .forEach(all::add);
        Stream.ofNullable(cluster.noSpare()).forEach(all::add);
        return all;
    }

    private static boolean isAmong(Finding finding, List<Finding> others) {
        return others.stream()
                .anyMatch(other ->
                        other.code() == finding.code() && other.nodes().equals(finding.nodes()));
    }

    /** Returns what is wrong now, grouped by root cause, the worst group first. */
    public List<Cause> causes() {
        return Causes.of(view, present());
    }

    /** Returns all errors and warnings, grouped by root cause, the worst group first. */
    public List<Cause> problems() {
        return Causes.of(view, findings()).stream()
                .filter(cause -> cause.severity() != Severity.NOTE)
                .toList();
    }

    /** Returns the warnings that {@link #causes} neither contains nor explains. */
    public List<Cause> warnings() {
        List<Finding> present = present();
        return problems().stream()
                .filter(cause ->
                        cause.findings().stream().noneMatch(finding -> isAmong(finding, present)))
                .toList();
    }

    /** Returns the short lines that {@code raftctl health} prints. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        for (Cause cause : causes()) {
            lines.addAll(cause.summary());
            // The message of this one does not imply its cure.
            if (cause.root().code() == FindingCode.TIMERS_CONFLICT) {
                lines.add("  " + Steps.firstLine(cause.steps()));
            }
        }
        return lines;
    }

    /** Returns a one-line description of each of the {@link #causes} that lies in this node. */
    public List<String> about(String node) {
        return causes().stream()
                .filter(cause -> cause.nodes().contains(node))
                .map(Cause::brief)
                .toList();
    }

    /** Returns remarks to print below the list of problems. */
    public List<Step> notes() {
        return cluster.notes();
    }
}
