package io.raftd.node.autopilot;

import io.raftd.names.AutopilotAction;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.BootstrapMessage.Referral;
import io.raftd.node.port.MembershipOutcome;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.Transport;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Changes the cluster's members without an operator. A node that wants to be admitted, has moved to
 * another address or has damaged files is an <i>applicant</i>: it keeps sending the members a
 * request, called an {@link Application}.
 *
 * <p>Every member runs this class. It answers each application with a {@link Referral}, which lists
 * the addresses of the cluster's nodes. It also connects to the new address of each peer that has
 * moved. On the leader, it asks the {@link Rules} what to do next for each applicant, and submits
 * the resulting membership changes one at a time.
 */
public final class Autopilot {
    private final UUID cluster;
    private final Raft raft;
    private final Member self;
    private final LocalLeader leadership;
    private final Transport transport;
    private final Consumer<Event> events;
    private final Applicants applicants = new Applicants();

    /**
     * The peers that have moved, each with its new address, to which this node has redirected its
     * connection. The Raft configuration may still have their old addresses. The set keeps one move
     * from being recorded as an event twice.
     */
    private final Set<Member> followed = new LinkedHashSet<>();

    /**
     * The members with damaged files that this leader has permitted to rebuild, that is, to set
     * those files aside and fetch the data again. Before it gives the permission, the leader
     * commits a configuration entry that counts the repair. The damaged member cannot take part in
     * that commit, so the commit proves that the cluster works without it.
     */
    private final Set<ReplicaId> mayRebuild = new HashSet<>();

    private final boolean on;
    private List<Task> tasks = List.of();
    private boolean submitting;

    /**
     * Creates the autopilot of the local member.
     *
     * @param on whether the autopilot is enabled. If it is not, the member still answers
     *     applications, so that applicants can find the leader, but does nothing else for them.
     */
    public Autopilot(
            boolean on,
            UUID cluster,
            Raft raft,
            String address,
            LocalLeader leadership,
            Transport transport,
            Consumer<Event> events) {
        this.on = on;
        this.cluster = cluster;
        this.raft = raft;
        this.self = new Member(raft.self(), address);
        this.leadership = leadership;
        this.transport = transport;
        this.events = events;
    }

    public void receive(Application application) {
        if (application.cluster() != null && !application.cluster().equals(cluster)) {
            return;
        }
        if (on) {
            applicants.add(application);
        }
        Member applicant = new Member(application.from(), application.address());
        transport.send(
                application.address(),
                new Referral(
                        self.replica(),
                        self.address(),
                        cluster,
                        application.from(),
                        leads(),
                        addresses(),
                        status(applicant),
                        leads() && mayRebuild.contains(application.from())));
    }

    public void reported(ReplicaId peer, List<Member> connections) {
        applicants.reported(peer, connections);
    }

    /**
     * Returns what this leader is doing or waiting to do for each applicant, as last decided in
     * {@link #tick}. Returns an empty list if this node is not the leader.
     */
    public List<Task> tasks() {
        return leads() ? tasks : List.of();
    }

    private boolean leads() {
        return self.replica().equals(raft.leader());
    }

    private List<String> addresses() {
        List<Member> known = new ArrayList<>(transport.connections());
        applicants.all().stream()
                .filter(a -> a.application().cluster() != null)
                .forEach(a -> known.add(a.node()));
        known.add(self);
        known.sort((a, b) -> Boolean.compare(
                b.replica().equals(raft.leader()), a.replica().equals(raft.leader())));
        return known.stream()
                .map(Member::address)
                .distinct()
                .limit(Referral.MAX_ADDRESSES)
                .toList();
    }

    private Advice status(Member applicant) {
        Step askDoctor = Step.run("doctor");
        if (!leads()) {
            return raft.leader() == null
                    ? Advice.of(
                            "the autopilot is waiting for the cluster to have a leader", askDoctor)
                    : Advice.NONE;
        }
        if (!on) {
            return Advice.of(
                    self.replica().node() + " is the leader, but is running without --autopilot",
                    askDoctor);
        }
        return tasks.stream()
                .filter(task -> task.node().equals(applicant))
                .map(task -> new Advice(
                        "the autopilot "
                                + task.state()
                                        .describe(
                                                task.action(),
                                                applicant.replica().node(),
                                                task.reason()),
                        task.state().isUnderWay() ? List.of() : List.of(askDoctor)))
                .findFirst()
                .orElse(Advice.NONE);
    }

    /**
     * Does the periodic work. It sends this node's own application if necessary, updates what is
     * known about the applicants, and connects to peers that have moved. On the leader, it also
     * starts the next membership change. It is called twice a second, and only if the autopilot is
     * enabled.
     */
    public void tick(Discovery discovery) {
        List<Member> connected = new ArrayList<>(transport.connections());
        connected.add(self);
        sendApplicationsIfNeeded(discovery, connected);
        applicants.tick(
                connected, raft.configuration(), replica -> leads() && leadership.isFit(replica));
        follow();
        // Withdraw a member's permission to rebuild its damaged files when this node stops leading,
        // when the member has connected again with its new log, or when the member has stopped
        // sending applications.
        mayRebuild.removeIf(replica -> !leads()
                || connected.stream().anyMatch(m -> m.replica().equals(replica))
                || applicants.all().stream().noneMatch(a -> a.node().replica().equals(replica)));
        if (!leads()) {
            tasks = List.of();
        } else if (!submitting
                && leadership.isEstablished()
                && !raft.configuration().isJoint()
                && raft.configurationIndex() <= raft.commit()) {
            lead(connected);
        }
    }

