package io.raftd.sim;

import io.raftd.node.NodeOptions;
import io.raftd.node.NodeStatus;
import io.raftd.node.StateBudget;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StorageFailure;
import io.raftd.raft.Priorities;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.server.MemoryJournal;
import io.raftd.sim.files.Crash;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles.NoSpaceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine with a data directory and a clock. It starts, pauses, kills and restarts the
 * process of one node.
 */
public final class SimNode {
    /** The mean duration of a job on a healthy disk, in nanoseconds. */
    public static final long DISK_LATENCY = 300_000;

    private static final long RESTART = 300 * SimPlan.MILLISECOND;

    private final Simulator world;
    private final int endpoint;
    private final NodeOptions.Listed listed;
    private final SeededRandom random;
    private final CrashableFiles files;
    private final SimCommandLine commandLine;
    private SimDamage damage;
    private final SimClocks clocks;
    private long diskLatency = DISK_LATENCY;
    private @Nullable Incarnation process;
    private boolean paused;

    private boolean joined;
    private boolean lost;
    /** Whether the data directory records that the replica was removed from the cluster. */
    private boolean retired;

    private Runnable whenLost = () -> {};
    private int starts;
    private long startedAt;
    private int priority = Priorities.DEFAULT;

    /** The installed raftd release, identified by the highest feature level that it supports. */
    private int release = MixedReleases.NEW;

    private String address;

    private @Nullable StateBudget smallHeap;
    private boolean diskHung;

    private MemoryJournal journal = new MemoryJournal();
    private @Nullable NodeStatus lastStatus;
    private Runnable died = () -> {};
    private Runnable waitedFor = () -> {};

    SimNode(Simulator world, int endpoint, NodeOptions.Listed listed) {
        this.world = world;
        this.endpoint = endpoint;
        this.listed = listed;
        this.address = listed.address();
        this.commandLine = new SimCommandLine(world, this);
        this.clocks = new SimClocks(world, this);
        this.random = world.random().fork(listed.node());
        this.files = new CrashableFiles(random.fork("files"), world.crashPoints());
        damage = new SimDamage(world, this, files);
    }

    public String id() {
        return listed.node();
    }

    public String address() {
        return address;
    }

    public SimCommandLine commandLine() {
        return commandLine;
    }

    /** Kills the process, and gives the next one another address. */
    public void move(String next) {
        kill();
        note("moves to " + next);
        address = next;
    }

    /** Sets the limit on the state for later processes. Null stands for the cluster's usual one. */
    public void heap(@Nullable StateBudget small) {
        smallHeap = small;
    }

    public boolean hasSmallHeap() {
        return smallHeap != null;
    }

    public StateBudget budget() {
        return smallHeap == null ? world.state() : smallHeap;
    }

    /** Returns whether a process runs out of memory with a state of this size. */
    public boolean isTooSmallFor(long bytes) {
        return smallHeap != null && bytes > 2 * smallHeap.maxBytes();
    }

    PeerCapabilities capabilities() {
        return new PeerCapabilities(release, world.isOperated() ? budget().maxBytes() : 0);
    }

    MemoryJournal journal() {
        return journal;
    }

    /** Returns the server of the running process, or null if nothing listens. */
    public @Nullable SimServer server() {
        return process == null || !process.isAlive() || process.isStopping()
                ? null
                : process.server();
    }

    void reported(NodeStatus status) {
        lastStatus = status;
    }

    /** Returns the last status of any process on the current disk, or null. */
    public @Nullable NodeStatus lastStatus() {
        return lastStatus;
    }

    /** Hangs or frees the disk, also for later processes. */
    public void hangDisk(boolean hung) {
        diskHung = hung;
        stallDisk(hung ? Long.MAX_VALUE / 2 : 0, () -> {});
    }

    public boolean isDiskHung() {
        return diskHung;
    }

    public SimDamage damage() {
        return damage;
    }

