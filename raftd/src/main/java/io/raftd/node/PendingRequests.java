package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.raft.Raft;
import io.raftd.raft.TransferOutcome;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Ready.ReadGrant;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the client requests that a node has accepted, and answers each exactly once.
 *
 * <p>Requests are batched per turn (one iteration of the event loop). The commands that the
 * {@link WriteQueue} admits in a turn are proposed together. Reads and membership changes first
 * wait for a read index. That is the leader's commit index at a time when the leader has confirmed
 * that it still leads. All reads and membership changes of a turn share one read index.
 */
final class PendingRequests {
    private static final Refusal FREEING_SPACE =
            new Refusal(Reason.BUSY, "the leader is freeing space on its disk");

    private final Raft raft;
    private final Consumer<Event> events;
    private final AppliedState machine;
    private final DiskPressure disk;
    private final StateLimit limit;
    private final WriteQueue queue;
    private final OwnAddress address;
    private final List<Input.Propose> commands = new ArrayList<>();
    private final ProposedCommands proposed;
    private final Map<Long, List<Waiting>> asked = new HashMap<>();
    private final PriorityQueue<Granted> granted =
            new PriorityQueue<>((a, b) -> Long.compare(a.index(), b.index()));
    private final MembershipChanges changes;

    private List<Waiting> reads = new ArrayList<>();
    private @Nullable Transferring transferring;
    private long nextRead = 1;

    /** The size of {@link #commands}, which the log does not know yet. */
    private long collectedBytes;

    private int unanswered;

    /**
     * A request that waits for a read index: either a read or a membership change. {@code serve}
     * runs once the log is applied up to that index. If the Raft core grants no read index,
     * {@code reply} gets a refusal.
     */
    private record Waiting(Runnable serve, Reply<?> reply) {}

    private record Granted(long index, List<Waiting> reads) {}

    /** A leadership transfer that began in {@code term}. A null target means any follower. */
    private record Transferring(long term, @Nullable ReplicaId target, Reply<Long> reply) {}

    PendingRequests(
            Raft raft,
            AppliedState machine,
            DiskPressure disk,
            WriteQueue queue,
            StateLimit limit,
            FeatureGate gate,
            MemberHealth health,
            OwnAddress address,
            Consumer<Event> events) {
        this.events = events;
        this.address = address;
        this.raft = raft;
        this.machine = machine;
        this.disk = disk;
        this.queue = queue;
        this.proposed = new ProposedCommands(queue);
        this.limit = limit;

        this.changes = new MembershipChanges(raft, health, gate::heldBack, this::notLeader, events);
    }

    /** Returns the total size of the accepted but unanswered commands, measured as log entries. */
    long bytes() {
        return queue.bytes();
    }

    /** Returns the number of unanswered reads. */
    int reads() {
        return unanswered;
    }

    void add(Input.Propose request) {
        if (refusal() != null || queue.offer(request)) {
            propose(request);
        }
    }

    /** Takes a command that has had its turn, or needs none. */
    void propose(Input.Propose request) {
        Refusal refusal = refusal();

        if (refusal != null) {
            request.reply().refused(refusal);
        } else {
            accept(request);
        }
    }

    boolean refusesWrites() {
        return refusal() != null;
    }

    /** Returns why this node takes no command now, or null. */
    private @Nullable Refusal refusal() {
        if (!raft.canPropose()) {
            return notLeader();
        }
        if (machine.isLoading()) {
            return new Refusal(Reason.BUSY, "the leader is still loading a snapshot");
        }
        List<ReplicaId> full = raft.diskSpace().blocking();
        if (!full.isEmpty()) {
            return noSpace(full);
        }
        if (queue.isDiskBehind()) {
            return new Refusal(Reason.BUSY, "the leader's disk cannot keep up with the writes");
        }
        return disk.isFreeingSpace() ? FREEING_SPACE : null;
    }

