package io.raftctl.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.load.StoreClient.Api;
import io.raftd.client.api.RaftdException;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.wire.Hello;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * A program that runs one load. It repeats its work until its input ends, and then finishes what it
 * has begun. It retries refused requests, and reports them on stderr.
 *
 * <p>Its arguments are the load, the API, the node, and the number of connections.
 */
final class HeavyClient {
    static final String PREFIX = "app/";
    private static final int CONNECT_MS = 30_000;
    private static final byte[] HELLO = Frame.encode(
            FrameKind.HELLO,
            0,
            Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build(),
            Frame.EMPTY);
    private static final String RANGE =
            "POST /v3/kv/range HTTP/1.1\r\nHost: n\r\nContent-Length: 14\r\n\r\n{\"key\":\"AA==\"}";

    enum Load {
        UPLOAD,
        LISTS,
        DELETION,
        /** This one is raftctl's job. */
        RESTORE,
        RECONNECTS,
        LEAK
    }

    private interface Work {
        void on(int thread) throws Exception;
    }

    private final CountDownLatch stop = new CountDownLatch(1);
    private final Api api;
    private final Endpoint node;

    private HeavyClient(Api api, Endpoint node) {
        this.api = api;
        this.node = node;
    }

    public static void main(String[] words) throws Exception {
        var client = new HeavyClient(Api.valueOf(words[1]), Endpoint.parse(words[2]));
        var threads = Executors.newSingleThreadExecutor();
        Future<?> job = threads.submit(() -> {
            client.run(Load.valueOf(words[0]), Integer.parseInt(words[3]));
            return null;
        });
        threads.shutdown();
        System.in.readAllBytes();
        client.stop.countDown();
        job.get();
    }

    private void run(Load load, int count) throws Exception {
        try (StoreClient store = api.connect(node)) {
            List<Socket> leaked = new ArrayList<>();
            for (int i = 0; load == Load.LEAK && i < count; i += 100) {
                leaked.addAll(connect(100));
            }
            System.out.println("ready");
            switch (load) {
                case UPLOAD -> loop(64, thread -> store.put("upload/" + thread, 500_000));
                case LISTS ->
                    loop(4, thread -> assertThat(store.list(PREFIX + thread)).isPositive());
                case DELETION -> {
                    retry(thread -> store.delete(PREFIX), 0);
                    retry(thread -> assertThat(store.list(PREFIX)).isZero(), 0);
                }
                case RECONNECTS -> loop(1, thread -> wave(count));
                case LEAK -> {
                    stop.await();
                    close(leaked);
                }
                case RESTORE -> throw new IllegalArgumentException(load.name());
            }
        }
    }

    private void loop(int count, Work work) throws Exception {
        var threads = Executors.newFixedThreadPool(count);
        List<Future<Void>> loops = threads.invokeAll(IntStream.range(0, count)
                .<Callable<Void>>mapToObj(thread -> () -> {
                    do {
                        retry(work, thread);
                    } while (stop.getCount() > 0);
                    return null;
                })
                .toList());
        threads.shutdown();
        for (Future<Void> loop : loops) {
            loop.get();
        }
    }

    private static void retry(Work work, int thread) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                work.on(thread);
                return;
            } catch (GrpcException | RaftdException e) {
                if (attempt == 100) {
                    throw e;
                }
                System.err.println(e);
            }
        }
    }

    /** Connects that many clients at once. Those that are turned away try again. */
    private void wave(int clients) throws IOException {
        for (int left = clients; left > 0; ) {
            List<Socket> served = connect(left);
            left -= served.size();
            close(served);
        }
    }

    /** Opens connections before it reads any answer, and returns those that were served. */
    private List<Socket> connect(int count) throws IOException {
        byte[] request = api == Api.NATIVE ? HELLO : RANGE.getBytes(US_ASCII);
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MS);
                socket.setSoTimeout(CONNECT_MS);
                socket.getOutputStream().write(request);
                sockets.add(socket);
            } catch (IOException e) {
                giveUp(socket, e);
            }
        }
        for (Socket socket : sockets) {
            try {
                awaitWelcome(socket);
            } catch (IOException e) {
                giveUp(socket, e);
            }
        }
        return sockets.stream().filter(socket -> !socket.isClosed()).toList();
    }

    private void awaitWelcome(Socket socket) throws IOException {
        byte[] head = new byte[FramePrefix.BYTES];
        new DataInputStream(socket.getInputStream()).readFully(head);
        if (api == Api.NATIVE
                ? FramePrefix.read(ByteBuffer.wrap(head), FrameLimits.PEER).kind()
                        != FrameKind.WELCOME
                : !new String(head, US_ASCII).startsWith("HTTP/1.1 200")) {
            throw new IOException("refused");
        }
    }

    private static void giveUp(Socket socket, IOException cause) throws IOException {
        System.err.println(cause);
        socket.close();
    }

    private static void close(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