    public SimClocks clocks() {
        return clocks;
    }

    public boolean isPaused() {
        return paused;
    }

    /** Records that an input arrived while the process was paused. */
    void waited() {
        waitedFor.run();
    }

    public long diskLatency() {
        return diskLatency;
    }

    /** Records that the node has received a configuration of its cluster. */
    void joined() {
        joined = true;
    }

    public int endpoint() {
        return endpoint;
    }

    public CrashableFiles files() {
        return files;
    }

    /** Sets the mean disk latency in nanoseconds. Runs {@code onEffect} if the process is up. */
    public void slowDisk(long mean, Runnable onEffect) {
        diskLatency = mean;
        if (process != null) {
            process.latency(mean);
            onEffect.run();
        }
    }

    public void resetDisk() {
        diskLatency = DISK_LATENCY;
        if (process != null) {
            process.latency(DISK_LATENCY);
            process.hurry(DISK_LATENCY);
        }
    }

    /** Stalls the disk, and runs {@code onEffect} if a job is delayed. */
    void stallDisk(long duration, Runnable onEffect) {
        if (process != null) {
            process.stallUntil(world.events().now() + duration, onEffect);
        }
    }

    @Nullable
    Incarnation process() {
        return process;
    }

    /** Returns the members that the process tries in vain to reach, and where it tries. */
    public Set<Member> unreached() {
        return process == null ? Set.of() : process.sockets().links().problems().keySet();
    }

    public boolean isUp() {
        return process != null;
    }

    /**
     * Returns the node's status, or null if the process is down or its event loop has not run yet.
     */
    public @Nullable NodeStatus status() {
        return process == null ? null : process.status();
    }

    /**
     * Restarts the node on an empty disk. The node becomes a new replica that the cluster does not
     * know. Cluster-wide checks skip the node until it rejoins.
     */
    public void loseDisk() {
        kill();
        note("loses its disk");
        files.wipe();
        journal = new MemoryJournal();
        lastStatus = null;
        damage = new SimDamage(world, this, files);
        lost = true;
        retired = false;
        whenLost.run();
        start();
    }

    /** Restarts the node on a volume that it had before. */
    public void mount(SortedMap<String, byte[]> volume) {
        kill();
        note("gets another volume");
        files.replace(volume);
        retired = false;
        start();
    }

    void whenLost(Runnable callback) {
        whenLost = callback;
    }

    /** Records that the cluster has accepted the node's current replica. */
    void rejoined() {
        lost = false;
    }

    /** Returns whether the node has ever been a member. */
    public boolean hasJoined() {
        return joined;
    }

    boolean isLost() {
        return lost;
    }

    /** Returns whether the node is outside the cluster, because it was wiped or removed. */
    boolean isOutside() {
        return lost || retired;
    }

    /**
     * Starts the process, which recovers its state from the data directory. The process exits at
     * once if the disk fails or a file is damaged. After finding damage, the process stays down
     * until the files are restored.
     */
    void start() {
        Violation.unless(process == null, "%s is already running", id());
        startedAt = world.events().now();
        paused = false;
        clocks.boot();
        damage.starting();
        files.faults().takeFailed();
        try {
            if (mustBeNew()) {
                note("has a directory that its release refuses, and gets the new one");
                release = MixedReleases.NEW;
            }
            process = new Incarnation(this, world, random.fork("start " + starts++));
        } catch (StorageFailure failure) {
            stopped(failure, failure.getCause() instanceof NoSpaceException);
            return;
        } catch (Crash expected) {
            died();
            return;
        }
        damage.started(process.recovered());
        note("starts: " + process.recovered().hardState() + ", log up to "
                + process.recovered().log().lastIndex());
        process.start();
        if (diskHung) {
            hangDisk(true);
        }
    }

    /** Returns whether the directory's format is too new for the old raftd release. */
    private boolean mustBeNew() {
        Identity identity = Identity.read(files);
        return identity != null && identity.format() > release;
    }

