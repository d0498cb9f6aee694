package io.raftd.transport;

import static java.util.Objects.requireNonNull;

import io.raftd.protocol.Endpoint;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows where the other replicas are, if that is not where the configuration has them. There are
 * two sources. An operator can report that a member has <i>moved</i>, and this node then dials the
 * new address until the configuration changes. A replica that connects to this node also
 * <i>announces</i> its own address. That may be wrong, or come from a copy of the replica, so it
 * never replaces a member's address. It serves only for diagnosis and for {@link CallBacks}.
 */
final class PeerAddresses {
    /** Operators know these warnings under the name of the links. */
    private static final Logger log = LoggerFactory.getLogger(PeerLinks.class);

    private final Map<ReplicaId, PeerLink> members;
    private final Map<ReplicaId, Move> moves = new HashMap<>();

    /** The latest connection from each replica. Its handshake has the announced address. */
    private final Map<ReplicaId, InboundLink> callers = new TreeMap<>();

    /** Overrides the configured address {@code from} with the address {@code to}. */
    private record Move(String from, String to) {}

    /** {@code members} has the current link to each member. This class only reads it. */
    PeerAddresses(Map<ReplicaId, PeerLink> members) {
        this.members = Collections.unmodifiableMap(members);
    }

    /**
     * Returns the address at which to connect to the member. Forgets a move if the member's
     * configured address has since changed.
     */
    String of(Member member) {
        Move move = moves.get(member.replica());
        if (move != null && move.from.equals(member.address())) {
            return move.to;
        }
        moves.remove(member.replica());
        return member.address();
    }

    /** Records that a member has moved. Call this before its link is replaced. */
    void moved(ReplicaId member, String address) {
        moves.put(member, new Move(configured(member), address));
    }

    private String configured(ReplicaId member) {
        Move move = moves.get(member);
        return move == null ? requireNonNull(members.get(member)).address() : move.from;
    }

    /** Records the address that a caller announces, and warns if a member's is unexpected. */
    void announce(InboundLink caller) {
        ReplicaId replica = caller.from;
        Member before = elsewhere(replica);
        callers.put(replica, caller);
        Member after = elsewhere(replica);
        if (after != null && !after.equals(before)) {
            log.warn(
                    "{}",
                    Advice.of(
                            replica.node() + " advertises " + caller.address
                                    + ", but the cluster lists it at " + configured(replica),
                            Step.note("if it has moved:")
                                    .command("member", "update", replica.node(), caller.address)));
        }
    }

    /** Forgets what a caller has announced, because its connection has ended. */
    void ended(InboundLink caller) {
        callers.remove(caller.from, caller);
    }

    /** Returns whether the replica has a connection to this node. */
    boolean isCalling(ReplicaId replica) {
        return callers.containsKey(replica);
    }

    /** Returns each replica that has a connection to this node, with its announced address. */
    List<Member> announced() {
        return callers.values().stream()
                .map(caller -> new Member(caller.from, caller.address))
                .toList();
    }

    /** Returns those of {@link #announced} that are members with another configured address. */
    List<Member> elsewhere() {
        return callers.keySet().stream()
                .flatMap(replica -> Stream.ofNullable(elsewhere(replica)))
                .toList();
    }

    private @Nullable Member elsewhere(ReplicaId replica) {
        InboundLink caller = callers.get(replica);
        return caller != null
                        && members.containsKey(replica)
                        && Endpoint.areApart(caller.address, configured(replica))
                ? new Member(replica, caller.address)
                : null;
    }

    /**
     * Returns where else a caller may be, unless this node has a working link to it as a member.
     * The caller names the address that it advertises, and the one in its own configuration. If
     * they differ, either may be right: it may have moved, or may advertise a wrong address.
     */
    List<String> alternatives(ReplicaId replica) {
        InboundLink caller = callers.get(replica);
        PeerLink member = members.get(replica);
        return caller == null || member != null && member.isReady()
                ? List.of()
                : Stream.of(caller.address, caller.stored)
                        .filter(address ->
                                member == null || Endpoint.areApart(address, configured(replica)))
                        .toList();
    }
}
