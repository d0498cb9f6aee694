package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.netty.util.concurrent.Ticker;
import io.raftd.budget.ClientMeter;
import io.raftd.budget.ClientTable;
import io.raftd.budget.Pool;
import io.raftd.budget.Pools;
import io.raftd.memory.MemoryPlan;
import io.raftd.metrics.RequestType;
import io.raftd.names.EventType;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Welcome;
import io.raftd.raft.model.Event;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.LoginQueue;
import io.raftd.security.Passwords;
import io.raftd.server.RequestDispatcher;
import io.raftd.server.RequestLimits;
import io.raftd.server.admin.ArchiveRequests;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.call.ClientOutput;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.call.RequestOrigin;
import io.raftd.server.events.ClockRecorder;
import io.raftd.server.events.DiskWarnings;
import io.raftd.server.events.EventJournal;
import io.raftd.server.events.QuorumRecorder;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.transport.HandshakeInfo;
import io.raftd.work.MemoryPool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers raftctl for one simulated process, with the daemon's own dispatcher, status and journal.
 */
public final class SimServer {
    private static final String VERSION = "simulated";
    private static final int MAX_REQUEST = 1 << 20;

    private final Simulator world;
    private final SimNode machine;
    private final Incarnation process;
    private final Pools pools = Pools.of(() -> new MemoryPlan(1 << 30), 1000);
    private final EventJournal journal;
    private final DiskWarnings diskWarnings;
    private final HandshakeInfo handshake;
    private final RequestDispatcher requests;
    private final Node node;

    SimServer(Incarnation process, Node node, SimGauges gauges, Executor journalThread) {
        this.process = process;
        this.node = node;
        world = gauges.world();
        machine = gauges.machine();
        journal = new EventJournal(
                process.recovered().self(),
                machine.journal(),
                journalThread,
                Runnable::run,
                machine::wallTimeMs);
        diskWarnings = new DiskWarnings(this::record);
        handshake = new HandshakeInfo(
                node::status, VERSION, MAX_REQUEST, machine.capabilities(), null, () -> 0);
        Housekeeping housekeeping = new Housekeeping(
                new Housekeeping.Options(Path.of("no-data"), Duration.ZERO, null),
                List.of(),
                journalThread,
                journalThread,
                Runnable::run);
        StatusReport report = new StatusReport(
                node::status,
                gauges,
                housekeeping,
                null,
                VERSION,
                process.services()::status,
                pools,
                List.of());
        requests = new RequestDispatcher(
                process::offer,
                report,
                node::featureLevels,
                process.services(),
                null,
                journal,
                new ArchiveRequests(gauges.storage().archive(), journalThread, Runnable::run),
                gauges.links()::moved,
                new Passwords(new LoginQueue(Runnable::run, (action, ms) -> action.run())),
                new RequestLimits(MAX_REQUEST),
                () -> {});
        journal.started(node.status(), VERSION, List.of());
        check(
                new ClockRecorder(this::record),
                new QuorumRecorder(
                        this::record, world.settings().electionTimeout() / SimPlan.MILLISECOND));
    }

    /** Runs twice a second, as in the daemon. */
    private void check(ClockRecorder clock, QuorumRecorder quorum) {
        world.events()
                .after(
                        SimPlan.SECOND / 2,
                        () -> whenAwake(() -> {
                            long now = machine.clock().at(world.events().now());
                            clock.observe(now, machine.wallTimeMs());
                            quorum.observe(node, now);
                            check(clock, quorum);
                        }));
    }

    void record(Event event) {
        journal.accept(event);
    }

    void record(EventType type, Map<String, @Nullable Object> values) {
        journal.record(type, node.term(), values);
    }

    void turned(NodeStatus status) {
        diskWarnings.observe(status.alarms().full(), node.snapshotProblem());
        diskWarnings.observeStall(status.alarms().diskStalledMs());
    }

    public boolean isClosed() {
        return !process.isAlive();
    }

    public Welcome welcome() {
        return handshake.welcome();
    }

    /** Runs the action once the process runs, unless it ends before. */
    public void whenAwake(Runnable action) {
        if (isClosed()) {
            return;
        }
        if (machine.isPaused()) {
            world.events().after(SimPlan.SECOND / 4, () -> whenAwake(action));
        } else {
            action.run();
        }
    }

    public void execute(long id, Request request, byte[] body, Consumer<ClientResponse> client) {
        long timeout = request.getTimeoutMs() * SimPlan.MILLISECOND;
        requests.execute(
                new ClientRequest.Arrival(
                        new Origin(client, timeout),
                        new ClientRequest.Clearance(
                                Caller.NODE, request, process.services().gate()),
                        id,
                        request.getSerializedSize(),
                        0,
                        timeout,
                        requireNonNull(requests.meters().get(RequestType.of(request))),
                        ClientTable.unlisted().answersTo(request),
                        Ticker.newMockTicker()),
                request,
                body);
    }

    /** The origin of a single request. */
    private final class Origin implements RequestOrigin {
        private final Pool.Account account = pools.requests().account(Credentials.ANYONE);
        private final Consumer<ClientResponse> client;
        private final long timeout;
        private boolean settled;

        Origin(Consumer<ClientResponse> client, long timeout) {
            this.client = client;
            this.timeout = timeout;
        }

        @Override
        public ClientMeter meter() {
            return ClientTable.unlisted();
        }

        @Override
        public Watching watches() {
            throw new UnsupportedOperationException("the operator watches no keys");
        }

        @Override
        public ClientOutput output() {
            return new ClientOutput(
                    process.services().scheduler(), new MemoryPool(pools.answerBytes()));
        }

        @Override
        public Pool.Account account() {
            return account;
        }

        @Override
        public void await(ClientRequest<?> pending) {
            world.events().after(timeout, () -> whenAwake(() -> pending.expire(node.status())));
        }

        @Override
        public void settle(ClientRequest<?> pending, ClientResponse answer) {
            if (!settled) {
                settled = true;
                client.accept(answer);
            }
        }

        @Override
        public void answer(long id, ClientResponse answer) {
            client.accept(answer);
        }
    }
}
