package io.raftd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.clients.Pool;
import io.raftd.capacity.clients.Pools;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.QueryResult;
import io.raftd.kv.command.Transaction;
import io.raftd.names.MemberState;
import io.raftd.node.Checkpoint;
import io.raftd.node.LostFiles;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.LogPosition;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.Input;
import io.raftd.node.port.LinkStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.JournalEvent;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Session;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.protocol.wire.Welcome;
import io.raftd.protocol.wire.WriteTrace;
import io.raftd.raft.Pace;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Configuration.Group;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReadLease;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.security.Credentials;
import io.raftd.security.LoginQueue;
import io.raftd.security.Passwords;
import io.raftd.server.admin.ArchiveRequests;
import io.raftd.server.admin.FaultInjection;
import io.raftd.server.admin.Gauges;
import io.raftd.server.admin.SnapshotRequests;
import io.raftd.server.admin.StatusReport;
import io.raftd.server.events.EventJournal;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.server.housekeeping.SelfReport;
import io.raftd.server.store.StoreServices;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.archive.ArchiveDirectory;
import io.raftd.text.Advice;
import io.raftd.text.LinkFailure;
import io.raftd.text.LinkProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture with a real {@link ClientService} in front of a fake node. A test inspects the
 * inputs that reach the node, and answers them on the node's behalf.
 */
final class ServerFixture {
    static final int MAX_REQUEST = 1 << 20;
    static final ReplicaId N1 = new ReplicaId("n1", new UUID(10, 11));
    static final ReplicaId N2 = new ReplicaId("n2", new UUID(20, 21));
    static final Welcome WELCOME = Welcome.newBuilder()
            .setNode("n1")
            .addMembers(MemberInfo.newBuilder().setNode("n2"))
            .build();

    /** The inputs that the node has received but not answered. */
    final ArrayDeque<Input> inputs = new ArrayDeque<>();

    /** The new addresses that clients have reported for n2. */
    final List<String> moves = new ArrayList<>();

    /** The tasks waiting to run on the event journal's thread. */
    final ArrayDeque<Runnable> writes = new ArrayDeque<>();

    final MemoryJournal journal = new MemoryJournal();
    long configurationIndex = 1;
    long slices;
    boolean stopped;
    boolean diskFull;
    boolean diverged;
    long diskStalledMs;
    String snapshotDamage = "";
    LostFiles lostFiles = LostFiles.NONE;
    final TlsStatus.Builder tls =
            TlsStatus.newBuilder().setValidUntilMs(Long.MAX_VALUE).setRenewByMs(Long.MAX_VALUE);

    @Nullable
    ReplicaId leader = N1;

    /** The injected faults, or null if none have been injected. */
    FaultInjection.@Nullable Faults injected;

    private final @Nullable FaultInjection faults;
    int served;

    /** The time that the turns are given, in ns. */
    long now;

    @Nullable
    RuntimeException brokenBy;

    final List<Throwable> failures = new ArrayList<>();
    final ClientService service;
    final StatusReport report;
    private final EmbeddedChannel loop = new EmbeddedChannel();

    /**
     * The store from which watches and status reports get their data. Requests are not applied to
     * this store automatically.
     */
    final KeyValueStore store = new KeyValueStore();

    final StoreServices services = new StoreServices(
            store::query,
            input -> !stopped && inputs.add(input),
            this::status,
            () -> new MemoryPlan(1 << 30),
            () -> {});

    final Pools pools = new Pools(
            Pool.ofCount("connections", 100),
            Pool.ofBytes("requests", () -> 64 << 20),
            Pool.ofBytes("watches", () -> 28 << 20),
            () -> 64 << 20);

    /** If it is set, the log is committed so far, and the configuration has today's level. */
    long commitIndex = -1;

    long appliedIndex = 17;

    /** What the node answers when it is asked for its messages. */
    MessagesPage messages = MessagesPage.getDefaultInstance();

    ServerFixture() {
        this(false);
    }

    ServerFixture(boolean takesFaults) {
        faults = takesFaults ? new RecordedFaults() : null;
        report = new StatusReport(
                this::status,
                new FixedGauges(),
                housekeeping(),
                faults,
                "1.2.3",
                services::status,
                pools,
                List.of(),
                "ext4");
        report.setZone("east");
        RequestDispatcher requests = new RequestDispatcher(
                input -> !stopped && inputs.add(input),
                report,
                services,
                faults,
                new EventJournal(
                        N1, journal, writes::add, Runnable::run, System::currentTimeMillis),
                new ArchiveRequests(
                        new ArchiveDirectory(new CrashableFiles()), Runnable::run, Runnable::run),
                new SnapshotRequests(snapshot -> Path.of("/data", snapshot.index() + ".snap")),
                this::moved,
                new Passwords(new LoginQueue(List.of(Runnable::run), (action, ms) -> action.run())),
                new RequestLimits(MAX_REQUEST, Transaction.MAX_OPERATIONS),
                () -> served++);
        service = new ClientService(
                loop.eventLoop(), this::status, () -> WELCOME, requests, pools, failures::add);
    }

