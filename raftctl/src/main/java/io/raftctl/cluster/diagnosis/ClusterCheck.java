package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.Availability;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.client.Contact.Obstacle;
import io.raftd.protocol.status.BackupAge;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Margin;
import io.raftd.text.NameColumn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.text.SystemErrors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what is wrong now with the cluster as a whole: an outage, or a risk to all its data. */
record ClusterCheck(ClusterView view, Audience audience) {
    static final Step WIDE_STATUS = Step.run("status", "-o", "wide");

    /** Returns why the statuses say that requests fail, or null. */
    @Nullable
    Finding outage() {
        return switch (view.availability()) {
            case AVAILABLE -> null;
            case NOT_FORMED -> notFormed();
            case NO_QUORUM -> noQuorum();
            case NO_LEADER -> noLeader();
            case WRITES_REFUSED -> writesRefused();
            case WRITES_STALLED -> writesStalled();
        };
    }

    /** The outage of a view of one node is that node's. */
    private @Nullable String subject() {
        return view.alone() ? view.nodes().getFirst().name() : null;
    }

    private Finding notFormed() {
        String message = view.clusterId() == null
                ? "no reachable node belongs to a cluster yet"
                : "no reachable node has the member list in its log";
        return Finding.advised(
                        FindingCode.NOT_FORMED,
                        subject(),
                        view.alone() ? subject() + " does not belong to a cluster yet" : message,
                        advice().form())
                .suggesting(WIDE_STATUS);
    }

    private Finding noQuorum() {
        Quorum quorum = Objects.requireNonNull(view.quorum());
        Finding finding = Finding.advised(
                FindingCode.NO_QUORUM,
                null,
                "no quorum" + (view.joint() ? " during a membership change" : "") + ": "
                        + quorum.outage(),
                towardsALeader());
        if (!audience.inDetail()) {
            return finding;
        }
        // doctor prints the code just before the message, which need not say "no quorum" again.
        return finding.inFull(quorum.outage())
                .advising(Stream.concat(finding.steps().stream(), notes().stream())
                        .toList())
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("reachable", quorum.reachable())
                .with("missing", MemberLookup.missingVoters(view));
    }

    /** In detail, this also says if too many voters are rebuilding for an election to succeed. */
    private Finding noLeader() {
        int votes = MemberLookup.missingVotes(view);
        Quorum quorum = view.quorum();
        if (quorum == null || !audience.inDetail() || votes == 0) {
            String message = quorum == null
                    ? subject() + " has no leader"
                    : quorum.isThere()
                            ? "enough voters are up, but they have not elected a leader"
                            : "enough voters are up, but those that answer do not know of a leader";
            return Finding.advised(FindingCode.NO_LEADER, subject(), message, towardsALeader());
        }
        List<String> rebuilding = MemberLookup.voters(view, NodeView::isRebuilding);
        String message = "no leader can be elected: " + (quorum.needed() - votes) + " of "
                + quorum.voters() + " voters can vote, " + quorum.needed() + " needed";
        Step last = Step.note(
                "As a last resort, run 'recover survey', 'recover plan' and 'recover apply'.");
        return Finding.of(
                        FindingCode.NO_LEADER,
                        List.of(),
                        message,
                        Step.run("recover", "survey", "--help"))
                .advising(Stream.concat(towardsALeader().stream(), Stream.of(last))
                        .toList())
                .explained(Phrases.and(rebuilding)
                        + " cannot vote until a leader resends the lost log entries.")
                .with("voters", quorum.voters())
                .with("needed", quorum.needed())
                .with("rebuilding", rebuilding)
                .with("missing", MemberLookup.missingVoters(view));
    }

    private List<Step> towardsALeader() {
        return new RescueAdvice(view).before(new MemberAdvice(view).noLeader());
    }

    private Finding writesRefused() {
        List<String> full = view.refusingMembers().stream().map(NodeView::name).toList();
        return Finding.advised(
                        FindingCode.WRITES_REFUSED,
                        null,
                        "writes are refused: full or unusable disk on " + Phrases.and(full),
                        new RescueAdvice(view).before(advice().freeSpace()))
                .suggesting(Step.run("log", "stats"));
    }

    private Finding writesStalled() {
        Margin margin = view.storingVoters().margin();
        String why = margin.working() < margin.needed()
                ? margin.working() + " of " + Phrases.count(margin.voters(), "voter")
                        + " can store entries, " + margin.needed() + " needed"
                : "the working voters cannot elect a leader";
        Step step = audience.inDetail()
                ? Step.note("The other findings explain the causes.")
                : Step.run("doctor");
        return Finding.advised(
                        FindingCode.WRITES_STALLED, null, "writes stall: " + why, List.of(step))
                .suggesting(WIDE_STATUS);
    }

    /** Returns the problems of the data that the members hold, and what the probes have found. */
    List<Finding> ofData(List<Answer> nodes) {
        List<Status> statuses = nodes.stream().map(Answer::status).toList();
        List<Finding> findings =
                new ArrayList<>(new DigestCheck(view).divergence(audience.inDetail()));
        String overdue = BackupAge.warning(statuses);
        if (overdue != null) {
            findings.add(Finding.advised(
                    FindingCode.BACKUP_OVERDUE,
                    null,
                    overdue,
                    List.of(
                            Step.of("find the cause: systemctl status"
                                    + " raftd-backup.timer raftd-backup"),
                            Step.note("to make a backup now:")
                                    .command("snapshot", "save", "backups/"))));
        }
        if (statuses.stream().anyMatch(node -> node.getCoordination().getHistoryShort())) {
            findings.add(Finding.advised(
                            FindingCode.HISTORY_SHORT,
                            null,
                            "the history has space for less than a minute of changes;"
                                    + " watches and paged reads that fall behind will fail",
                            List.of(Step.of("give all nodes more free disk space")))
                    .suggesting(WIDE_STATUS));
        }
        if (view.probes().readError() != null) {
            findings.add(failedRead(view.probes().readError()));
        }
        if (view.probes().conflict() != null) {
            findings.add(diverged(null, view.probes().conflict()));
        }
        return findings;
    }

