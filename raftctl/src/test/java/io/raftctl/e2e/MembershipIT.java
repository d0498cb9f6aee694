package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Adds, removes, replaces and restarts the members of a real cluster while a client writes. Writes
 * may slow down, but none may fail or be lost.
 */
class MembershipIT {
    private static final int REMOVED = 68;
    private static final int REFUSED = 6;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @Test
    void membershipChangesUnderLoadLoseNoWrites() throws IOException {
        daemons.bootstrap(1);
        try (BackgroundWriter writer = BackgroundWriter.paced(daemons)) {
            writer.awaitMore(5);
            add(writer, "n2");
            add(writer, "n3");
            checkMembers("n1", "n2", "n3");
            add(writer, "n4");
            add(writer, "n5");
            checkMembers("n1", "n2", "n3", "n4", "n5");
            removeTheLeader(writer, "n1");
            removeDeadNode(writer, "n5");
            checkMembers("n2", "n3", "n4");
            replaceWipedNode(writer, "n3");
            checkMembers("n2", "n3", "n4");
            readWithLease(writer);
            for (String id : List.of("n2", "n3", "n4")) {
                restart(writer, id);
            }
            checkMembers("n2", "n3", "n4");
            checkQuorum("{'voters':3,'needed':2,'reachable':3,'canLose':1}");
            turnTheLeaseOff(writer);
            daemons.succeed("member", "remove", "n4", "--yes");
            daemons.succeed("member", "remove", "n3", "--yes");
            writer.awaitMore(5);
            writer.check();
        }
        checkMembers("n2");
        checkQuorum("{'voters':1,'needed':1,'reachable':1,'canLose':0}");
    }

    private void checkQuorum(String expected) {
        JsonObject quorum = daemons.json("health").getAsJsonObject("quorum");
        assertThat(quorum.toString().replace('"', '\'')).isEqualTo(expected);
    }

    private void add(BackgroundWriter writer, String id) {
        LiveNode joined = daemons.join(id);
        Ended added = daemons.succeed("member", "add", id, joined.address());
        assertThat(added.out()).startsWith(id + " is a voter now; ");
        Ended again = daemons.succeed("member", "add", id, joined.address());
        assertThat(again.out()).isEqualTo("unchanged\n");
        writer.awaitMore(5);
    }

    /**
     * Removes the leader. Its process must exit, and must exit again when restarted with the same
     * data directory.
     */
    private void removeTheLeader(BackgroundWriter writer, String id) {
        daemons.succeed("leader", "transfer", id);
        Ended removed = daemons.succeed("member", "remove", id, "--yes");
        assertThat(removed.out()).startsWith(id + " is no longer a member; ");
        writer.awaitMore(5);
        LiveNode leader = daemons.get(id);
        leader.awaitEnd(REMOVED);
        leader.launch();
        leader.awaitEnd(REMOVED);
        assertThat(leader.stderr()).contains("was removed from cluster ", "raftctl member add");
    }

    /**
     * Removes a node that is down. On restart, the node must exit as soon as its former peers tell
     * it that it was removed.
     */
    private void removeDeadNode(BackgroundWriter writer, String id) {
        LiveNode down = daemons.get(id);
        down.kill();
        daemons.succeed("member", "remove", id, "--yes");
        assertThat(daemons.succeed("member", "remove", id, "--yes").out()).isEqualTo("unchanged\n");
        down.launch();
        down.awaitEnd(REMOVED);
        down.launch();
        down.awaitEnd(REMOVED);
        writer.awaitMore(5);
    }

    private void replaceWipedNode(BackgroundWriter writer, String id) throws IOException {
        String disk = diskOf(id);
        LiveNode lost = daemons.get(id);
        lost.kill();
        OperatedCluster.delete(lost.data());
        lost.start();
        assertThat(daemons.ctl("member", "replace", id, id).exit())
                .as("exit code with neither --yes nor a terminal")
                .isEqualTo(2);
        daemons.succeed("member", "replace", id, id, "--yes");
        daemons.awaitAll("healthy", "voter=" + id, "caught-up=" + id);
        assertThat(diskOf(id)).isNotEqualTo(disk);
        writer.awaitMore(5);
    }

