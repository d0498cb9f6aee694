package io.raftctl.health.status;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.StepJson;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.ClusterSummary;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.MaxLagOption;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.PlainPasswords;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.NodeView.Progress;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Steps;

import java.time.Duration;

/**
 * {@code raftctl health}: reports whether the cluster is healthy, degraded or unavailable, both as
 * output and as the exit code. It can also act as a Nagios plugin.
 */
public final class HealthCommand extends Verb {
    private static final int NAGIOS_WARNING = 1;
    private static final int NAGIOS_CRITICAL = 2;
    private static final int NAGIOS_UNKNOWN = 3;

    private final MaxLagOption lagOption = new MaxLagOption(syntax);
    private final Flag local = syntax.flag("--local", "check only the node at the first endpoint");
    private final Flag nagios = syntax.flag("--nagios", """
            act as a Nagios plugin: print one line with performance data, and exit with 0 (OK), 1
            (warning), 2 (critical) or 3 (unknown)
            """);

    public HealthCommand() {
        super(Effect.READS_CLUSTER, """
                Check whether the cluster is healthy
                In a healthy cluster, the leader serves linearizable reads and reaches every
                member. No voter lags, and all nodes agree on the data. Every node has enough disk
                space and memory, and none reports an alarm.

                Exit codes:
                  0  healthy
                  3  no node answers
                  4  unavailable: there is no quorum or no leader, or disks are full
                  5  degraded: the cluster works, but has a problem
                  9  diverged: nodes have conflicting data
                $ raftctl health
                $ raftctl health --max-lag 100 -o json
                $ raftctl health --local -e 127.0.0.1:7001
                $ raftctl health --nagios
                """);
    }

    @Override
    protected void run() {
        long maxLag = lagOption.entries();
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout, maxLag)) {
            ClusterView view = local.isSet()
                    ? ClusterView.ofNode(
                            probe.ask(globals()
                                    .connection()
                                    .endpoints()
                                    .getFirst()
                                    .toString()),
                            maxLag)
                    : probe.view(Inquiry.HEALTH);
            if (nagios.isSet()) {
                print(nagiosLine(view), json -> jsonFields(json, view));
                exitWith(nagiosCode(view));
            } else {
                print(document(view));
                exitWith(code(view).exit());
            }
        } catch (Failure e) {
            if (!nagios.isSet()) {
                throw e;
            }
            printUnknown(e);
            exitWith(NAGIOS_UNKNOWN);
        }
    }

    private static ErrorCode code(ClusterView view) {
        return switch (Assessment.of(view).verdict()) {
            case HEALTHY -> ErrorCode.OK;
            case DEGRADED -> ErrorCode.DEGRADED;
            case UNAVAILABLE -> ErrorCode.NO_QUORUM;
            case DIVERGED -> ErrorCode.DIVERGED;
            case NO_ANSWER -> ErrorCode.UNREACHABLE;
        };
    }

    private static Document document(ClusterView view) {
        return new Document() {
            @Override
            public void text(TextPage page) {
                ClusterSummary summary = ClusterSummary.of(view);
                page.line(summary.tone(), summary.word(), summary.afterWord());
                Assessment.of(view).summary().forEach(page::line);
                PlainPasswords.notes(view).forEach(note -> page.line("note: " + note));
            }

            @Override
            public void json(Json json) {
                jsonFields(json, view);
            }
        };
    }

    private static void jsonFields(Json json, ClusterView view) {
        StatusDocument.health(json, view);
        StatusDocument.quorum(json, view);
        json.strings("notes", PlainPasswords.notes(view));
    }

    /** Prints a failure to standard output, because Nagios does not read standard error. */
    private void printUnknown(Failure failure) {
        String message = String.valueOf(failure.getMessage());
        print(
                "RAFTD UNKNOWN - " + message.replace('|', '/'),
                json -> json.put("error", failure.code().name())
                        .put("message", message)
                        .put(
                                "next",
                                failure.next().isEmpty()
                                        ? null
                                        : String.join("\n", Steps.lines(failure.next())))
                        .array(
                                "steps",
                                SuggestedCommands.of(globals()).address(failure.next()),
                                StepJson::write)
                        .put("exitCode", NAGIOS_UNKNOWN));
    }

    private static String nagiosLine(ClusterView view) {
        String state = switch (nagiosCode(view)) {
            case 0 -> "OK";
            case NAGIOS_WARNING -> "WARNING";
            default -> "CRITICAL";
        };
        Assessment assessment = Assessment.of(view);
        String reasons = String.join("; ", assessment.reasonTexts());
        return "RAFTD " + state + " - " + StatusDocument.name(assessment.health())
                + (reasons.isEmpty() ? "" : ": ") + reasons.replace('|', '/') + " | "
                + performance(view);
    }

    /** Returns the node's lag in entries, or 0 if the lag is unknown. */
    private static long lag(NodeView node) {
        Progress progress = node.progress();
        Long lag = progress == null ? null : progress.lag();
        return lag == null ? 0 : lag;
    }

    private static String performance(ClusterView view) {
        long lag = view.nodes().stream().mapToLong(HealthCommand::lag).max().orElse(0);
        Quorum quorum = view.quorum();
        return (quorum == null
                        ? ""
                        : "voters=" + quorum.voters() + " reachable=" + quorum.reachable()
                                + " needed=" + quorum.needed() + " ")
                + "lag=" + lag;
    }

    private static int nagiosCode(ClusterView view) {
        return switch (code(view)) {
            case OK -> 0;
            case DEGRADED -> NAGIOS_WARNING;
            default -> NAGIOS_CRITICAL;
        };
    }
}
