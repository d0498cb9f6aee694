package io.raftd.node;

import io.raftd.names.AutopilotAction;
import io.raftd.names.MemberState;
import io.raftd.node.autopilot.Discovery;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.Ports;
import io.raftd.node.port.RecoveredState;
import io.raftd.node.port.RecoveredState.Damage;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node that does not run Raft yet, because it has no data or its log is damaged. It waits for its
 * way into the cluster, and prepares its data directory for that.
 */
final class JoiningState {
    private static final long IDLE_TURN_INTERVAL = 1_000_000_000;

    private final ReplicaId self;
    private final @Nullable Damage damage;
    private final long term;
    private final Bootstrap bootstrap;
    private final @Nullable Discovery discovery;
    private final Ports ports;
    private final DiskQueue disk;
    private final BiFunction<UUID, StoredState, Raft> enter;
    private boolean entering;

    /**
     * Creates it for the state with which the node has started.
     *
     * @param discovery null without the autopilot
     * @param enter starts Raft in a cluster
     */
    JoiningState(
            RecoveredState recovered,
            Bootstrap bootstrap,
            @Nullable Discovery discovery,
            Ports ports,
            DiskQueue disk,
            BiFunction<UUID, StoredState, Raft> enter) {
        this.self = recovered.self();
        this.damage = recovered.damage();
        this.term = recovered.hardState().term();
        this.bootstrap = bootstrap;
        this.discovery = discovery;
        this.ports = ports;
        this.disk = disk;
        this.enter = enter;
    }

    /** Returns the cluster to which this node's damaged data belongs, or null if it has none. */
    @Nullable
    UUID cluster() {
        return damage == null ? null : damage.cluster();
    }

    /**
     * Returns the stored term. It places the events of a damaged node among those of the others.
     */
    long term() {
        return term;
    }

    /**
     * Returns whether the message is a call that this node has not asked for. Any cluster that once
     * had a member at this address makes such calls, so an empty node heeds only the answers to its
     * own. A lone founder has nobody to ask, and may be that member after the loss of its disk.
     */
    boolean ignores(BootstrapMessage message) {
        return message instanceof BootstrapMessage.Application
                && damage == null
                && !bootstrap.foundsAlone();
    }

    /** Even an ignored call can keep this node from founding a cluster. */
    void overhear(BootstrapMessage.Application call) {
        bootstrap.called(call);
    }

    void receive(BootstrapMessage message) {
        // Without space for a log, the node could not join. The leader repeats its admission.
        boolean waits = message instanceof BootstrapMessage.Admitted && isDiskFull();
        if (damage == null && !waits) {
            bootstrap.receive(message);
        }
    }

    void turn(long now, long wallMillis) {
        if (discovery != null && discovery.tick(now)) {
            discovery.sendApplications(
                    cluster(), damage == null ? Condition.EMPTY : Condition.DAMAGED, List.of());
        }
        if (entering) {
            return;
        }
        if (damage == null) {
            Bootstrap.Target target = bootstrap.turn(now, wallMillis, ports.ids());
            if (target != null) {
                form(target);
            }
        } else if (discovery != null && discovery.mayRebuild()) {
            rebuild(damage);
        }
        if (!entering) {
            disk.probeWithoutLog();
        }
    }

    long nextTurn(long now) {
        return entering || damage != null ? now + IDLE_TURN_INTERVAL : bootstrap.nextTurn();
    }

    private void form(Bootstrap.Target target) {
        entering = true;
        Entry genesis = target.genesis();
        disk.runUntilItFits(() -> {
            ports.storage().form(target.cluster(), genesis);
            return () -> {
                LogSummary log = genesis == null
                        ? LogSummary.empty(Entry.chainSeed(target.cluster()))
                        : LogSummary.of(genesis);
                Raft raft =
                        enter.apply(target.cluster(), new StoredState(HardState.NONE, null, log));
                if (genesis != null) {
                    raft.bootstrapped(bootstrap.isFirst());
                    if (bootstrap.isFirst()) {
                        bootstrap.announce(target.cluster(), genesis);
                    }
                    ports.events()
                            .accept(new Event.ConfigurationChanged(
                                    0, genesis.index(), raft.configuration()));
                }
            };
        });
    }

    private void rebuild(Damage found) {
        entering = true;
        disk.runUntilItFits(() -> {
            RecoveredState empty = ports.repair().rebuild();
            return () -> {
                Raft raft = enter.apply(found.cluster(), empty.stored());
                ports.events()
                        .accept(new Event.AutopilotActed(
                                raft.term(),
                                self.node(),
                                AutopilotAction.SET_ASIDE.word(),
                                found.defect()));
            };
        });
    }

    /** Returns whether the disk has no space for a log. */
    boolean isDiskFull() {
        return disk.waitsForSpace() || ports.space().isFull();
    }

    /** Returns the first defect of this node's files, or "". */
    String defect() {
        return damage == null ? "" : damage.defect();
    }

    /** See {@link Node#isFoundingAlone}. */
    boolean isFoundingAlone() {
        return bootstrap.foundsAlone() && state() == MemberState.FORMING;
    }

    MemberState state() {
        return damage == null ? bootstrap.state() : MemberState.DAMAGED;
    }

    /** Returns a message for the operator that says what the node is waiting for. */
    Advice hint() {
        if (disk.waitsForSpace()) {
            return Advice.of("waiting for disk space to write the log", "free some disk space");
        }
        Advice status = discovery == null ? null : discovery.status();
        if (damage == null) {
            return status == null ? bootstrap.hint() : status;
        }
        Advice next = status == null
                ? Advice.of("the autopilot is waiting for a leader to answer", Step.run("doctor"))
                : status;
        return next.about(damage.defect() + "; " + next.problem());
    }
}