    int priority() {
        return priority;
    }

    /** Sets the leader priority, as a SIGHUP does. It also applies to later starts. */
    void prioritize(int next) {
        note("gets priority " + next);
        priority = next;
        if (process != null) {
            process.prioritize(next);
        }
    }

    int release() {
        return release;
    }

    long uptime() {
        return world.events().now() - startedAt;
    }

    /** Returns the number of process starts so far. */
    public int starts() {
        return starts;
    }

    /**
     * Switches to another raftd release. Returns false if the node was down, if that release was
     * already installed, or if that release cannot read the data directory.
     */
    boolean install(int next) {
        boolean running = isUp();
        if (release == next) {
            return false;
        }
        kill();
        release = next;
        if (running) {
            startIfDown();
        }
        return running && release == next;
    }

    /** Begins a handshake on {@code wire}, in which this node announces its feature level. */
    void greets(SimWire wire, SimNode to) {
        if (process != null && process.wire() == wire && to.process != null) {
            to.process.met(process.recovered().self(), capabilities());
        }
    }

    /** Completes a handshake on {@code wire}, in which the peer announces its feature level. */
    void connected(SimWire wire, SimNode to) {
        if (process != null && process.wire() == wire && to.process != null) {
            process.met(to.process.recovered().self(), to.capabilities());
        }
    }

    /**
     * Starts the process if it is down, unless the node was removed from the cluster or has found
     * damaged files.
     */
    public void startIfDown() {
        if (process == null && !damage.hasRefused() && !retired) {
            start();
        }
    }

    /** Sets the action to run when the process hits an injected crash in a file operation. */
    void whenDead(Runnable callback) {
        died = callback;
    }

    void cancelCrash() {
        files.faults().cancelKill();
    }

    /** Handles a crash in a file operation, and schedules a restart as a supervisor would. */
    void died() {
        cancelCrash();
        kill();
        note("has died at a change of files");
        died.run();
        startLater();
    }

    private void startLater() {
        world.events().after(random.exponential(RESTART), this::startIfDown);
    }

    /** Simulates SIGTERM. {@code ended} runs when the process exits, and a restart follows. */
    void stop(Runnable ended) {
        if (process != null) {
            note("is told to stop");
            process.stop(ended);
        }
    }

    /** Simulates SIGTERM in a run with an operator, in which no restart follows. */
    public void stop() {
        stop(() -> {});
    }

    /** Kills the process if it is shutting down. */
    void killIfStopping() {
        if (process != null && process.isStopping()) {
            kill();
        }
    }

    /**
     * Simulates SIGKILL. Data already written stays in the page cache, and the peers see their
     * connections close.
     */
    public void kill() {
        if (process != null && world.isOperated()) {
            process.sockets().closeAll();
            die();
        } else if (process != null) {
            ReplicaId gone = process.recovered().self();
            die();
            for (SimNode other : world.nodes()) {
                if (other != this) {
                    world.network()
                            .send(endpoint, other.endpoint, () -> other.reconnect(this, gone));
                }
            }
        }
    }

    private void die() {
        if (process != null) {
            note("is killed");
            process.die();
            process = null;
        }
    }

    /**
     * Reconnects to a peer after a connection has closed. If the peer is down, tells this node that
     * the peer is gone.
     */
    private void reconnect(SimNode peer, ReplicaId replica) {
        if (!peer.isUp()) {
            offer(new Input.Gone(replica));
        }
    }

    /** Cuts the power. Data that was not fsynced may be lost, and peers are not notified. */
    public void losePower() {
        die();
        note("loses power");
        files.losePower();
    }

    public void pause() {
        pause(() -> {});
    }

    /**
     * Simulates SIGSTOP. Inputs are queued during the pause, and {@code onEffect} runs for each
     * queued input.
     */
    public void pause(Runnable onEffect) {
        if (process != null) {
            note("is halted");
            paused = true;
            waitedFor = onEffect;
            process.pause();
        }
    }