    /**
     * Enables the read lease. Reads through any node must see the latest write, even after the
     * leader dies.
     */
    private void readWithLease(BackgroundWriter writer) {
        Ended on = daemons.succeed("read-lease", "on");
        assertThat(on.out()).contains("990 ms after allowing for 1% clock drift");
        assertThat(daemons.succeed("read-lease", "on").out()).isEqualTo("unchanged\n");
        assertThat(daemons.inside("events", "--type", "config_changed").out())
                .contains("; read lease 1 s");
        List<String> ids = List.of("n2", "n3", "n4");
        checkReads(ids);
        String id = daemons.awaitLeader();
        LiveNode leader = daemons.get(id);
        write("before the end");
        leader.kill();
        List<String> left = ids.stream().filter(other -> !other.equals(id)).toList();
        left.forEach(other -> checkRead(other, "before the end"));
        checkReads(left);
        writer.awaitMore(5);
        leader.start();
        daemons.awaitAll("caught-up=" + id, "healthy");
        checkReads(ids);
    }

    private void turnTheLeaseOff(BackgroundWriter writer) {
        JsonObject lease = daemons.look("read-lease", "show").getAsJsonObject("lease");
        assertThat(lease.get("durationMs").getAsLong()).isEqualTo(1000);
        daemons.succeed("read-lease", "off");
        assertThat(daemons.look("read-lease", "show").get("lease").isJsonNull()).isTrue();
        checkReads(List.of("n2", "n3", "n4"));
        writer.awaitMore(5);
    }

    private void checkReads(List<String> ids) {
        for (String before : ids) {
            String value = "before " + before + " is asked";
            write(value);
            ids.forEach(id -> checkRead(id, value));
        }
    }

    private void write(String value) {
        daemons.look("kv", "put", "last", value, "--timeout", "60s");
    }

    private void checkRead(String id, String expected) {
        String address = daemons.get(id).address();
        JsonObject read = daemons.look("-e", address, "kv", "get", "last", "--timeout", "60s");
        assertThat(read.get("value").getAsString())
                .as("value read through %s", id)
                .isEqualTo(expected);
    }

    private String diskOf(String id) {
        return daemons.status(id).get("diskId").getAsString();
    }

    /** Performs one step of a rolling restart: restarts a node and waits until it has caught up. */
    private void restart(BackgroundWriter writer, String id) {
        daemons.succeed("member", "can-stop", id);
        LiveNode daemon = daemons.get(id);
        daemon.stop();
        List.of("n2", "n3", "n4").stream()
                .filter(other -> !other.equals(id))
                .forEach(other -> assertThat(
                                daemons.ctl("member", "can-stop", other).exit())
                        .as("exit code of can-stop %s while %s is down", other, id)
                        .isEqualTo(REFUSED));
        daemon.start();
        daemons.succeed("wait", "caught-up=" + id);
        writer.awaitMore(5);
    }

    /** Asserts that the cluster is healthy and consists of exactly these voters. */
    private void checkMembers(String... ids) {
        daemons.awaitHealthy();
        JsonObject list = daemons.json("member", "list");
        assertThat(list.get("joint").getAsBoolean()).isFalse();
        List<JsonObject> members = StreamSupport.stream(
                        list.getAsJsonArray("members").spliterator(), false)
                .map(JsonElement::getAsJsonObject)
                .toList();
        assertThat(members)
                .extracting(member -> member.get("id").getAsString())
                .containsExactlyInAnyOrder(ids);
        for (JsonObject member : members) {
            String id = member.get("id").getAsString();
            assertThat(member.get("address").getAsString())
                    .isEqualTo(daemons.get(id).address());
            assertThat(member.get("voter").getAsBoolean()).as("%s", member).isTrue();
            assertThat(member.get("learner").getAsBoolean()).as("%s", member).isFalse();
            assertThat(member.get("reachable").getAsBoolean()).as("%s", member).isTrue();
        }
    }
}
