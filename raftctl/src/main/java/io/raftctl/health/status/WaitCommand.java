package io.raftctl.health.status;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Job;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.CatchUpWatch;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.WaitCondition;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code raftctl wait}: polls the cluster until all given conditions hold or the timeout expires.
 */
public final class WaitCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration MIN_POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration MAX_POLL_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMillis(150);

    private final Value<List<String>> texts =
            syntax.text("COND", "one or more of the conditions above").oneOrMore();
    private final Option<String> node =
            SharedOptions.node(syntax, "check applied=N on this node instead of the leader");
    private final Flag all = syntax.flag("--all", "check applied=N on every member");

    public WaitCommand() {
        super(Effect.READS_CLUSTER, """
                Wait until a condition is true
                With several conditions, waits until all are true at the same time. Keeps trying if
                nodes do not answer. Exits with code 5 when --timeout expires. Without --timeout,
                the command gives up after 60s, but keeps waiting as long as a member is catching
                up.

                Conditions:
                  leader           a leader is up and confirmed by a quorum
                  healthy          raftctl health finds no problem, apart from warnings
                                   about disk space, memory, TLS, timers or backups
                  voter=ID         the node is a voter
                  member-count=N   the cluster has exactly N members, including learners
                  applied=N        the leader has applied index N (see --node and --all)
                  caught-up=ID     the node has applied the log up to a fixed target: the
                                   leader's commit index at the moment when raftctl first
                                   reaches both the leader and the node.
                                   Later writes do not move the target. The node must also
                                   have those entries on disk, and keep up with the leader
                $ raftctl wait leader
                $ raftctl wait healthy member-count=3 --timeout 2m
                $ raftctl wait caught-up=n2
                $ raftctl wait applied=120 --all
                """);
    }

    @Override
    protected void run() {
        if (all.isSet() && node.get() != null) {
            throw Failure.usage("--node cannot be used with --all").withNext("omit one of them");
        }
        List<WaitCondition> conditions = new ArrayList<>();
        for (String text : texts.get()) {
            conditions.add(WaitCondition.parse(text, all.isSet(), node.get()));
        }
        await(conditions, globals().timeout(TIMEOUT));
    }

    private void await(List<WaitCondition> conditions, Duration timeout) {
        Inquiry inquiry = conditions.stream().anyMatch(c -> c.name().equals(WaitCondition.HEALTHY))
                ? Inquiry.HEALTH.evenIfUnanswered()
                : Inquiry.STATUS.quick();
        Job job = Job.awaiting(globals(), timeout);
        CatchUpWatch members = new CatchUpWatch(globals());
        try (ClusterProbe probe = ClusterProbe.following(globals(), timeout)) {
            while (true) {
                Duration pollTimeout = job.left(MIN_POLL_TIMEOUT, MAX_POLL_TIMEOUT);
                ClusterView view = probe.view(inquiry.within(pollTimeout));
                List<WaitCondition> missing = conditions.stream()
                        .filter(condition -> !condition.holds(view))
                        .toList();
                if (missing.isEmpty()) {
                    return;
                }
                if (members.hasAdvanced(view)) {
                    job.advanced();
                }
                if (job.isOver() || job.isStalled()) {
                    throw timedOut(missing, view, timeout);
                }
                globals().pause(INTERVAL);
            }
        }
    }

    private Failure timedOut(List<WaitCondition> missing, ClusterView view, Duration timeout) {
        String after = " after " + Phrases.duration(timeout.toMillis());
        if (!view.isAnswered()) {
            return ClusterProbe.noAnswer(view, ErrorCode.WAIT_TIMED_OUT)
                    .withMessage("no node answers" + after)
                    .withDetails(List.of("a starting node answers only when it has loaded its data;"
                            + " use --timeout to wait longer"));
        }
        String message = Phrases.and(missing.stream().map(WaitCondition::unmet).toList()) + after;
        List<String> details = new ArrayList<>();
        Step next = Step.run("doctor");
        if (view.availability() == Availability.NO_QUORUM) {
            message += ": " + view.quorum();
            Assessment.of(view).causes().forEach(cause -> details.add(cause.brief()));
        } else {
            details.addAll(Assessment.of(view).summary());
        }
        for (WaitCondition condition : missing) {
            if (condition.node() != null && view.member(condition.node()) == null) {
                details.add("no member '" + condition.node() + "'");
                next = Step.run("member", "list");
            }
        }
        return new Failure(ErrorCode.WAIT_TIMED_OUT, message)
                .withDetails(details)
                .withNext(next);
    }
}