    /**
     * Words the refusal of a write. A node whose repair is stuck reports no space too, and the
     * leader cannot tell that from a full disk, so the text must fit both.
     */
    private Refusal noSpace(List<ReplicaId> full) {
        boolean othersSuffice = full.equals(List.of(raft.self()))
                && raft.configuration().current().voters().size() > 2;
        return othersSuffice
                ? new Refusal(
                        Reason.NO_SPACE,
                        "the leader's disk is full or unusable",
                        Step.run("leader", "transfer"))
                : new Refusal(
                        Reason.NO_SPACE,
                        "full or unusable disk on " + names(full),
                        Step.run("doctor"));
    }

    private void accept(Input.Propose request) {
        if (!disk.reserve(raft.undurableBytes() + collectedBytes, request.bytes())) {
            if (disk.isFull()) {
                request.reply().refused(noSpace(List.of(raft.self())));
            } else {
                request.reply().refused(FREEING_SPACE);
            }
            return;
        }
        Refusal full = limit.refusal(request, queue.bytes(), proposed.size() + commands.size());
        if (full == null) {
            commands.add(request);
            collectedBytes += request.bytes();
            queue.begin(request);
        } else {
            request.reply().refused(full);
        }
    }

    private static String names(List<ReplicaId> replicas) {
        return replicas.stream().map(ReplicaId::node).collect(Collectors.joining(", "));
    }

    Refusal notLeader() {
        ReplicaId leader = raft.leader();
        if (leader == null) {
            return address.noLeader("no leader");
        }
        Member member = raft.configuration().member(leader);
        return raft.roleName() == RoleName.LEADER
                ? new Refusal(Reason.BUSY, "a leadership transfer is in progress", member)
                : new Refusal(Reason.NOT_LEADER, leader.node() + " leads", member);
    }

    void add(Input.Read request) {
        Runnable query = () -> request.reply().done(machine.query(request.query()));
        Waiting read = new Waiting(() -> request.executor().execute(query), request.reply());
        if (!request.stale()) {
            add(read);
        } else if (machine.isLoading()) {
            granted.add(new Granted(0, List.of(read)));
            unanswered++;
        } else {
            read.serve.run();
        }
    }

    private void add(Waiting waiting) {
        reads.add(waiting);
        unanswered++;
    }

    static Refusal noMember(String node) {
        return new Refusal(
                Reason.NOT_FOUND, "no member '" + node + "'", Step.run("member", "list"));
    }

    /**
     * Returns the first member with the given node id and disk id, or null. If {@code disk} is
     * null, only the node id must match.
     */
    static @Nullable ReplicaId member(Raft raft, String node, @Nullable UUID disk) {
        return raft.configuration().members().stream()
                .map(Member::replica)
                .filter(r -> r.node().equals(node) && (disk == null || r.disk().equals(disk)))
                .findFirst()
                .orElse(null);
    }

    void add(Input.ChangeMembers request) {
        if (raft.roleName() == RoleName.LEADER) {
            add(new Waiting(() -> changes.confirmed(request), request.reply()));
        } else {
            request.reply().refused(notLeader());
        }
    }

    /** Returns whether {@link #submit} has work to do right away. */
    boolean hasMoreToSubmit() {
        return changes.hasConfirmed() || queue.next() != null;
    }

    void add(Input.TransferLeadership request) {
        ReplicaId target = null;
        if (request.target() != null) {
            target = member(raft, request.target(), null);
            if (target == null) {
                request.reply().refused(noMember(request.target()));
                return;
            }
        }
        Refusal refusal = refusal(raft.transferLeadership(target), target);
        if (refusal != null) {
            request.reply().refused(refusal);
        } else if (target != null && target.equals(raft.leader())) {
            request.reply().done(raft.term());
        } else {
            transferring = new Transferring(raft.term(), target, request.reply());
            String caller = request.reply().caller();
            if (caller != null) {
                events.accept(new Event.Requested(
                        raft.term(), caller, Event.Requested.Action.TRANSFER, 0, request.target()));
            }
        }
    }

