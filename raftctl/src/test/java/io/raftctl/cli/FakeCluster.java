package io.raftctl.cli;

import com.google.protobuf.ByteString;

import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.FakeNode.Behaviour;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.OldestRelease;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Welcome;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cluster of three {@link FakeNode}s for testing raftctl commands. By default the cluster is
 * healthy, and its leader, n1, accepts membership changes. Tests can start more nodes, and can
 * override the response to any request type.
 */
public final class FakeCluster implements Closeable {
    private static final long LAST = 120;

    private final List<FakeNode> nodes = new CopyOnWriteArrayList<>();
    private final FakeMembers members;
    private final List<ChangeMembers> changes = new CopyOnWriteArrayList<>();
    private final Map<ByteString, Long> lags = new ConcurrentHashMap<>();
    private final Map<Request.OpCase, Behaviour> behaviours = new ConcurrentHashMap<>();
    private volatile ByteString clusterId = ByteString.copyFromUtf8("the cluster's id");
    private volatile String leader = "n1";
    private volatile String seceded = "";
    private String timeout = "20s";

    public FakeCluster() {
        this(List.of("n1", "n2", "n3"));
    }

    /** Starts voters with these ids, among which is the leader n1. */
    public FakeCluster(List<String> ids) {
        ids.forEach(id -> start(id, 1, 0));
        members = new FakeMembers(nodes.stream().map(FakeNode::info).toList(), this::lag);
        on(
                Request.OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder().setStatus(node.status())));
        on(Request.OpCase.CHANGE_MEMBERS, this::change);
        on(Request.OpCase.BARRIER, (node, request, body) -> Answer.of(Response.newBuilder()));
    }

    /** Starts a node that is not yet a member. */
    public FakeNode start(String id) {
        return start(id, 1, 0);
    }

    private FakeNode start(String id, int generation, int port) {
        try {
            FakeNode node = new FakeNode(id, FakeMembers.disk(id, generation), port, this);
            nodes.add(node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restarts a node at the same address with an empty disk, and returns the new node. */
    public FakeNode wipe(FakeNode node) {
        node.discard();
        nodes.remove(node);
        return start(node.id(), 2, node.port());
    }

    /** Starts a second process with the node's id and disk, at another address. */
    public FakeNode copy(FakeNode node) {
        return start(node.id(), 1, 0);
    }

    /** Sets the number of entries by which the node lags the leader. */
    public FakeCluster lag(FakeNode node, long entries) {
        lags.put(node.disk(), entries);
        return this;
    }

    private long lag(ByteString disk) {
        return lags.getOrDefault(disk, 0L);
    }

    /** Returns the membership changes that the leader received, except dry runs. */
    public List<ChangeMembers> changes() {
        return changes.stream().filter(change -> !change.getDryRun()).toList();
    }

    /** Returns the ids of the current voters, or of the learners if {@code voters} is false. */
    public List<String> members(boolean voters) {
        return members.all().stream()
                .filter(m -> members.isVoter(m) == voters)
                .map(MemberInfo::getNode)
                .toList();
    }

    /** Applies a membership change if {@code node} is the leader, and rejects it otherwise. */
    public Answer change(FakeNode node, Request request, byte[] body) {
        if (!node.id().equals(leader)) {
            return Answer.failed(ErrorCode.NOT_LEADER, leader + " leads");
        }
        changes.add(request.getChangeMembers());
        return members.change(node.info(), request.getChangeMembers());
    }

    public FakeNode node(int number) {
        return nodes.get(number - 1);
    }

    /** Returns a command runner that uses the endpoints of this cluster. */
    public Cli cli() {
        return new Cli().with("RAFTCTL_ENDPOINTS", endpoints()).with("RAFTCTL_TIMEOUT", timeout);
    }

    /** Shortens the timeout of {@link #cli}, for a test in which it runs out. */
    public void expectTimeouts() {
        timeout = "2s";
    }

    public String endpoints() {
        return String.join(",", nodes.stream().map(FakeNode::address).toList());
    }

    public FakeCluster on(Request.OpCase op, Behaviour behaviour) {
        behaviours.put(op, behaviour);
        return this;
    }

    /** Changes the cluster's id. */
    public void named(UUID cluster) {
        clusterId = Uuids.bytes(cluster);
    }

    /** Lets a node greet clients as the only member of another cluster. */
    public void secede(FakeNode node) {
        seceded = node.id();
    }

    public FakeCluster leader(String id) {
        leader = id;
        return this;
    }

    /** Lets the nodes report no leader in their next few answers. */
    public void holdElection() {
        AtomicInteger left = new AtomicInteger(3 * nodes.size());
        on(Request.OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            return Answer.of(Response.newBuilder()
                    .setStatus(left.getAndDecrement() > 0 ? status.clearLeader() : status));
        });
    }

    Status.Builder status(FakeNode node) {
        if (!members.has(node.info())) {
            return Status.newBuilder()
                    .setNode(node.id())
                    .setDisk(node.disk())
                    .setAddress(node.address())
                    .setState("waiting")
                    .setHint("waits to be admitted");
        }
        boolean leads = node.id().equals(leader);
        Status.Builder status = Status.newBuilder()
                .setNode(node.id())
                .setDisk(node.disk())
                .setAddress(node.address())
                .setCluster(clusterId)
                .setState("member")
                .setRole(leads ? "leader" : members.isVoter(node.info()) ? "follower" : "learner")
                .setTerm(7)
                .setVotedFor(leader)
                .setLeader(leader)
                .setCommitIndex(120)
                .setAppliedIndex(120)
                .setDurableIndex(LAST)
                .setLeaderPriority(50)
                .setFirstIndex(1)
                .setLastIndex(LAST)
                .setLastTerm(7)
                .setLogBytes(4096)
                .setDiskFreeBytes(1L << 30)
                .setSnapshotWrittenBytes(0)
                .setForceP99Us(1500)
                .setOpsPerSecond(12.34)
                .setStateDigest(0xfeedL)
                .setDigestIndex(100)
                .setWallTimeMs(System.currentTimeMillis())
                .setUptimeMs(90_000)
                .setVersion(OldestRelease.VERSION);
        members.describe(status);
        for (MemberInfo peer : members.all()) {
            if (nodes.stream()
                    .noneMatch(other -> other.disk().equals(peer.getDisk()) && !other.isClosed())) {
                status.addProblems(peer.getNode() + ": Connection refused");
            }
        }
        if (leads) {
            long last =
                    LAST + lags.values().stream().mapToLong(each -> each).max().orElse(0);
            status.setLastIndex(last);
            members.all().stream()
                    .filter(other -> !other.getDisk().equals(node.disk()))
                    .forEach(other -> status.addPeers(PeerStatus.newBuilder()
                            .setNode(other.getNode())
                            .setDisk(other.getDisk())
                            .setMatchIndex(last - lag(other.getDisk()))
                            .setPace(pace(lag(other.getDisk())))
                            .setLastContactMs(20)
                            .setRecentlyActive(true)));
        }
        return status;
    }

    /** A follower that is far behind has not been timed yet. */
    private static PeerStatus.Pace.Builder pace(long lag) {
        PeerStatus.Pace.Builder pace = PeerStatus.Pace.newBuilder().setLimitMs(1000);
        return lag <= 500 ? pace.setLagMs(0) : pace;
    }

    Welcome welcome(FakeNode node) {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setNode(node.id())
                .setDisk(node.disk())
                .setAddress(node.address())
                .setVersion(OldestRelease.VERSION)
                .setMaxRequestBytes(1 << 20);
        if (!members.has(node.info())) {
            return welcome.build();
        }
        if (node.id().equals(seceded)) {
            return welcome.setCluster(Uuids.bytes(new UUID(7, 7)))
                    .addMembers(node.info())
                    .build();
        }
        welcome.setCluster(clusterId);
        for (MemberInfo member : members.all()) {
            welcome.addMembers(member);
            if (member.getNode().equals(leader)) {
                welcome.setLeader(member);
            }
        }
        return welcome.build();
    }

    Answer answer(FakeNode node, Request request, byte[] body) {
        Behaviour behaviour = behaviours.get(request.getOpCase());
        if (behaviour != null) {
            return behaviour.answer(node, request, body);
        }
        return switch (request.getOpCase()) {
            case ARCHIVE_READ -> logAsArchive(node, request.getArchiveRead());
            case AUTH_READ, RESTART_NOTICE -> Answer.of(Response.newBuilder());
            default -> Answer.failed(ErrorCode.INVALID, "unexpected " + request.getOpCase());
        };
    }

    /** Answers as a node that has archived nothing. */
    private Answer logAsArchive(FakeNode node, ArchiveRead read) {
        Request.Builder request = Request.newBuilder();
        if (read.hasLog()) {
            return answer(node, request.setLogRead(read.getLog()).build(), new byte[0]);
        }
        request.getLogStatsBuilder();
        LogStatsResult log =
                answer(node, request.build(), new byte[0]).response().getLogStats();
        Response.Builder response = Response.newBuilder();
        response.getArchiveBuilder()
                .setFirstIndex(log.getFirstIndex())
                .setLastIndex(log.getCommitIndex());
        return Answer.of(response);
    }

    @Override
    public void close() {
        nodes.forEach(FakeNode::discard);
    }
}