    /** Suspends the machine, which pauses both the process and the monotonic clock. */
    void suspend(Runnable onEffect) {
        pause(onEffect);
        if (paused) {
            clocks.sleep();
        }
    }

    /** Resumes a paused process or a suspended machine. */
    public void resume() {
        if (paused) {
            note("goes on");
            paused = false;
            clocks.wake();
            if (process != null) {
                process.resume();
            }
        }
    }

    /** Passes an input to the node. Returns false if the process is down. */
    public boolean offer(Input input) {
        if (process == null) {
            return false;
        }
        if (input instanceof Input.Propose write && !MixedReleases.knows(this, write.command())) {
            Refusal unknown = new Refusal(Refusal.Reason.UNSAFE, "this needs a newer release");
            world.events().after(0, () -> write.reply().refused(unknown));
            return true;
        }
        return process.offer(input);
    }

    /** Delivers a message from another node. */
    void receive(Message message) {
        if (process != null) {
            if (message.to().equals(process.recovered().self())) {
                MixedReleases.received(this, message);
            }
            process.wire().met(message.from());
            process.offer(new Input.Received(message));
        }
    }

    /** Returns whether this node's committed configuration lists the replica as removed. */
    boolean hasRemoved(ReplicaId replica) {
        NodeStatus s = status();
        return s != null
                && s.membership().configuration() != null
                && s.membership().index() <= s.log().commitIndex()
                && s.membership().configuration().removed().contains(replica);
    }

    /**
     * Delivers a peer's notice that {@code replica} was removed from the cluster. Drops the notice
     * if this node has since become another replica.
     */
    void notifyRemoved(ReplicaId replica, SimNode by) {
        NodeStatus s = status();
        if (s != null && s.self().equals(replica)) {
            offer(new Input.Removed(by.id()));
        }
    }

    /**
     * Wraps a reply to a client, so that delivery waits until the current turn of the event loop
     * ends.
     */
    <T> Reply<T> atEndOfTurn(Reply<T> reply) {
        List<Runnable> answers = process == null ? new ArrayList<>() : process.answers();
        return new Reply<>() {
            @Override
            public void done(T value) {
                answers.add(() -> reply.done(value));
            }

            @Override
            public void refused(Refusal refusal) {
                answers.add(() -> reply.refused(refusal));
            }
        };
    }

    /**
     * Handles an exit caused by a storage failure. After an I/O error, unsynced data may be lost,
     * and the process is restarted. If a file is damaged, the error message must describe the
     * damage, and the process stays down until its files are restored. A full disk is a reason to
     * refuse a start, but never to end a running process.
     */
    private void stopped(StorageFailure failure, boolean noSpaceToStart) {
        note("stops: " + failure.getMessage());
        if (failure.kind() == StorageFailure.Kind.REMOVED) {
            retired = true;
            return;
        }
        if (damage.explains(failure)) {
            return;
        }
        Violation.unless(
                (files.faults().takeFailed() || noSpaceToStart || damage.hasAbandonedLog())
                        && failure.kind() == StorageFailure.Kind.FAILED,
                "%s stops without a disk fault: %s",
                id(),
                failure);
        if (random.withProbability(0.5)) {
            files.losePower();
        }
        startLater();
    }

    /** Handles an exit of the process. {@code failure} is null after a clean shutdown. */
    void ended(@Nullable StorageFailure failure) {
        process = null;
        if (failure == null) {
            note("has stopped");
            if (!world.isOperated()) {
                startLater();
            }
        } else {
            stopped(failure, false);
        }
    }

    /** Handles the exit of a process that has learned of its removal from the cluster. */
    void retired(ReplicaId replica) {
        process = null;
        note("was removed");
        retired = true;
        world.invariants().retired(replica);
    }

    void note(String what) {
        world.timeline().add(id(), what);
    }
}