    private Finding failedRead(String error) {
        String leader = view.leader();
        return view.probes().readBusy()
                ? Finding.advised(
                        FindingCode.BUSY,
                        leader,
                        leader + " is busy: " + error,
                        List.of(Step.run("clients")))
                : Finding.advised(
                                FindingCode.NOT_SERVING,
                                leader,
                                "linearizable reads fail: " + error,
                                List.of(Step.run("elections", "history", "--since", "10m")))
                        .startingWithAWord()
                        .with("leader", String.valueOf(leader));
    }

    static Finding diverged(@Nullable String node, String message) {
        return Finding.advised(
                FindingCode.DIVERGED, node, message, List.of(Step.run("log", "compare")));
    }

    private ProblemAdvice advice() {
        return new ProblemAdvice(view, audience.hasKeys());
    }

    /**
     * Returns a warning if the cluster still works, but has lost so many voters or links that one
     * more failure would stop all writes. Otherwise returns null.
     */
    @Nullable
    Finding noSpare() {
        Quorum quorum = view.quorum();
        int usable = view.usableVoters().size();
        if (quorum == null
                || view.isUnavailable()
                || view.joint()
                || usable == quorum.voters()
                        && (usable < 3 || view.voters().apart().isEmpty())
                || view.canLose() > 0) {
            return null;
        }
        return Finding.of(
                        FindingCode.NO_SPARE,
                        List.of(),
                        "one more failure would stop all writes",
                        Step.run("member", "list"))
                .advising(untilSpare())
                .withQuorum(view);
    }

    /**
     * Returns the advice for a cluster that would not survive another failure: which working voters
     * must not be stopped, and until when.
     */
    private List<Step> untilSpare() {
        List<NodeView> usable = view.usableVoters();
        List<String> failed = MemberLookup.voters(view, node -> !usable.contains(node));
        if (failed.isEmpty()) {
            return List.of(Step.of("do not stop " + view.leader()
                    + " until the other voters can reach each other"));
        }
        String until = Phrases.or(failed) + " is back";
        if (MemberLookup.missingVoters(view).isEmpty()) {
            until = Phrases.or(failed) + " works again";
        } else if (view.members().stream()
                .anyMatch(node -> node.isVoter()
                        && !node.isReachable()
                        && new MemberAdvice(view).spareLearner(node) != null)) {
            until = (usable.size() == 2 ? "a third" : "another") + " voter is up";
        }
        return List.of(Step.of("do not stop "
                + (usable.isEmpty()
                        ? "any node"
                        : Phrases.or(MemberLookup.voters(view, usable::contains)))
                + " until " + until));
    }

    /** Reports that no node answers, with the error of each address. */
    Finding noAnswer() {
        List<Step> steps = new ArrayList<>();
        NameColumn addresses = NameColumn.of(view.nodes().stream().map(NodeView::address));
        for (NodeView node : view.nodes()) {
            steps.add(Step.note(addresses.pad(node.address()) + "  " + node.error()));
        }
        String message =
                "no node answers from here. The cluster may still be serving other clients.";
        if (!view.nodes().isEmpty()
                && view.nodes().stream().allMatch(node -> SystemErrors.isRefused(node.error()))) {
            message = "no node answers. raftd is not running at these addresses.";
            steps.add(Step.of("start the nodes, or check the addresses (raftctl -e)"));
        } else if (view.nodes().stream().anyMatch(NodeView::isBusy)) {
            message = "raftd is running, but too busy to answer. The cluster may still be"
                    + " serving other clients.";
            steps.addAll(new MemberAdvice(view).whenOnlyBusyNodesAnswer());
        } else {
            steps.add(Step.of("check the VPN, the network and the addresses (raftctl -e)"));
            view.nodes().stream()
                    .min(Comparator.comparingLong(node -> Objects.requireNonNullElse(
                            audience.silentMs().apply(node), Long.MAX_VALUE)))
                    .ifPresent(node -> steps.add(Step.of("log in to a node and run:")
                            .command("-e", node.address(), "health", "--local")));
        }
        return Finding.of(FindingCode.NO_ANSWER, List.of(), message, Step.run("status"))
                .advising(steps);
    }

    /**
     * Returns remarks to print below the list of problems. If no node answers and a request has
     * timed out, the remark says what a timeout can mean. If the quorum is lost, it says that stale
     * reads still work. Otherwise there are none.
     */
    List<Step> notes() {
        if (!view.isAnswered()) {
            boolean silent = view.nodes().stream()
                    .anyMatch(node -> node.contact().obstacle() == Obstacle.SILENCE);
            return silent
                    ? List.of(Step.note(
                            "If a node does not answer, its host or the network is down, or a"
                                    + " firewall drops packets."))
                    : List.of();
        }
        return view.availability() == Availability.NO_QUORUM
                ? List.of(
                        Step.note("Stale reads still work:").command("kv", "get", "KEY", "--stale"))
                : List.of();
    }
}
