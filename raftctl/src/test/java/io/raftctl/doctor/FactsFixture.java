package io.raftctl.doctor;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.CommandSpecs;
import io.raftctl.events.CollectedEvents;
import io.raftctl.events.timeline.NodeEvent;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.Reason;
import io.raftd.client.view.Sighting;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that n1 leads in term 7, looked at twice, a second apart. It is healthy until told
 * otherwise.
 */
final class FactsFixture {
    static final long NOW_MS = 1_700_000_000_000L;
    static final long LAST = 300;
    static final ByteString CLUSTER = Uuids.bytes(new UUID(4, 2));

    private final List<Map<String, Sighting>> polls = new ArrayList<>();
    private final Map<String, Long> offsets = new LinkedHashMap<>();
    private final Map<String, Long> errors = new HashMap<>();
    private final List<NodeEvent> events = new ArrayList<>();
    private final List<CollectedEvents.Unread> unread = new ArrayList<>();
    private final Map<String, List<String>> flaws = new HashMap<>();
    private @Nullable Reason more;
    private long maxLag = 10_000;

    /** With so many voters. */
    FactsFixture(int voters) {
        List<String> ids = new ArrayList<>();
        for (int i = 1; i <= voters; i++) {
            ids.add("n" + i);
            offsets.put("n" + i, 0L);
        }
        for (int poll = 0; poll < 2; poll++) {
            Map<String, Sighting> sightings = new LinkedHashMap<>();
            for (String id : ids) {
                Status status = status(id, ids);
                sightings.put(id, Sighting.answered(status.getAddress(), status, 0));
            }
            polls.add(sightings);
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
                .setLogBytes(4096)
                .setDiskFreeBytes(1L << 40)
                .setForceP99Us(1500)
                .setStateDigest(0xfeed)
                .setDigestIndex(256)
                .setVersion("0.1.0");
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

    /** The node tells something else at that look; 0 is the first. */
    FactsFixture at(int poll, String id, Consumer<Status.Builder> change) {
        Sighting sighting = requireNonNull(polls.get(poll).get(id), id);
        Status.Builder changed = requireNonNull(sighting.status(), id).toBuilder();
        change.accept(changed);
        polls.get(poll).put(id, Sighting.answered(sighting.address(), changed.build(), 0));
        return this;
    }

    /** The node tells something else, at both looks. */
    FactsFixture node(String id, Consumer<Status.Builder> change) {
        return at(0, id, change).at(1, id, change);
    }

    /** All nodes do. */
    FactsFixture all(Consumer<Status.Builder> change) {
        List.copyOf(polls.get(0).keySet()).forEach(id -> node(id, change));
        return this;
    }

    /** What the leader says of a follower, at that look. */
    FactsFixture peer(int poll, String id, Consumer<PeerStatus.Builder> change) {
        return at(poll, "n1", leader -> {
            for (PeerStatus.Builder peer : leader.getPeersBuilderList()) {
                if (peer.getNode().equals(id)) {
                    change.accept(peer);
                }
            }
        });
    }

    /** What the leader says of a follower. */
    FactsFixture peer(String id, Consumer<PeerStatus.Builder> change) {
        return peer(0, id, change).peer(1, id, change);
    }

    /** The node does not answer any more. */
    FactsFixture silent(String id) {
        String address = member(id).getAddress();
        polls.forEach(poll -> poll.put(id, Sighting.failed(address, "connection refused")));
        return this;
    }

    /** Another one that answers at an address. */
    FactsFixture nonMember(String key, Status status) {
        polls.forEach(poll -> poll.put(key, Sighting.answered(status.getAddress(), status, 0)));
        return this;
    }

    /** A learner, as all know. */
    FactsFixture learner(String id) {
        MemberInfo learner = member(id).toBuilder().setVoter(false).build();
        all(status -> status.addLearners(learner));
        node("n1", leader -> leader.addPeers(peer(id)));
        Sighting n2 = requireNonNull(polls.get(0).get("n2"));
        Status status = requireNonNull(n2.status()).toBuilder()
                .setNode(id)
                .setDisk(learner.getDisk())
                .setAddress(learner.getAddress())
                .setRole("learner")
                .build();
        return nonMember(id, status);
    }

    FactsFixture clock(String id, long offsetMs, long errorMs) {
        offsets.put(id, offsetMs);
        errors.put(id, errorMs);
        return this;
    }

    FactsFixture event(
            String node, long agoMs, long term, String type, Map<String, Object> fields) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>(fields);
        events.add(new NodeEvent(NOW_MS - agoMs, node, events.size() + 1L, type, term, all));
        return this;
    }

    FactsFixture unread(String whose, String cause) {
        unread.add(new CollectedEvents.Unread(whose, cause));
        return this;
    }

    FactsFixture flaws(String node, String... all) {
        flaws.put(node, List.of(all));
        return this;
    }

    FactsFixture healthReason(Reason reason) {
        more = reason;
        return this;
    }

    FactsFixture maxLag(long entries) {
        maxLag = entries;
        return this;
    }

    ClusterView view() {
        return facts().now();
    }

    ClusterFacts facts() {
        List<TimedView> all = new ArrayList<>();
        for (Map<String, Sighting> sightings : polls) {
            ClusterView view = ClusterView.of(List.copyOf(sightings.values()), maxLag);
            boolean last = all.size() == polls.size() - 1;
            all.add(new TimedView(
                    1_000L * all.size(), last && more != null ? view.with(more) : view));
        }
        List<ClockOffset> clocks = new ArrayList<>();
        offsets.forEach((id, offset) ->
                clocks.add(new ClockOffset(id, offset, errors.getOrDefault(id, 1L))));
        return new ClusterFacts(
                NOW_MS, all, clocks, new CollectedEvents(events, unread, flaws), maxLag);
    }

    /** What all checks find; what each says to type next is a command line. */
    List<Finding> findings() {
        List<Finding> findings = Diagnosis.of(facts()).findings();
        for (Finding finding : findings) {
            String command = finding.command(null);
            assertThat(command).as(finding.toString()).startsWith("raftctl ");
            CommandSpecs.parse(List.of(command.substring("raftctl ".length()).split(" ", -1)));
        }
        return findings;
    }

    /** The codes of what all checks find. */
    List<FindingCode> codes() {
        return findings().stream().map(Finding::code).toList();
    }

    /** The one finding with that code. */
    Finding finding(FindingCode code) {
        List<Finding> all =
                findings().stream().filter(found -> found.code() == code).toList();
        assertThat(all).as("%s among %s", code, findings()).hasSize(1);
        return all.get(0);
    }
}
