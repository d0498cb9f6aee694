package io.raftctl.members;

import com.google.protobuf.ByteString;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Compares the output of the commands {@code member}, {@code leader} and {@code read-lease} with
 * the expected output, which is stored in transcript files.
 */
class MemberTranscriptTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeNode n4 = cluster.start("n4");
    private final FakeNode n5 = cluster.start("n5");
    private final List<ByteString> lostDisks = new CopyOnWriteArrayList<>();
    private final GoldenTranscript transcript = new GoldenTranscript();

    MemberTranscriptTest() {
        for (int n = 1; n <= 5; n++) {
            transcript.replacing(cluster.node(n).address(), "10.0.0." + n + ":7001");
        }
        transcript.replacing("\\[y/N] ?(?=\\w)", "[y/N]\n2> ");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Runs and records a command. If the command asks for confirmation, the answer is yes. */
    private void run(String command) {
        transcript.run(
                cluster.cli()
                        .with("RAFTCTL_TIMEOUT", "20s")
                        .with("RAFTCTL_STDIN_TTY", "1")
                        .stdin("y\n"),
                command.split(" ", -1));
    }

    private void stop(FakeNode node) {
        node.close();
        lostDisks.add(node.disk());
    }

    /**
     * Stops n1 and makes n2 the leader. From then on, the status of n2 shows stopped nodes as
     * inactive. The first status that lists n4 also shows a snapshot transfer to n4.
     */
    private void loseFirstNode() {
        stop(cluster.leader("n2").node(1));
        AtomicInteger polls = new AtomicInteger();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            var status = node.status();
            for (var peer : status.getPeersBuilderList()) {
                peer.setRecentlyActive(!lostDisks.contains(peer.getDisk()));
                if (peer.getNode().equals("n4") && polls.getAndIncrement() == 0) {
                    peer.setMatchIndex(0)
                            .getTransferBuilder()
                            .setKind("snapshot")
                            .setDoneBytes(168 << 20)
                            .setTotalBytes(390 << 20)
                            .setEtaMs(11_600);
                }
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });
    }

    @Test
    void changesMembersAndLeader() {
        loseFirstNode();
        cluster.on(OpCase.TRANSFER, (node, request, body) -> {
            cluster.leader("n4");
            Response.Builder response = Response.newBuilder();
            response.getTransferredBuilder().setLeader("n4").setTerm(10);
            return Answer.of(response);
        });
        run("member replace n1 n4 " + n4.address());
        run("leader transfer n4 --dry-run");
        run("leader transfer n4");
        run("leader transfer n4");
        run("member add n5 " + n5.address());
        run("member remove n2 --dry-run");
        run("member remove n2");
        run("member can-stop n5");
        stop(cluster.node(3));
        transcript.comment("n3 is down");
        run("member can-stop n5");
        cluster.wipe(cluster.node(3));
        transcript.comment("n3 runs on an empty disk");
        run("member replace n3 n3");
        run("member replace n3 n3");
        run("member demote n3");
        run("member reconfigure n4=" + n4.address());
        run("read-lease on --dry-run");
        run("read-lease on");
        run("read-lease off");
        transcript.verify("member-changes");
    }

    @Test
    void explainsMistakes() {
        run("member remove n9");
        run("member remove N3");
        run("leader transfer n22");
        run("member add " + n4.address() + " n4");
        run("member replace n3 n9");
        cluster.lag(n4, 9706);
        run("member add n4 " + n4.address() + " --stall-timeout 300ms");
        run("leader transfer n4");
        n5.close();
        stop(cluster.node(3));
        transcript.comment("n3 and n5 are down");
        run("member add n5 " + n5.address() + " --timeout 1s");
        run("member replace n3 n3 --timeout 1s");
        transcript.verify("member-errors");
    }
}
