package io.raftd.sim;

import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.requestVote;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.Input;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendRejected;
import io.raftd.raft.model.Message.PreVote;
import io.raftd.raft.model.Message.PreVoteReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import io.raftd.raft.model.Message.ReadIndexRequest;
import io.raftd.raft.model.Message.VoteReply;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated fault in which replicas outside the cluster send random messages. A replica is
 * identified by a node id and a disk id. Each sender either has an unknown node id, or combines a
 * member's node id with a wrong disk id. These messages must never count toward a quorum.
 */
final class NonMemberMessages {
    private NonMemberMessages() {}

    static void inject(FaultInstance fault) {
        long pause = fault.world().settings().heartbeat();
        fault.repeat(fault.about(pause), () -> {
            SimNode node = fault.victim();
            NodeStatus status = node.status();
            String name = fault.random().withProbability(0.5)
                    ? "n9"
                    : fault.world().anyNode(fault.random()).id();
            ReplicaId stranger = new ReplicaId(name, fault.random().uuid());
            if (status == null) {
                return;
            }
            if (status.cluster() == null || fault.random().withProbability(0.1)) {
                fault.tookEffectIf(
                        node.offer(new Input.ReceivedBootstrap(greeting(fault, stranger))));
            } else {
                Message message = message(fault.random(), stranger, status);
                fault.world().invariants().sentByStranger(message);
                fault.tookEffectIf(node.offer(new Input.Received(message)));
            }
        });
    }

    /**
     * Returns a greeting, the message that nodes exchange while forming a cluster. This greeting
     * comes from another cluster. The sender uses the address of a simulated node, so that the
     * reply can be delivered.
     */
    private static BootstrapMessage greeting(FaultInstance fault, ReplicaId stranger) {
        String address = fault.world().founders().list().get(0).address();
        List<String> list = List.of(stranger.node() + "=" + address);
        return new BootstrapMessage.Greeting(stranger, address, null, list, List.of(stranger));
    }

    private static Message message(SeededRandom random, ReplicaId from, NodeStatus status) {
        ReplicaId to = status.self();
        long term = status.term() + random.between(-1, 2);
        long last = status.log().lastIndex() + random.between(-1, 1);
        long lastTerm = Math.max(0, status.log().lastTerm() + random.between(-1, 1));
        @Nullable Long index = random.withProbability(0.5) ? null : Long.valueOf(last);
        return switch (random.below(8)) {
            case 0 -> new PreVote(from, to, term + 1, last, lastTerm);
            case 1 -> new PreVoteReply(from, to, term, status.term() + 1, VoteReason.GRANTED);
            case 2 -> requestVote(from, to, term, last, lastTerm, false);
            case 3 -> new VoteReply(from, to, term, VoteReason.GRANTED);
            case 4 -> appendReply(from, to, term, last, random.below(100));
            case 5 -> new AppendRejected(from, to, term, last, last - 1, lastTerm, 0);
            case 6 -> new ReadIndexRequest(from, to, term, random.below(100));
            default -> new ReadIndexReply(from, to, term, random.below(100), index);
        };
    }
}
