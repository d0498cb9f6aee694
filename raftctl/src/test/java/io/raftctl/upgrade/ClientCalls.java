package io.raftctl.upgrade;

import com.google.protobuf.ByteString;

import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.LoadClient;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.StatusQuery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A test program that calls each operation of the client library and prints one result line per
 * call. Upgrade tests check that the output is the same for different releases.
 */
public final class ClientCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ByteString KEY = ByteString.copyFromUtf8("calls/key");
    private static final ByteString OTHER = ByteString.copyFromUtf8("calls/other");
    private static final ByteString ONE = ByteString.copyFromUtf8("1");
    private static final Request STATUS =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private ClientCalls() {}

    /** Takes the comma-separated endpoints as its only argument. */
    public static void main(String[] args) {
        ClientOptions options = new ClientOptions(Endpoint.parseList(args[0]), TIMEOUT, TIMEOUT);
        try (ClusterClient client = new ClusterClient(options)) {
            writeAndRead(client);
            compare(client);
            manage(client);
            queryStatus(client);
        }
        measure(options);
    }

    private static void print(String call, Outcome outcome) {
        System.out.println(
                call + " " + outcome.code() + " exit " + outcome.code().exit());
    }

    private static void writeAndRead(ClusterClient client) {
        client.delete(KEY);
        client.delete(OTHER);
        print("put", client.put(KEY, ONE));
        Outcome got = client.get(KEY, false);
        print("get " + got.body().toStringUtf8(), got);
        print("get of no key", client.get(OTHER, true));
        print("delete of no key", client.delete(OTHER));
        Outcome sum = client.increment(KEY, 41);
        print("increment to " + sum.response().getWritten().getValue(), sum);
        client.put(OTHER, ByteString.copyFromUtf8("word"));
        print("increment of a word", client.increment(OTHER, 1));
        Scan scan =
                Scan.newBuilder().setPrefix(ByteString.copyFromUtf8("calls/")).build();
        Outcome page = client.scan(scan);
        print("scan of " + page.response().getPage().getItemsCount(), page);
        print("put without a key", client.put(ByteString.EMPTY, ONE));
        print("put of too much", client.put(KEY, ByteString.copyFrom(new byte[2 << 20])));
        print("barrier", client.barrier());
    }

    private static void compare(ClusterClient client) {
        CompareAndSet.Builder key = CompareAndSet.newBuilder().setKey(KEY);
        ByteString sum = ByteString.copyFromUtf8("42");
        print("cas", client.compareAndSet(key.setValue(sum).build(), ONE));
        print("cas of another value", client.compareAndSet(key.setValue(sum).build(), ONE));
        print("cas of no key", client.compareAndSet(key.setAbsent(true).build(), ONE));
        print("cas of a revision", client.compareAndSet(key.setRevision(1).build(), ONE));
    }

    private static void manage(ClusterClient client) {
        print("transfer", client.transfer("n2"));
        print("transfer to nobody", client.transfer("nobody"));
        ChangeMembers.Name nobody =
                ChangeMembers.Name.newBuilder().setNode("nobody").build();
        print(
                "removal of nobody",
                client.changeMembers(
                        ChangeMembers.newBuilder().setRemove(nobody).build()));
        ChangeMembers.Name member = nobody.toBuilder().setNode("n3").build();
        ChangeMembers removal =
                ChangeMembers.newBuilder().setRemove(member).setDryRun(true).build();
        Outcome planned = client.changeMembers(removal);
        print(
                "planned removal, leaves "
                        + planned.response().getMembersChanged().getAfter().getVoters(),
                planned);
    }

    private static void queryStatus(ClusterClient client) {
        print("status of one node", client.ask("n1", STATUS));
        print("status of nobody", client.ask("nobody", STATUS));
        for (NodeReply reply : client.askAll(STATUS)) {
            print("status of " + NodeId.parse(String.valueOf(reply.node())), reply.outcome());
        }
    }

    private static void measure(ClientOptions options) {
        List<ErrorCode> codes = new ArrayList<>();
        try (LoadClient client = new LoadClient(options, 2, LoadClient.Aim.LEADER)) {
            client.put(0, KEY, ONE.toByteArray(), (code, answer, body) -> codes.add(code));
            client.get(1, KEY, false, (code, answer, body) -> codes.add(code));
            while (client.inFlight() > 0) {
                client.turn(System.nanoTime() + TIMEOUT.toNanos());
            }
        }
        System.out.println("put and get at once " + codes);
    }
}
