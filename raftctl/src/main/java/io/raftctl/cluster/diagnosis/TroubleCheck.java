package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.Incident;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds trouble that comes and goes, in the incidents of the last ten minutes that each node
 * reports. One incident is no trouble, and neither are leadership transfers and clean restarts.
 */
final class TroubleCheck implements Rule {
    private static final int MAX_FAILOVERS = 3;
    private static final int MAX_CRASHES = 2;
    private static final int MAX_PAUSES = 1;
    private static final int MAX_LAPSES = 2;

    /** How far apart two nodes may date the same incident, including the time to catch up. */
    private static final long SLACK_MS = 5000;

    /** An incident, and the member that reports it. */
    private record Report(String by, Incident incident) {}

    @Override
    public List<Finding> examine(ClusterView view) {
        List<Answer> members = Answer.members(view);
        List<Report> reports = members.stream()
                .flatMap(member -> member.status().getIncidentsList().stream()
                        .map(incident -> new Report(member.name(), incident)))
                .sorted(Comparator.comparingLong(report -> -report.incident.getAgeMs()))
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (Answer member : members) {
            List<Incident> crashes = about(member.name(), reports, Incident.Kind.CRASH);
            if (crashes.size() > MAX_CRASHES) {
                findings.add(crashes(member.name(), crashes));
            }
            List<Incident> pauses = about(member.name(), reports, Incident.Kind.PAUSE);
            if (pauses.size() > MAX_PAUSES) {
                findings.add(pauses(member.name(), pauses));
            }
            // A restart or a pause of the follower is no fault of its link.
            List<Incident> lapses =
                    about(member.name(), reports, Incident.Kind.SILENCE, Incident.Kind.LAG).stream()
                            .filter(lapse -> lapse.getAgeMs() + lapse.getDurationMs() + SLACK_MS
                                    < member.status().getUptimeMs())
                            .filter(lapse -> !coincides(lapse, pauses))
                            .toList();
            if (lapses.size() > MAX_LAPSES) {
                findings.add(lapses(member.name(), lapses));
            }
        }
        List<Report> failovers = reports.stream()
                .filter(report -> report.incident.getKind() == Incident.Kind.FAILOVER)
                .filter(report -> !coincides(
                        report.incident,
                        about(report.incident.getNode(), reports, Incident.Kind.STOP)))
                .toList();
        if (failovers.size() > MAX_FAILOVERS) {
            findings.add(failovers(failovers, reports));
        }
        return findings;
    }

    private static List<Incident> about(String node, List<Report> reports, Incident.Kind... kinds) {
        return reports.stream()
                .map(Report::incident)
                .filter(incident -> incident.getNode().equals(node)
                        && List.of(kinds).contains(incident.getKind()))
                .toList();
    }

    private static boolean coincides(Incident one, List<Incident> others) {
        return others.stream()
                .anyMatch(other -> one.getAgeMs()
                                <= other.getAgeMs() + other.getDurationMs() + SLACK_MS
                        && other.getAgeMs() <= one.getAgeMs() + one.getDurationMs() + SLACK_MS);
    }

    private static Finding crashes(String node, List<Incident> crashes) {
        return repeated(
                FindingCode.REPEATED_CRASHES,
                node,
                " crashed or was killed",
                crashes,
                "started",
                "check raftd's log and the kernel log on " + node);
    }

    private static Finding pauses(String node, List<Incident> pauses) {
        return repeated(
                FindingCode.REPEATED_PAUSES,
                node,
                " was paused (for up to " + longest(pauses) + ")",
                pauses,
                "paused",
                "check " + node + " for swapping, CPU limits and a full heap");
    }

    private static Finding lapses(String node, List<Incident> lapses) {
        boolean silent =
                lapses.stream().anyMatch(lapse -> lapse.getKind() == Incident.Kind.SILENCE);
        return repeated(
                FindingCode.UNSTEADY_CONTACT,
                node,
                (silent ? " lost contact with the leader (for up to " : " fell behind (by up to ")
                        + longest(lapses) + ")",
                lapses,
                "quorum_changed,election_timeout,slow_write",
                "check " + node + " for packet loss and high " + (silent ? "CPU" : "disk")
                        + " load");
    }

    private static String longest(List<Incident> incidents) {
        return Phrases.duration(
                incidents.stream().mapToLong(Incident::getDurationMs).max().orElseThrow());
    }

    private static Finding repeated(
            FindingCode code,
            String node,
            String what,
            List<Incident> incidents,
            String eventTypes,
            String remedy) {
        return Finding.of(
                        code,
                        node,
                        node + what + " " + incidents.size() + " times in 10 minutes",
                        Step.run("events", "--since", "10m", "--type", eventTypes))
                .first(Step.of(remedy))
                .groupedBy(what, incidents.size())
                .with("times", incidents.size())
                .with("ageMs", incidents.getLast().getAgeMs());
    }

    private static Finding failovers(List<Report> failovers, List<Report> reports) {
        Map<String, Long> losses = failovers.stream()
                .collect(Collectors.groupingBy(
                        report -> loss(report, reports), TreeMap::new, Collectors.counting()));
        List<String> causes = new ArrayList<>();
        losses.forEach(
                (loss, times) -> causes.add(times == 1 ? loss : loss + " (" + times + " times)"));
        return Finding.of(
                        FindingCode.UNSTABLE_LEADERSHIP,
                        List.of(),
                        failovers.size() + " unplanned leader changes in 10 minutes",
                        Step.run("elections", "history", "--since", "10m"))
                .explained(String.join(", ", causes) + ".")
                .with("changes", failovers.size())
                .with("limit", MAX_FAILOVERS)
                .with("leaders", failovers.stream().map(Report::by).toList());
    }

    /** Says how the leader was lost, by its own measurement or else by that of its successor. */
    private static String loss(Report report, List<Report> reports) {
        Incident failover = report.incident;
        String node = failover.getNode();
        if (coincides(failover, about(node, reports, Incident.Kind.PAUSE))) {
            return node + " was paused";
        }
        if (node.equals(report.by)) {
            return node + " had to be re-elected";
        }
        return node + (failover.getGone() ? " went down" : " fell silent");
    }
}
