package io.raftctl.health.doctor;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.Raftctl;
import io.raftctl.cli.CommandSpecs;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.Finding;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.Verdict;
import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.RecordedStatus;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.Poll;
import io.raftd.protocol.OldestRelease;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the input for the checks of {@code raftctl doctor}, and runs those checks for a test.
 *
 * <p>The input includes two polls, taken one second apart. A poll holds the status of every node.
 * Initially both polls show a healthy cluster in which n1 leads term 7. Tests then modify the
 * fixture to introduce problems.
 */
final class FactsFixture {
    static final long NOW_MS = 1_700_000_000_000L;
    static final long LAST = 300;
    private static final ClockOffset EXACT = new ClockOffset(0, 1);
    static final ByteString CLUSTER = Uuids.bytes(new UUID(4, 2));

    private final List<Map<String, ProbeResult>> polls = new ArrayList<>();
    private final Map<String, ClockOffset> clocks = new HashMap<>();
    private final List<NodeEvent> events = new ArrayList<>();
    private final List<CollectedEvents.Unread> unread = new ArrayList<>();
    private final Map<String, List<String>> flaws = new HashMap<>();
    private @Nullable String readError;
    private long maxLag = 10_000;

    FactsFixture(int voters) {
        List<String> ids = new ArrayList<>();
        for (int i = 1; i <= voters; i++) {
            ids.add("n" + i);
        }
        for (int poll = 0; poll < 2; poll++) {
            Map<String, ProbeResult> probeResults = new LinkedHashMap<>();
            for (String id : ids) {
                Status status = status(id, ids);
                probeResults.put(id, ProbeResult.answered(status.getAddress(), status, EXACT));
            }
            polls.add(probeResults);
        }
    }

    FactsFixture() {
        this(3);
    }

    static ByteString disk(String id, int life) {
        return Uuids.bytes(new UUID(life, id.hashCode()));
    }

    static MemberInfo member(String id) {
        return MemberInfo.newBuilder()
                .setNode(id)
                .setDisk(disk(id, 1))
                .setAddress("127.0.0.1:700" + id.substring(1))
                .setVoter(true)
                .build();
    }

    private static Status status(String id, List<String> ids) {
        Status.Builder status = Status.newBuilder()
                .setNode(id)
                .setDisk(disk(id, 1))
                .setAddress(member(id).getAddress())
                .setCluster(CLUSTER)
                .setState("member")
                .setRole(id.equals("n1") ? "leader" : "follower")
                .setTerm(7)
                .setLeader("n1")
                .setCommitIndex(LAST)
                .setAppliedIndex(LAST)
                .setFirstIndex(1)
                .setLastIndex(LAST)
                .setLastTerm(7)
                .setConfigIndex(1)
                .setWallTimeMs(NOW_MS)
                .setLogBytes(4096)
                .setDiskFreeBytes(1L << 40)
                .setForceP99Us(1500)
                .setStateDigest(0xfeed)
                .setDigestIndex(256)
                .setVersion(OldestRelease.VERSION);
        ids.forEach(voter -> status.addVoters(member(voter)));
        if (id.equals("n1")) {
            ids.stream()
                    .filter(peer -> !peer.equals(id))
                    .forEach(peer -> status.addPeers(peer(peer)));
        }
        return status.build();
    }

    static PeerStatus peer(String id) {
        return PeerStatus.newBuilder()
                .setNode(id)
                .setDisk(disk(id, 1))
                .setMatchIndex(LAST)
                .setLastContactMs(20)
                .setRecentlyActive(true)
                .build();
    }

    /** Changes a node's status in one poll. Pass 0 for the first poll, or 1 for the second. */
    FactsFixture at(int poll, String id, Consumer<Status.Builder> change) {
        ProbeResult probeResult = requireNonNull(polls.get(poll).get(id), id);
        Status.Builder changed = requireNonNull(probeResult.status(), id).toBuilder();
        change.accept(changed);
        polls.get(poll)
                .put(id, ProbeResult.answered(probeResult.address(), changed.build(), EXACT));
        return this;
    }

    /** Changes a node's status in both polls. */
    FactsFixture node(String id, Consumer<Status.Builder> change) {
        return at(0, id, change).at(1, id, change);
    }

    /** Changes every node's status in both polls. */
    FactsFixture all(Consumer<Status.Builder> change) {
        List.copyOf(polls.get(0).keySet()).forEach(id -> node(id, change));
        return this;
    }

    /** Changes the leader's report about a follower in one poll. */
    FactsFixture peer(int poll, String id, Consumer<PeerStatus.Builder> change) {
        return at(poll, "n1", leader -> {
            for (PeerStatus.Builder peer : leader.getPeersBuilderList()) {
                if (peer.getNode().equals(id)) {
                    change.accept(peer);
                }
            }
        });
    }

    /** Changes the leader's report about a follower in both polls. */
    FactsFixture peer(String id, Consumer<PeerStatus.Builder> change) {
        return peer(0, id, change).peer(1, id, change);
    }

