package io.raftctl.health.status;

import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.ProgressBar;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.LastBackup;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Cause;
import io.raftctl.cluster.diagnosis.FeatureLevelStatus;
import io.raftctl.cluster.diagnosis.Health;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.diagnosis.MemberAdvice;
import io.raftctl.cluster.diagnosis.NodeStateText;
import io.raftctl.cluster.diagnosis.PlainPasswords;
import io.raftctl.cluster.diagnosis.ZoneReport;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Lease;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.NodeView.Transfer;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.status.StateSize;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code raftctl status}: a cluster summary and a row per node, as text or JSON. */
public record StatusDocument(ClusterView view, long timeMs, SuggestedCommands commands)
        implements Document {
    private static final List<Column<NodeView>> WIDE_COLUMNS = List.of(
            Column.wide("TERM", of(Status::getTerm)),
            Column.wide("COMMIT", of(Status::getCommitIndex)),
            Column.wide("APPLIED", of(Status::getAppliedIndex)),
            Column.wide("HEARD", StatusDocument::heard),
            Column.wide("LAST", of(Status::getLastIndex)),
            Column.wide("SNAPSHOT", of(status -> positive(status.getSnapshotIndex()))),
            Column.wide("RECEIVING", StatusDocument::received),
            Column.wide("LOG", of(status -> Text.size(status.getLogBytes()))),
            Column.wide("FSYNC-P99", of(StatusDocument::fsyncTime)),
            Column.wide("OPS/S", of(status -> Math.round(status.getOpsPerSecond()))),
            Column.wide("DIGEST", of(StatusDocument::digest)),
            Column.wide("UPTIME", of(status -> Text.duration(status.getUptimeMs()))),
            Column.wide("VERSION", of(Status::getVersion)),
            Column.wide("STATE-SIZE", of(StatusDocument::stateSize)),
            Column.wide("STATE-MAX", of(StatusDocument::stateLimit)),
            Column.wide("APPLIED-DIGEST", of(StatusDocument::appliedDigest)));

    @Override
    public void text(TextPage page) {
        if (page.style().headers()) {
            overview(page);
        }
        page.table(
                columns(),
                view.nodes().stream()
                        .filter(node ->
                                page.style().wide() || !JoinerView.standsIn(node.diskId(), view))
                        .sorted(Comparator.comparing(NodeView::name))
                        .toList());
        if (page.style().headers()) {
            Assessment assessment = Assessment.of(view);
            if (assessment.health() != Health.HEALTHY) {
                problems(page, assessment.causes());
            }
            int warnings = assessment.warnings().size();
            if (warnings > 0) {
                page.line("");
                page.line(
                        Tone.WARNING,
                        Phrases.count(warnings, "warning"),
                        ", see: " + commands.address(Step.run("doctor")));
            }
            AutopilotStatus autopilot = new AutopilotStatus(view);
            autopilot.text(page);
            view.joiners().stream()
                    .filter(joiner -> !autopilot.admits(joiner))
                    .filter(joiner -> !JoinerView.standsIn(JoinerView.of(joiner).diskId(), view))
                    .forEach(joiner -> joiner(page, joiner));
        }
    }

    private void joiner(TextPage page, Joiner joiner) {
        page.line("");
        page.line(joiner.getNode() + " at " + joiner.getAddress() + " is waiting to join");
        MemberAdvice advice = new MemberAdvice(view);
        JoinerView waiting = JoinerView.of(joiner);
        if (advice.twinOf(waiting) == null && advice.replaceableBy(waiting) == null) {
            page.next(commands.address(joinCommand(joiner)));
        } else {
            page.next(Steps.lines(commands.address(advice.join(waiting))).toArray(String[]::new));
        }
    }

    /**
     * Returns the command that brings the joiner in, or {@code doctor} if something must come
     * first. A script may run it, so it never replaces a voter that might come back.
     */
    private Step joinCommand(Joiner joiner) {
        MemberAdvice advice = new MemberAdvice(view);
        JoinerView waiting = JoinerView.of(joiner);
        if (advice.replaceableBy(waiting) != null) {
            return Step.run("member", "add", waiting.id(), waiting.address());
        }
        List<String> command = Steps.firstCommand(advice.join(waiting));
        return command.isEmpty() ? Step.run("doctor") : Step.run(command);
    }

    private void overview(TextPage page) {
        ClusterSummary summary = ClusterSummary.of(view);
        page.line(summary.tone(), summary.word(), summary.afterWord());
        ZoneReport.of(view).lines().forEach(page::line);
        ClusterSummary.relays(view).forEach(page::line);
        if (page.style().wide() && view.clusterId() != null) {
            page.line("cluster " + view.clusterId() + ", commit index " + view.commitIndex());
        }
        StateSize size = view.stateSize();
        FeatureLevelStatus level = FeatureLevelStatus.of(view);
        String limits = Stream.of(
                        size == null ? null : "state " + size,
                        level.summary(page.style().wide()),
                        new AutopilotStatus(view).summary(),
                        LastBackup.of(view).map(LastBackup::toString).orElse(null))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
        if (!limits.isEmpty()) {
            page.line(limits);
        }
        level.details(page, commands::address);
        PlainPasswords.notes(view).forEach(page::line);
        List<String> versions = new ArrayList<>();
        view.versions()
                .forEach((version, ids) -> versions.add(version + " on " + Phrases.and(ids)));
        if (versions.size() > 1) {
            page.line("versions differ: " + String.join("; ", versions));
        }
        HistoryStatus.of(view).text(page);
        if (page.style().wide()) {
            HistoryStatus.watches(view, page);
        }
        Lease lease = view.lease();
        if (lease != null) {
            page.line("read lease " + Text.exactly(lease.durationMs()) + " ("
                    + Text.exactly(lease.trustedMs()) + " after allowing for clock drift)");
        }
        page.line("");
    }

    private List<Column<NodeView>> columns() {
        List<Column<NodeView>> columns = new ArrayList<>();
        columns.add(Column.of("NODE", NodeView::id));
        if (view.nodes().stream().anyMatch(node -> ZoneReport.zone(node) != null)) {
            columns.add(Column.<NodeView>of("ZONE", ZoneReport::zone));
        }
        columns.add(Column.of("ROLE", node -> NodeStateText.role(view, node)));
        columns.add(Column.<NodeView>of("STATE", node -> NodeStateText.of(view, node))
                .toned(node -> NodeStateText.tone(view, node)));
        columns.add(Column.of("LAG", NodeStateText::lag));
        columns.add(Column.of("DISK-FREE", of(StatusDocument::diskFree)));
        columns.add(Column.of("ADDRESS", NodeView::address));
        columns.addAll(WIDE_COLUMNS);
        return columns;
    }

    /** Lists the causes, each with one next step. Only a critical one gets more. */
    private void problems(TextPage page, List<Cause> causes) {
        page.line("");
        for (Cause cause : causes) {
            page.line(cause.brief());
            cause.meaning().forEach(line -> page.line("  " + line));
            if (page.style().wide()) {
                cause.findings().stream()
                        .skip(1)
                        .forEach(finding -> page.line("  - " + finding.message()));
            }
            List<Step> steps = commands.address(cause.steps().stream()
                    .takeWhile(step -> step.kind() != Step.Kind.OTHERWISE)
                    .toList());
            (cause.isCritical()
                            ? Steps.labelled(steps).stream()
                            : Stream.ofNullable(Steps.firstLine(steps)))
                    .filter(line -> !cause.brief().endsWith(line))
                    .forEach(line -> page.line("  " + line));
        }
        page.line("More advice: " + commands.address(Step.run("doctor")));
    }

    @Override
    public void json(Json json) {
        json.time("time", timeMs)
                .put(
                        "clusterId",
                        view.clusterId() == null ? null : view.clusterId().toString());
        health(json, view);
        json.put("leader", view.leader())
                .put("term", view.term())
                .put("configIndex", view.configIndex())
                .put("joint", view.joint());
        lease(json, view.lease());
        FeatureLevelStatus.of(view).json(json);
        HistoryStatus.of(view).json(json);
        json.put("commitIndex", view.commitIndex())
                .array(
                        "alarms",
                        view.alarms(),
                        (entry, alarm) ->
                                entry.put("code", alarm.code()).put("node", alarm.node()));
        quorum(json, view);
        ZoneReport.of(view).json(json);
        json.array("nodes", view.nodes(), StatusDocument::node);
        json.array(
                "joiners",
                view.joiners(),
                (entry, joiner) -> entry.put("id", joiner.getNode())
                        .put("address", joiner.getAddress())
                        .put("next", commands.address(joinCommand(joiner)).toString()));
        new AutopilotStatus(view).json(json);
        json.time("lastBackupTime", LastBackup.of(view).map(LastBackup::timeMs).orElse(null));
    }

    private static void lease(Json json, @Nullable Lease lease) {
        if (lease == null) {
            json.nothing("lease");
        } else {
            json.object(
                    "lease",
                    () -> json.put("durationMs", lease.durationMs())
                            .put("maxDriftPpm", lease.maxDriftPpm()));
        }
    }

    /** Writes the keys {@code health} and {@code reasons}. */
    static void health(Json json, ClusterView view) {
        Assessment assessment = Assessment.of(view);
        json.put("health", name(assessment.health()))
                .array(
                        "reasons",
                        assessment.reasons(),
                        (entry, reason) -> entry.put("code", name(reason.code()))
                                .put("node", reason.soleNode())
                                .put("message", reason.brief()));
    }

    /** Writes the key {@code quorum}. */
    static void quorum(Json json, ClusterView view) {
        Quorum quorum = view.quorum();
        json.object(
                "quorum",
                () -> json.put("voters", quorum == null ? null : quorum.voters())
                        .put("needed", quorum == null ? null : quorum.needed())
                        .put("reachable", quorum == null ? null : quorum.reachable())
                        .put("canLose", quorum == null ? null : view.canLose()));
    }

    /** Writes the keys of one node. */
    public static void node(Json json, NodeView node) {
        Status status = node.status();
        Progress progress = node.progress();
        json.put("id", node.id())
                .put("address", node.address())
                .put("diskId", node.diskId())
                .put("zone", ZoneReport.zone(node))
                .put("reachable", node.isReachable())
                .put("reachableFromLeader", progress == null ? null : progress.reachable())
                .put("askedThrough", node.contact().relay())
                .put("upAccordingTo", node.witness())
                .put("error", node.error())
                .put("role", text(of(Status::getRole).apply(node)))
                .put("state", text(of(Status::getState).apply(node)))
                .put("voter", node.isVoter())
                .put("autopilot", status == null ? null : (Boolean) status.getAutopilot())
                .put("term", number(status, Status::getTerm))
                .put("votedFor", text(of(Status::getVotedFor).apply(node)))
                .put("leader", text(of(Status::getLeader).apply(node)));
        log(json, status, progress);
        json.put("snapshotIndex", number(status, s -> positive(s.getSnapshotIndex())))
                .put("snapshotTerm", number(status, s -> positive(s.getSnapshotTerm())));
        transfer(json, node.transfer());
        machine(json, node, status);
    }

    private static @Nullable Long positive(long number) {
        return number > 0 ? number : null;
    }

    /**
     * Returns the percentage of a snapshot that the node has received, or null if no transfer is
     * running.
     */
    private static @Nullable Object received(NodeView node) {
        Transfer transfer = node.transfer();
        return transfer == null
                ? null
                : ProgressBar.percent(transfer.doneBytes(), transfer.totalBytes()) + "%";
    }

    private static void transfer(Json json, @Nullable Transfer transfer) {
        if (transfer == null) {
            json.nothing("transfer");
        } else {
            json.object(
                    "transfer",
                    () -> json.put("kind", transfer.kind())
                            .put("doneBytes", transfer.doneBytes())
                            .put("totalBytes", transfer.totalBytes())
                            .put("etaMs", transfer.etaMs()));
        }
    }

    private static void log(Json json, @Nullable Status status, @Nullable Progress progress) {
        json.put("commitIndex", number(status, Status::getCommitIndex))
                .put("appliedIndex", number(status, Status::getAppliedIndex))
                .put("firstIndex", number(status, Status::getFirstIndex))
                .put("lastIndex", number(status, Status::getLastIndex))
                .put("lastTerm", number(status, Status::getLastTerm))
                .put("matchIndex", progress == null ? null : progress.match())
                .put("lagEntries", progress == null ? null : progress.lag())
                .put("lastContactMs", progress == null ? null : progress.lastContactMs());
    }

    private static void machine(Json json, NodeView node, @Nullable Status status) {
        json.put("logBytes", number(status, Status::getLogBytes))
                .put("diskFreeBytes", number(status, NodeStateText::diskFree))
                .put("forceP99Us", number(status, StatusDocument::fsyncTimeUs))
                .put("opsPerSecond", status == null ? null : status.getOpsPerSecond())
                .put("stateDigest", status == null ? null : digest(status))
                .put("digestIndex", number(status, StatusDocument::digestIndex))
                .put("appliedDigest", status == null ? null : appliedDigest(status))
                .put("clockOffsetMs", node.clock() == null ? null : node.clock().ms())
                .put("uptimeMs", number(status, Status::getUptimeMs))
                .put("version", status == null ? null : status.getVersion())
                .time(
                        "certificateValidUntil",
                        status == null || !status.hasTls()
                                ? null
                                : status.getTls().getValidUntilMs())
                .put("stateBytes", number(status, StatusDocument::stateBytes))
                .put("maxStateBytes", number(status, s -> positive(s.getStateLimit())));
    }

    private static @Nullable Long number(
            @Nullable Status status, Function<Status, @Nullable Long> field) {
        return status == null ? null : field.apply(status);
    }

    private static @Nullable String text(@Nullable Object value) {
        String text = value == null ? "" : value.toString();
        return text.isEmpty() ? null : text;
    }

    private static Function<NodeView, @Nullable Object> of(
            Function<Status, @Nullable Object> field) {
        return node -> node.status() == null ? null : field.apply(node.status());
    }

    private static @Nullable Object diskFree(Status status) {
        Long bytes = NodeStateText.diskFree(status);
        return bytes == null ? null : Text.size(bytes);
    }

    private static @Nullable Object heard(NodeView node) {
        Long ms = node.progress() == null ? null : node.progress().lastContactMs();
        return ms == null || !node.isReachable() ? null : Text.duration(ms);
    }

    /**
     * Returns the state machine's size, or null if unknown. A node that reports no size limit does
     * not measure the size.
     */
    private static @Nullable Long stateBytes(Status status) {
        return status.getStateLimit() == 0 ? null : status.getStateSize();
    }

    private static @Nullable Object stateSize(Status status) {
        return status.getStateLimit() == 0 ? null : Text.size(status.getStateSize());
    }

    private static @Nullable Object stateLimit(Status status) {
        return status.getStateLimit() == 0 ? null : Text.size(status.getStateLimit());
    }

    private static @Nullable Long fsyncTimeUs(Status status) {
        return status.hasForceP99Us() ? status.getForceP99Us() : null;
    }

    private static @Nullable Object fsyncTime(Status status) {
        return status.hasForceP99Us()
                ? Phrases.cell(Phrases.latency(status.getForceP99Us()))
                : null;
    }

    private static @Nullable String digest(Status status) {
        return status.getDigestIndex() == 0
                ? null
                : String.format(Locale.ROOT, "%016x", status.getStateDigest());
    }

    private static @Nullable String appliedDigest(Status status) {
        return status.getAppliedDigest() == 0
                ? null
                : String.format(Locale.ROOT, "%016x", status.getAppliedDigest());
    }

    private static @Nullable Long digestIndex(Status status) {
        return status.getDigestIndex() == 0 ? null : status.getDigestIndex();
    }

    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