    private void sendApplicationsIfNeeded(Discovery discovery, List<Member> connected) {
        Configuration c = raft.configuration();
        Application own = discovery.application(
                cluster, raft.leader() == null ? Condition.LEADERLESS : Condition.LED);
        boolean isStored = self.equals(c.member(self.replica()));
        if (!isStored) {
            applicants.add(own);
        }
        if (leads()) {
            // The leader sends an application to the members that are not connected, merely to tell
            // them its address. A node with damaged files, or a founding member whose disk was
            // wiped, may know no address of the cluster at which to apply.
            discovery.send(
                    own,
                    c.members().stream()
                            .filter(m -> connected.stream()
                                    .noneMatch(other -> other.replica().equals(m.replica())))
                            .map(Member::address)
                            .toList());
        } else if (raft.leader() == null
                || !isStored
                || c.current().staging().contains(self.replica())) {
            discovery.sendApplications(
                    cluster,
                    own.condition(),
                    Stream.concat(connected.stream(), c.members().stream())
                            .map(Member::address)
                            .toList());
        }
    }

    /**
     * Redirects this node's connections to members that have moved. A member has moved if its
     * application gives a different address from the one in the Raft configuration. The connection
     * is redirected once the member has confirmed that this node's messages reach it, and no other
     * process with its node id has been seen for {@link Rules#SILENCE_MS}.
     *
     * <p>Every member does this without waiting for a leader. So a cluster whose nodes have all
     * moved can still elect a leader, which then stores the new addresses in the configuration.
     */
    private void follow() {
        Set<Member> moved = new LinkedHashSet<>();
        for (Applicant applicant : applicants.all()) {
            Member stored = raft.configuration().member(applicant.node().replica());
            Condition condition = applicant.application().condition();
            if (stored != null
                    && !stored.equals(applicant.node())
                    && !applicant.node().equals(self)
                    && (condition == Condition.LEADERLESS || condition == Condition.LED)
                    && applicant.application().heard().contains(self.replica())
                    && applicant.aloneMs() >= Rules.SILENCE_MS) {
                moved.add(applicant.node());
            }
        }
        followed.removeIf(peer -> {
            Member stored = raft.configuration().member(peer.replica());
            return stored == null
                    || !moved.contains(peer)
                            && transport.moved(peer.replica(), stored.address()) == null;
        });
        for (Member peer : moved) {
            if (transport.moved(peer.replica(), peer.address()) == null
                    && followed.add(peer)
                    && raft.leader() == null) {
                record(
                        peer,
                        AutopilotAction.FOLLOW,
                        "it is at " + peer.address()
                                + " now, but there is no leader to record the new address");
            }
        }
    }

    private void lead(List<Member> connected) {
        Rules rules = new Rules(
                self.replica(),
                raft.configuration(),
                raft.clusterTimeMs(),
                leadership.capacity(),
                connected,
                transport.isClaimed());
        List<Task> next = new ArrayList<>();
        applicants.all().stream()
                .filter(applicant -> !mayRebuild.contains(applicant.node().replica()))
                .flatMap(applicant -> Stream.ofNullable(rules.next(applicant)))
                .forEach(next::add);
        tasks = next.stream().map(this::checked).toList();
        for (Task task : tasks) {
            if (task.change() != null && !submitting) {
                submitting = true;
                leadership.submit(task.change(), new Outcome(task));
            }
        }
    }

    private Task checked(Task task) {
        LocalLeader.Objection objection =
                task.change() == null ? null : leadership.check(task.change());
        if (objection == null) {
            return task;
        }
        return objection.passing()
                ? task.waiting(objection.problem(), 0)
                : task.blocked(objection.problem());
    }

    private void record(Member node, AutopilotAction action, String reason) {
        events.accept(new Event.AutopilotActed(
                raft.term(), node.replica().node(), action.word(), reason));
    }

    /**
     * Receives the result of a submitted membership change, and records an event if the change was
     * made or may have been. A refused change is not retried here, because the next tick decides
     * again what to do.
     */
    private final class Outcome implements Reply<MembershipOutcome> {
        private final Task task;

        Outcome(Task task) {
            this.task = task;
        }

        @Override
        public String caller() {
            return "autopilot";
        }

        @Override
        public void done(MembershipOutcome outcome) {
            submitting = false;
            if (task.action() == AutopilotAction.REBUILD) {
                mayRebuild.add(task.node().replica());
            }
            if (!outcome.unchanged()) {
                record(task.node(), task.action(), task.reason());
            }
        }

        @Override
        public void refused(Refusal refusal) {
            submitting = false;
            if (refusal.reason() == Refusal.Reason.UNKNOWN) {
                record(
                        task.node(),
                        task.action(),
                        task.reason() + "; leadership was lost before the change was committed");
            }
        }
    }
}