    /** Lets the node answer at another address than its stored one, and advertise that. */
    FactsFixture moved(String id, String address) {
        node(id, status -> status.setAddress(address));
        return nonMember(id, requireNonNull(requireNonNull(polls.get(1).get(id)).status()));
    }

    /** Makes the node unreachable in both polls. */
    FactsFixture silent(String id) {
        String address = member(id).getAddress();
        polls.forEach(
                poll -> poll.put(id, ProbeResult.of(address, Advice.of("connection refused"))));
        return this;
    }

    /** Adds a node's status to both polls. The node is not added to the cluster's configuration. */
    FactsFixture nonMember(String key, Status status) {
        polls.forEach(
                poll -> poll.put(key, ProbeResult.answered(status.getAddress(), status, EXACT)));
        return this;
    }

    /** Adds a running learner to every node's configuration. */
    FactsFixture learner(String id) {
        MemberInfo learner = member(id).toBuilder().setVoter(false).build();
        all(status -> status.addLearners(learner));
        node("n1", leader -> leader.addPeers(peer(id)));
        ProbeResult n2 = requireNonNull(polls.get(0).get("n2"));
        Status status = requireNonNull(n2.status()).toBuilder()
                .setNode(id)
                .setDisk(learner.getDisk())
                .setAddress(learner.getAddress())
                .setRole("learner")
                .build();
        return nonMember(id, status);
    }

    FactsFixture clock(String id, long offsetMs, long errorMs) {
        clocks.put(id, new ClockOffset(offsetMs, errorMs));
        return node(id, status -> status.setWallTimeMs(NOW_MS + offsetMs));
    }

    FactsFixture event(
            String node, long agoMs, long term, String type, Map<String, Object> fields) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>(fields);
        events.add(new NodeEvent(NOW_MS - agoMs, node, events.size() + 1L, type, term, all));
        return this;
    }

    FactsFixture unread(String node, String address, String cause) {
        unread.add(new CollectedEvents.Unread(node, address, cause));
        return this;
    }

    FactsFixture flaws(String node, String... all) {
        flaws.put(node, List.of(all));
        return this;
    }

    FactsFixture failedRead(String error) {
        readError = error;
        return this;
    }

    FactsFixture maxLag(long entries) {
        maxLag = entries;
        return this;
    }

    /** Returns the second poll, with the first and the journals as its past. */
    ClusterView view() {
        ClusterView view = poll(1).after(poll(0), 1000)
                .withJournals(new CollectedEvents(events, unread, flaws));
        return readError == null ? view : view.withFailedRead(readError, false);
    }

    /** Returns one poll without a past, as {@code status} and {@code health} have it. */
    ClusterView poll(int poll) {
        return ClusterView.of(probeResults(poll), maxLag);
    }

    private List<ProbeResult> probeResults(int poll) {
        return polls.get(poll).values().stream()
                .map(each -> each.status() == null
                        ? each
                        : ProbeResult.answered(
                                each.address(),
                                RecordedStatus.complete(each.status()),
                                clocks.getOrDefault(each.status().getNode(), EXACT)))
                .toList();
    }

    /** Returns the state of a dashboard that has had the same answers. */
    DashboardState dashboard() {
        return DashboardState.EMPTY.with(forDashboard(0, events)).with(forDashboard(1, List.of()));
    }

    Poll forDashboard(int poll, List<NodeEvent> news) {
        return Poll.of(
                        null,
                        NOW_MS + 1000L * poll,
                        probeResults(poll),
                        news,
                        Map.of(),
                        null,
                        new TrialRead(readError, false))
                .withFlaws(flaws);
    }

    Diagnosis diagnosis() {
        return Diagnosis.of(NOW_MS, view());
    }

    /**
     * Runs all checks and returns their findings. Asserts that each finding suggests a command that
     * raftctl can parse.
     */
    List<Finding> findings() {
        List<Finding> findings = diagnosis().findings();
        for (Finding finding : findings) {
            String command = new SuggestedCommands(new Raftctl(), null, List.of())
                    .address(finding.next())
                    .toString();
            assertThat(command).as(finding.toString()).startsWith("raftctl ");
            if (!command.endsWith("--help")) {
                CommandSpecs.parse(
                        List.of(command.substring("raftctl ".length()).split(" ", -1)));
            }
            for (String line : Steps.labelled(finding.steps())) {
                String[] parts = line.split("raftctl ", 2);
                if (parts.length == 2 && !line.endsWith("--help")) {
                    CommandSpecs.parse(List.of(parts[1].split(" ", -1)));
                }
            }
        }
        return findings;
    }

    /** Returns the codes of all findings. */
    List<FindingCode> codes() {
        return findings().stream().map(Finding::code).toList();
    }

    int exit() {
        return diagnosis().result().exit();
    }

    Verdict verdict() {
        return Assessment.of(view()).verdict();
    }

    /** Asserts that exactly one finding has the code, and returns that finding. */
    Finding finding(FindingCode code) {
        List<Finding> all =
                findings().stream().filter(found -> found.code() == code).toList();
        assertThat(all)
                .as("findings with the code %s among %s", code, findings())
                .hasSize(1);
        return all.get(0);
    }
}