    private @Nullable Refusal refusal(TransferOutcome outcome, @Nullable ReplicaId target) {
        return switch (outcome) {
            case STARTED, ALREADY_LEADER -> null;
            case NOT_LEADER -> notLeader();
            case NOT_A_VOTER -> {
                String node = Objects.requireNonNull(target).node();
                yield new Refusal(
                        Reason.UNSAFE,
                        node + " is not a voter and cannot become the leader",
                        Step.run("member", "promote", node));
            }
            case NO_SUCCESSOR ->
                new Refusal(
                        Reason.UNSAFE,
                        "no other voter is available to take over",
                        Step.run("status"));
            case IN_PROGRESS ->
                new Refusal(Reason.BUSY, "a leadership transfer is already in progress");
        };
    }

    /** Passes the requests collected in this turn to the Raft core. */
    void submit() {
        changes.submit();
        queue.admit(this::propose);
        if (!commands.isEmpty()) {
            if (raft.canPropose()) {
                List<byte[]> encoded = new ArrayList<>(commands.size());
                for (Input.Propose request : commands) {
                    encoded.add(request.command());
                }
                long index = raft.propose(encoded);
                for (Input.Propose request : commands) {
                    proposed.add(index++, raft.term(), raft.clusterTimeMs(), request);
                }
            } else {
                for (Input.Propose request : commands) {
                    queue.end(request);
                    request.reply().refused(notLeader());
                }
            }
            commands.clear();
            collectedBytes = 0;
        }
        if (!reads.isEmpty()) {
            asked.put(nextRead, reads);
            reads = new ArrayList<>();
            raft.readIndex(nextRead++);
        }
    }

    void applied(Entry e, Result result) {
        proposed.applied(e, result);
    }

    void granted(ReadGrant grant) {
        List<Waiting> batch = asked.remove(grant.read());
        if (batch == null) {
            throw new IllegalStateException(
                    "read " + grant.read() + " was granted but never asked for");
        }
        if (grant.index() == null) {
            Refusal refusal = address.noLeader("no quorum to confirm the read");
            batch.forEach(r -> r.reply().refused(refusal));
            unanswered -= batch.size();
        } else {
            granted.add(new Granted(grant.index(), batch));
        }
    }

    /**
     * Finishes a turn. Serves each read once the log is applied up to its read index. If this node
     * has lost leadership, also answers the requests that it was handling as leader.
     */
    void settle() {
        long applied = machine.applied();
        while (!machine.isLoading() && !granted.isEmpty() && granted.element().index <= applied) {
            List<Waiting> batch = granted.remove().reads;
            batch.forEach(r -> r.serve().run());
            unanswered -= batch.size();
        }
        changes.settle();
        boolean leads = raft.self().equals(raft.leader());
        proposed.keepOnly(leads ? raft.term() : 0);
        if (queue.hasUrgent() && !limit.isNewLeader()) {
            proposed.foresee(machine.state(), raft.commit());
        }
        if (transferring != null) {
            settle(transferring, leads);
        }
    }

    private void settle(Transferring t, boolean leads) {
        ReplicaId leader = raft.leader();
        if (leader == null || leads && raft.term() == t.term && !raft.canPropose()) {
            return;
        }
        transferring = null;
        String successor = t.target == null ? "the successor" : t.target.node();
        if (raft.mayYetTransferLeadership()) {
            String late = successor + " has not taken over from " + leader.node()
                    + " in time, but may still do so";
            t.reply.refused(new Refusal(Reason.UNKNOWN, late));
        } else if (leads) {
            t.reply.refused(new Refusal(
                    Reason.UNSAFE,
                    successor + " did not take over; " + leader.node() + " is still the leader"));
        } else if (t.target != null && !leader.equals(t.target)) {
            t.reply.refused(new Refusal(
                    Reason.UNSAFE,
                    leader.node() + " was elected, not " + t.target.node(),
                    raft.configuration().member(leader)));
        } else {
            t.reply.done(raft.term());
        }
    }
}