    private final class RecordedFaults implements FaultInjection {
        @Override
        public Faults active() {
            return injected == null ? new Faults(Map.of(), 0) : injected;
        }

        @Override
        public void put(Faults next) {
            injected = next;
        }
    }

    EmbeddedChannel client() {
        return new EmbeddedChannel(service.connection(Credentials.ANYONE));
    }

    /** Reads the event loop's clock. */
    long nanoTime() {
        return loop.eventLoop().ticker().nanoTime();
    }

    /** Advances the event loop's clock and runs the timers that are due. */
    void pass(long ms) {
        loop.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        loop.runScheduledPendingTasks();
    }

    NodeStatus status() {
        if (brokenBy != null) {
            throw brokenBy;
        }
        List<Member> voters =
                List.of(new Member(N1, "127.0.0.1:7001"), new Member(N2, "127.0.0.1:7002"));
        Configuration configuration = new Configuration(
                new Group(voters, List.of()),
                null,
                List.of(new ReplicaId("n9", new UUID(90, 91))),
                new ReadLease(1000, 10_000));
        Snapshot snapshot =
                new Snapshot(new SnapshotPoint(12, 2, 1, 1234, 5678, 1, configuration), 1000, "d");
        return new NodeStatus(
                N1,
                "127.0.0.1:7001",
                MemberState.MEMBER,
                new UUID(1, 2),
                new NodeStatus.Leadership(RoleName.LEADER, 3, N1, leader, 50),
                new LogPosition(1, 20, 3, 19, commitIndex < 0 ? 18 : commitIndex, appliedIndex),
                new NodeStatus.Membership(
                        configurationIndex,
                        commitIndex < 0
                                ? configuration
                                : configuration.atLevel(Configuration.BASE_LEVEL),
                        List.of(new NodeStatus.Peer(
                                N2,
                                15,
                                40L,
                                true,
                                0,
                                new NodeStatus.SnapshotProgress(
                                        snapshot, 300, snapshot.bytes(), null),
                                new Pace(0L, 0, 2_000_000_000L))),
                        Map.of()),
                new NodeStatus.Snapshots(
                        snapshot,
                        new NodeStatus.SnapshotProgress(snapshot, 200, snapshot.bytes(), 50L),
                        null,
                        false,
                        null,
                        snapshotDamage,
                        "cannot receive it"),
                new NodeStatus.MachineStatus(
                        slices,
                        0,
                        0xfeedL,
                        16,
                        0xbeefL,
                        1234,
                        new NodeStatus.StateSize(
                                100 << 20,
                                200 << 20,
                                200 << 20,
                                false,
                                "",
                                DiskCapacity.UNLIMITED,
                                DiskCapacity.UNLIMITED)),
                new NodeStatus.Alarms(
                        diskFull,
                        diverged,
                        diskStalledMs,
                        0,
                        DiskCapacity.UNKNOWN,
                        lostFiles,
                        Advice.of("a hint")),
                NodeStatus.PendingWork.NONE,
                NodeStatus.Lifecycle.MANUAL);
    }

    private @Nullable String moved(ReplicaId replica, String address) {
        if (!replica.equals(N2)) {
            return "no other member";
        }
        moves.add(address);
        return null;
    }

    private final class FixedGauges implements Gauges, LinkStatus {
        @Override
        public LinkStatus links() {
            return this;
        }

        @Override
        public long downMs(ReplicaId peer) {
            return 0;
        }

        @Override
        public void describeDisk(Status.Builder status) {
            status.setLogBytes(4096).setDiskFreeBytes(99).setSnapshotWrittenBytes(0);
        }

        @Override
        public void describeDisk(LogStatsResult.Builder stats) {
            stats.setLogBytes(4096).addSegmentsBuilder().setFile("log/1.log");
        }

        @Override
        public long uptimeMs() {
            return 90_000;
        }

        @Override
        public @Nullable WriteTrace trace(long index) {
            return null;
        }

        @Override
        public TlsStatus tls() {
            return tls.build();
        }

        @Override
        public List<Joiner> joiners() {
            return List.of();
        }

        @Override
        public List<Member> elsewhere() {
            return List.of(new Member(N2, "127.0.0.1:7009"));
        }

        @Override
        public List<String> joinAddresses() {
            return List.of("127.0.0.1:7002");
        }

