package io.raftctl.health.events;

import io.raftctl.cli.Effect;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.SettingFindings;
import io.raftctl.cluster.timeline.ElectionHistory;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.timeline.Outage;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.text.Phrases;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * {@code raftctl elections history}: reads the nodes' event journals and explains each leader
 * change.
 */
final class ElectionsHistoryCommand extends Verb {
    /** The history is printed by then, so a node that hangs is not worth a long wait. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    private final JournalSourceOptions source = new JournalSourceOptions(syntax);
    private final TimeRangeOptions timeRange = new TimeRangeOptions(syntax);
    private final Value<Integer> last =
            SharedOptions.last(syntax, "show only the newest N changes").orElse(Integer.MAX_VALUE);

    ElectionsHistoryCommand() {
        super(Effect.READS_CLUSTER, """
                Explain each change of leader
                Lists the changes oldest first, with times in UTC.
                The column NO-LEADER-FOR shows how long the cluster had no leader.
                A row with 'none' in the LEADER column means that the cluster lost its quorum. JSON
                output omits such rows.
                Below the table, each outage of 3 s or more is explained: how long the cluster could
                not commit writes, and what caused, prolonged and ended the outage. -o jsonl omits
                outages.
                -o wide adds who voted, who refused, and why.
                Reads the events of all nodes that answer, and warns about each node that does not
                answer.
                $ raftctl elections history
                $ raftctl elections history --since 1h -o jsonl
                $ raftctl elections history --data-dir n1/data --data-dir n2/data
                """);
    }

    @Override
    protected void run() {
        long nowMs = globals().machine().currentTimeMillis();
        TimeRangeOptions.Span span = timeRange.span(globals(), nowMs);
        boolean json = globals().format().isJson();
        try (Journals journals = source.open(globals())) {
            List<NodeEvent> events = source.first(globals(), journals.next()).found();
            ElectionHistory history = ElectionHistory.read(events);
            List<LeaderChange> all = history.changes().stream()
                    .filter(change -> span.has(change.timeMs()) && (change.hasLeader() || !json))
                    .toList();
            List<LeaderChange> changes =
                    all.subList(Math.max(0, all.size() - last.get()), all.size());
            long fromMs = changes.size() < all.size() ? changes.getFirst().timeMs() : span.from();
            List<Outage> outages = history.outages().stream()
                    .filter(outage -> outage.timeMs() <= span.to()
                            && (outage.end() == null || outage.end().timeMs() >= fromMs))
                    .toList();
            Output output = globals().output();
            if (globals().format() == OutputFormat.JSON) {
                output.print(
                        "",
                        document -> document.array(
                                        "changes", changes, ElectionsHistoryCommand::json)
                                .array("outages", outages, OutageReport::json));
            } else if (changes.isEmpty() && !json) {
                globals()
                        .say("No leader change "
                                + (history.changes().isEmpty()
                                        ? "is recorded"
                                        : "in this time range"));
            } else {
                Listing<LeaderChange> listing = output.listing(shape(nowMs));
                listing.add(changes);
                listing.end();
            }
            if (!json) {
                outages.forEach(outage -> output.write(OutageReport.text(outage, nowMs)));
                output.flush();
                if (!source.isStored()
                        && changes.stream()
                                .anyMatch(change ->
                                        change.cause() == LeaderChange.Cause.LEADER_SILENT)) {
                    warnOfTimers();
                }
            }
        }
    }

    /** The journals cannot tell a leader that has failed from one whose heartbeats are rare. */
    private void warnOfTimers() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = probe.view(Inquiry.STATUS.quick().within(STATUS_TIMEOUT));
            SettingFindings.timerConflicts(SettingFindings.members(view))
                    .forEach(finding -> globals().warn("A likely cause: " + finding.message()));
        }
    }

    private static Listing.Shape<LeaderChange> shape(long nowMs) {
        return new Listing.Shape<>(
                "changes",
                List.of(
                        Column.narrow("TIME", change -> Text.clock(change.timeMs(), nowMs)),
                        Column.wide("TIME", change -> Text.time(change.timeMs())),
                        Column.of("TERM", LeaderChange::term),
                        Column.of("LEADER", LeaderChange::leaderText),
                        Column.of("WHY", LeaderChange::why),
                        Column.of("NO-LEADER-FOR", change -> Phrases.cell(change.leaderlessText())),
                        Column.wide("DETAIL", LeaderChange::sentence)),
                ElectionsHistoryCommand::json);
    }

    private static void json(Json json, LeaderChange change) {
        json.time("time", change.timeMs())
                .put("term", change.term())
                .put("leader", change.leader())
                .strings("votes", change.votes())
                .array(
                        "refusals",
                        change.refusals(),
                        (entry, refusal) ->
                                entry.put("voter", refusal.voter()).put("reason", refusal.reason()))
                .put("cause", change.cause().name().toLowerCase(Locale.ROOT))
                .put("electionMs", change.electionMs())
                .put("sentence", change.sentence())
                .put("noLeaderMs", change.leaderlessMs());
    }
}
