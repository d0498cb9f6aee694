package io.raftctl.storm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.raftd.protocol.Endpoint;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Random;

/** Clients that ask for large answers, and never read them. */
final class SlowReaders implements AutoCloseable {
    private static final int MAX_OPEN = 24;
    private static final String ALL_KEYS = "\"key\":\"AA==\",\"range_end\":\"AA==\"";

    private final ArrayDeque<Socket> open = new ArrayDeque<>();

    /** Adds a list, a watch or a backup. The first two start at or before the revision. */
    void add(Endpoint node, long revision, Random random) throws IOException {
        long from = Math.max(1, revision - random.nextInt(1 << random.nextInt(8)));
        switch (random.nextInt(6)) {
            case 0 -> post(node, "maintenance/snapshot", "");
            case 1, 2 ->
                post(
                        node,
                        "watch",
                        "\"create_request\":{%s,\"prev_kv\":true,\"start_revision\":%s}"
                                .formatted(ALL_KEYS, from));
            default -> post(node, "kv/range", ALL_KEYS + ",\"revision\":" + from);
        }
    }

    private void post(Endpoint node, String method, String fields) throws IOException {
        if (open.size() == MAX_OPEN) {
            open.remove().close();
        }
        open.add(new Socket(node.host(), node.port()));
        String request = "POST /v3/" + method + " HTTP/1.1\r\nContent-Length: "
                + (fields.length() + 2) + "\r\n\r\n{" + fields + "}";
        open.getLast().getOutputStream().write(request.getBytes(US_ASCII));
    }

    @Override
    public void close() throws IOException {
        while (!open.isEmpty()) {
            open.remove().close();
        }
    }
}