        @Override
        public List<Member> connections() {
            return elsewhere();
        }

        @Override
        public List<UUID> seedDisks() {
            return List.of();
        }

        @Override
        public long wallTimeMs() {
            return System.currentTimeMillis();
        }

        @Override
        public Long fsyncP99Us() {
            return 250L;
        }

        @Override
        public Long writeP99Us() {
            return 4100L;
        }

        @Override
        public Map<ReplicaId, Long> roundTripsUs() {
            return Map.of(N2, 400L);
        }

        @Override
        public Status.Campaign campaign() {
            return Status.Campaign.newBuilder().setAttempt(4).build();
        }

        @Override
        public List<Checkpoint> checkpoints() {
            return List.of();
        }

        @Override
        public long overdueEntries() {
            return 0;
        }

        @Override
        public double opsPerSecond() {
            return 12.5;
        }

        @Override
        public Map<Member, LinkProblem> problems() {
            return Map.of(
                    new Member(N2, "127.0.0.1:7002"),
                    new LinkProblem("n2", LinkFailure.OTHER, "connection refused"));
        }
    }

    /** Formats a field of an event as {@code name=value}. */
    static String describe(JournalEvent.Field field) {
        Object value = switch (field.getValueCase()) {
            case TEXT -> field.getText();
            case NUMBER -> field.getNumber();
            case FLAG -> field.getFlag();
            case TEXTS -> field.getTexts().getTextList();
            case VALUE_NOT_SET -> "null";
        };
        return field.getName() + "=" + value;
    }

    static Frame frame(long id, Request.Builder request, byte[] body) {
        return Frame.of(FrameKind.REQUEST, id, request.build().toByteArray(), body);
    }

    static Request.Builder put(long sequence, String key) {
        return withSession(sequence).setPut(Put.newBuilder().setKey(bytes(key)));
    }

    static Request.Builder get(String key) {
        return Request.newBuilder().setGet(Get.newBuilder().setKey(bytes(key)));
    }

    static Request.Builder withSession(long sequence) {
        return Request.newBuilder()
                .setSession(Session.newBuilder()
                        .setHigh(5)
                        .setLow(6)
                        .setSequence(sequence)
                        .setFirstIncomplete(1));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Decodes the oldest unanswered command. */
    Proposal proposed() {
        Input.Propose propose = (Input.Propose) Objects.requireNonNull(inputs.peek());
        return CommandCodec.decode(propose.command(), 0, propose.command().length);
    }

    /** Answers the oldest command and flushes the response. */
    void write(CommandResult result) {
        ((Input.Propose) inputs.remove()).reply().done(result);
        service.flush();
    }

    /** Confirms the oldest read, and lets the server answer it from {@link #store}. */
    void read() {
        Input.Read read = (Input.Read) inputs.remove();
        read.executor().execute(() -> read.reply().done(store.query(read.query())));
        work();
    }

    /** Runs turns until the reads and watches have nothing more to do. */
    void work() {
        do {
            services.runTurn(now);
            service.flush();
        } while (services.scheduler().hasWork());
    }

    void read(QueryResult answer) {
        ((Input.Read) inputs.remove()).reply().done(answer);
        service.flush();
    }

    static QueryResult got(byte[] value) {
        return new QueryResult.Got(new Item(new byte[1], value, 2, 3, 4), 9);
    }

    static @Nullable Frame next(EmbeddedChannel client) {
        return client.readOutbound();
    }

    static Response response(Frame frame) {
        assertThat(frame.kind()).isEqualTo(FrameKind.RESPONSE);
        try {
            return Response.parseFrom(frame.header());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the next response, after asserting that it has this id and code. */
    static Response expect(EmbeddedChannel client, long id, ErrorCode code) {
        Frame frame = Objects.requireNonNull(next(client), "no answer");
        Response response = response(frame);
        assertThat(ErrorCode.of(response.getCode())).as(response.getMessage()).isEqualTo(code);
        assertThat(frame.id()).isEqualTo(id);
        return response;
    }

    /** Returns an instance that writes no files, because its background tasks never run. */
    private Housekeeping housekeeping() {
        List<SettingInfo> settings = List.of(
                SettingInfo.newBuilder().setName("data").build(),
                SettingInfo.newBuilder()
                        .setName("heartbeat")
                        .setAgreement(SettingInfo.Agreement.SHOULD)
                        .setPlace("/etc/raftd.toml:1")
                        .build());
        return new Housekeeping(
                new Housekeeping.Options(Path.of("no-data"), Duration.ofDays(1), null),
                new SelfReport(() -> settings, List::of, read -> messages),
                job -> {},
                task -> {},
                Runnable::run);
    }
}
