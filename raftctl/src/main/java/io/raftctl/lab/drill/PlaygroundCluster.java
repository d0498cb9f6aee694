package io.raftctl.lab.drill;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.lab.playground.FaultInjector;
import io.raftctl.lab.playground.LocalNode;
import io.raftctl.lab.playground.NodeLauncher;
import io.raftctl.lab.playground.PartitionGroups;
import io.raftctl.lab.playground.Playground;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.names.NodeRole;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.Faults;
import io.raftd.protocol.wire.Get;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a failure drill the means to control and observe a playground. A playground is a cluster of
 * real raftd processes on this machine.
 */
final class PlaygroundCluster implements DrillCluster, Closeable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private final Playground playground;
    private final NodeLauncher.Settings settings;
    private final ClusterClient client;
    private final FaultInjector injector;

    PlaygroundCluster(Playground playground, NodeLauncher.Settings settings) {
        this.playground = playground;
        this.settings = settings;
        this.client = newClient(initialVoters(), TIMEOUT);
        this.injector = new FaultInjector(playground, TIMEOUT, null);
    }

    private static ClusterClient newClient(String endpoints, Duration timeout) {
        List<Endpoint> all = Endpoint.parseList(endpoints);
        return new ClusterClient(new ClientOptions(all, timeout, PROBE_TIMEOUT));
    }

    /**
     * Returns the addresses of the initial voters. These addresses are enough for a client, because
     * the client learns from the voters about nodes that are added later.
     */
    private String initialVoters() {
        return playground.nodes().stream()
                .filter(node -> !settings.joiningNodes().contains(node.id()))
                .map(LocalNode::address)
                .collect(Collectors.joining(","));
    }

    @Override
    public List<String> nodes() {
        return playground.nodes().stream().map(LocalNode::id).toList();
    }

    @Override
    public List<NodeReport> probe() {
        checkInterrupt();
        List<NodeReport> reports = new ArrayList<>();
        for (NodeReply reply : client.askAll(QUERY, PROBE_TIMEOUT)) {
            if (reply.outcome().ok()) {
                reports.add(report(reply.outcome().response().getStatus()));
            }
        }
        for (String joining : settings.joiningNodes()) {
            boolean known = reports.stream().anyMatch(report -> report.id().equals(joining));
            Outcome alone =
                    known || playground.node(joining).pid() == null ? null : askAlone(joining);
            if (alone != null && alone.ok()) {
                reports.add(report(alone.response().getStatus()));
            }
        }
        reports.sort(Comparator.comparing(NodeReport::id));
        return reports;
    }

    /** Fetches a status with a separate client, because the node may not be a member yet. */
    private Outcome askAlone(String node) {
        LocalNode local = playground.node(node);
        try (ClusterClient alone = newClient(local.address(), PROBE_TIMEOUT)) {
            return alone.ask(local.address(), QUERY);
        }
    }

    private static NodeReport report(Status status) {
        return new NodeReport(
                status.getNode(),
                status.getRole().isEmpty() ? status.getState() : status.getRole(),
                status.getTerm(),
                status.getVotedFor(),
                status.getLeader(),
                status.getLastIndex(),
                status.getCommitIndex(),
                status.getAppliedIndex());
    }

    @Override
    public @Nullable LogLine entry(String node, long index) {
        try {
            LogEntry entry = new RunningLog(client, node).entry(index);
            return new LogLine(entry.index(), entry.term(), entry.summary(), entry.crc());
        } catch (Failure notThere) {
            return null;
        }
    }

    @Override
    public ClientReply put(String key, String value) {
        return reply(client.put(bytes(key), bytes(value)));
    }

    @Override
    public ClientReply get(String key) {
        return reply(client.get(bytes(key), false));
    }

    /**
     * Sends the write through a separate client. The write's outcome may remain unknown, and such a
     * write must not affect the session that the drill's other writes use.
     */
    @Override
    public ClientReply putAt(String node, String key, String value, Duration timeout) {
        Put put = Put.newBuilder().setKey(bytes(key)).build();
        try (ClusterClient alone = newClient(initialVoters(), timeout)) {
            return reply(alone.writeAt(
                    node, Request.newBuilder().setPut(put).build(), bytes(value), timeout));
        }
    }

    @Override
    public ClientReply getAt(String node, String key, Duration timeout) {
        Get get = Get.newBuilder().setKey(bytes(key)).build();
        return reply(client.ask(node, Request.newBuilder().setGet(get).build(), timeout));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static ClientReply reply(Outcome outcome) {
        checkInterrupt();
        return new ClientReply(outcome.code(), outcome.message(), outcome.body().toStringUtf8());
    }

    @Override
    public void transferLeadership(String node) {
        Outcome outcome = client.transfer(node);
        if (outcome.code() == ErrorCode.NOT_FOUND) {
            throw Failure.of(outcome);
        }
    }

    @Override
    public List<String> voters() {
        for (NodeReply reply : client.askAll(QUERY, PROBE_TIMEOUT)) {
            Status status = reply.outcome().response().getStatus();
            if (NodeRole.LEADER.is(status.getRole())) {
                return status.getVotersList().stream()
                        .map(MemberInfo::getNode)
                        .sorted()
                        .toList();
            }
        }
        return List.of();
    }

    @Override
    public ClientReply admit(String node) {
        Outcome asked = askAlone(node);
        if (!asked.ok()) {
            return reply(asked);
        }
        Status status = asked.response().getStatus();
        MemberInfo member = MemberInfo.newBuilder()
                .setNode(status.getNode())
                .setDisk(status.getDisk())
                .setAddress(status.getAddress())
                .build();
        Outcome added = client.changeMembers(ChangeMembers.newBuilder()
                .setAddLearner(ChangeMembers.AddLearner.newBuilder().setMember(member))
                .build());
        if (!added.ok()) {
            return reply(added);
        }
        // Retry, because the leader refuses the promotion until the node has caught up.
        ChangeMembers promote =
                ChangeMembers.newBuilder().setPromote(name(node)).build();
        Outcome[] promoted = {added};
        await(TIMEOUT, () -> {
            promoted[0] = client.changeMembers(promote);
            return promoted[0].code() != ErrorCode.REFUSED;
        });
        return changed(promoted[0]);
    }

    @Override
    public ClientReply remove(String node) {
        return changed(client.changeMembers(
                ChangeMembers.newBuilder().setRemove(name(node)).build()));
    }

    private static ChangeMembers.Name.Builder name(String node) {
        return ChangeMembers.Name.newBuilder().setNode(node);
    }

    /** Builds a reply that describes the quorum after a membership change. */
    private static ClientReply changed(Outcome outcome) {
        MembersChanged.Quorum after = outcome.response().getMembersChanged().getAfter();
        return new ClientReply(
                outcome.code(),
                outcome.message(),
                after.getReachable() + " of " + after.getVoters() + " voters up, "
                        + after.getNeeded() + " needed");
    }

    @Override
    public void partition(List<Set<String>> groups) {
        injector.put(new PartitionGroups(groups)::partition);
    }

    @Override
    public void heal() {
        injector.put((node, now) -> Faults.getDefaultInstance());
    }

    @Override
    public void kill(String node) {
        playground.kill(playground.node(node));
    }

    @Override
    public void stop(String node) {
        playground.down(List.of(playground.node(node)));
    }

    @Override
    public void start(String node) {
        playground.start(playground.node(node), settings);
    }

    @Override
    public boolean await(Duration bound, BooleanSupplier condition) {
        try {
            return Deadline.after(bound).await(condition);
        } finally {
            checkInterrupt();
        }
    }

    /**
     * Aborts the drill if the thread has been interrupted. Otherwise the drill would report an
     * interrupted request as a failure of the cluster.
     */
    private static void checkInterrupt() {
        if (Thread.interrupted()) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    @Override
    public void close() {
        injector.close();
        client.close();
    }
}
