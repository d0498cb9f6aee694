package io.raftctl.member;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeCluster;
/** Compares the output of the member, leader and read-lease verbs with golden transcripts. */
class MemberTranscriptTest {
private final FakeCluster cluster = new FakeCluster();
private final FakeNode n4 = cluster.start("n4");
private final FakeNode n5 = cluster.start("n5");
private final GoldenTranscript transcript = new GoldenTranscript();

MemberTranscriptTest() {
for (int n = 1; n <= 5; n++) { transcript.replacing(cluster.node(n).address(), "10.0.0." + n + ":7001"); }
transcript.replacing("\\[y/N] ?(?=\\w)", "[y/N]\n2> "); }

@AfterEach void close() { cluster.close(); }

/** Records a command, and answers its question with yes. */
private void run(String command) {
transcript.run(cluster.cli().with("RAFTCTL_TIMEOUT", "20s").with("RAFTCTL_STDIN_TTY", "1").stdin("y\n"), command.split(" ", -1)); }

/** Makes n2 the leader. It reports that n1 is down, and once that n4 receives a snapshot. */
private void loseFirstNode() {
cluster.leader("n2").node(1).close();
AtomicInteger polls = new AtomicInteger();
cluster.on(OpCase.STATUS, (node, request, body) -> {
var status = node.status();
for (var peer : status.getPeersBuilderList()) {
peer.setRecentlyActive(!peer.getNode().equals("n1"));
if (peer.getNode().equals("n4") && polls.getAndIncrement() == 0) {
peer.setMatchIndex(0).getTransferBuilder().setKind("snapshot").setDoneBytes(168 << 20).setTotalBytes(390 << 20).setEtaMs(11_600); } }
return Answer.of(Response.newBuilder().setStatus(status)); }); }

@Test void changesMembersAndLeader() {
loseFirstNode();
cluster.on(OpCase.TRANSFER, (node, request, body) -> {
cluster.leader("n4");
Response.Builder response = Response.newBuilder();
response.getTransferredBuilder().setLeader("n4").setTerm(10);
return Answer.of(response); });
run("member replace n1 n4 " + n4.address());
run("leader transfer n4 --dry-run");
run("leader transfer n4");
run("leader transfer n4");
run("member add n5 " + n5.address());
run("member remove n2 --dry-run");
run("member remove n2");
run("member can-stop n5");
cluster.node(3).close();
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
transcript.verify("member-changes"); }

@Test void explainsMistakes() {
run("member remove n9");
run("member remove N3");
run("leader transfer n22");
run("member add " + n4.address() + " n4");
run("member replace n3 n4");
cluster.lag(n4, 9706);
run("member add n4 " + n4.address() + " --stall-timeout 300ms");
run("leader transfer n4");
n5.close();
cluster.node(3).close();
transcript.comment("n3 and n5 are down");
run("member add n5 " + n5.address() + " --timeout 1s");
run("member replace n3 n3 --timeout 1s");
transcript.verify("member-errors"); }
}
