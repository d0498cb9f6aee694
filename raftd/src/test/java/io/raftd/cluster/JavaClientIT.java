package io.raftd.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.Candidacy;
import io.raftd.client.api.CompactedException;
import io.raftd.client.api.HeldLease;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyEvent;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.KeyListing;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.LockOptions;
import io.raftd.client.api.LossReason;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.client.api.TxnCondition;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnOutcome;
import io.raftd.client.api.TxnRequest;
import io.raftd.client.api.WatchBatch;
import io.raftd.client.api.WatchOptions;
import io.raftd.fixture.DaemonProcess;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Java client's calls against one real node. */
@Timeout(120)
class JavaClientIT {
    private static final Duration SOON = DaemonProcess.SOON;
    private static final Path MANUAL = Path.of("../raftctl/docs/clients.md");

    private static RelayedCluster cluster;
    private final RaftdClient client = connect();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = new RelayedCluster(directory, 1);
        cluster.launchAll();
        cluster.awaitWritable(SOON);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    private static RaftdClient connect() {
        return RaftdClient.connect(new ClientOptions(List.of(cluster.port("n1")), SOON, SOON));
    }

    private static CoordinationStatus status() {
        try (ClusterClient admin = cluster.client(SOON)) {
            return admin.ask(
                            "n1",
                            Request.newBuilder()
                                    .setStatus(StatusQuery.getDefaultInstance())
                                    .build())
                    .response()
                    .getStatus()
                    .getCoordination();
        }
    }

    private void awaitQueue(String name, int length) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> client.lockQueue(name).size() == length);
    }

    @Test
    @Tag("smoke")
    void documentedProgramRunsWithOnlyTheLibraryAndProtobuf(@TempDir Path outside)
            throws Exception {

        Set<String> classPath = new LinkedHashSet<>();
        for (Class<?> type : List.of(RaftdClient.class, Request.class, ByteString.class)) {
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        runDocumentedProgram(outside, List.copyOf(classPath));
    }

    @Test
    void documentedDependencyRunsBesideAnOlderProtobuf(@TempDir Path outside) throws Exception {
        String name = Pattern.compile("<(?:artifactId|version)>(.*?)<")
                .matcher(block(Files.readString(MANUAL), "xml"))
                .results()
                .map(part -> part.group(1))
                .collect(Collectors.joining("-"));
        List<Path> jars = List.of(
                Path.of("target/older-protobuf/protobuf-java.jar"),
                Path.of("../common/client/target", name + ".jar"));
        assertThat(jars).allMatch(Files::exists);
        runDocumentedProgram(
                outside,
                jars.stream().map(jar -> jar.toAbsolutePath().toString()).toList());
    }

    private void runDocumentedProgram(Path outside, List<String> classPath) throws Exception {
        client.delete("app/version");
        String page = Files.readString(MANUAL);
        Files.writeString(outside.resolve("Deploy.java"), block(page, "java"));
        Path output = outside.resolve("output");
        Ended program = Subprocess.of(Subprocess.JAVA, "-XX:TieredStopAtLevel=1")
                .with("-cp", String.join(File.pathSeparator, classPath))
                .with("Deploy.java", cluster.port("n1").toString())
                .in(outside)
                .mergeErrors()
                .output(output)
                .run();
        assertThat(output).hasContent(block(page, "text"));
        assertThat(program.exit()).isZero();
    }

    private static String block(String page, String language) {
        int start = page.indexOf('\n', page.indexOf("```" + language)) + 1;
        return page.substring(start, page.indexOf("```", start));
    }

    @Test
    void readsOldRevisionsUntilTheyAreCompacted() throws Exception {
        long first = client.put("old/a", "1", Duration.ofHours(1));
        assertThat(client.timeToLive(client.get("old/a").orElseThrow().lease()).orElseThrow())
                .isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        client.put("old/a", "2");
        long third = client.put("old/b", "3");
        assertThat(client.list(Keys.range(Bytes.of("old/"), Bytes.of("old/b"))).items())
                .hasSize(1);
        assertThat(client.delete(Keys.prefix("old/"))).isEqualTo(2);
        assertThat(client.delete("old/a")).isFalse();
        assertThat(client.get("old/a")).isEmpty();
        assertThat(client.get("old/a", first).orElseThrow().value()).hasToString("1");
        assertThat(client.list(Keys.prefix("old/"), third).items()).hasSize(2);
        assertThat(client.history(Keys.of("old/a"), 0))
                .map(e -> e.isDelete() ? "gone" : e.value().toString())
                .containsExactly("1", "2", "gone");

        client.compact(third);
        assertThatThrownBy(() -> client.get("old/a", first)).isInstanceOf(CompactedException.class);
        assertThatThrownBy(client.watch(Keys.of("old/a"), WatchOptions.from(first))::next)
                .isInstanceOfSatisfying(
                        CompactedException.class,
                        e -> assertThat(e.oldestRevision()).isEqualTo(third));
        KeyEvent deletion = client.watch(
                        Keys.of("old/a"), WatchOptions.from(third).withPrevious())
                .next()
                .events()
                .get(0);
        assertThat(deletion.previous().orElseThrow().value()).hasToString("2");
    }

    @Test
    void transactionGetsEveryItemThatItHasRead() {
        List<String> jobs = Stream.of("a", "b", "c", "d", "e", "f", "g")
                .map(id -> "queue/" + id)
                .toList();
        jobs.forEach(key -> client.put(key, key + "x".repeat(1_000_000)));
        TxnOp.Read all = TxnOp.get(Keys.prefix("queue/"));
        List<KeyItem> stored = client.list(Keys.prefix("queue/")).items();
        assertThat(client.txn(TxnRequest.of(all, all.limit(6))).reads().orElseThrow())
                .extracting(listing -> listing.items().size(), KeyListing::more)
                .containsExactly(tuple(7, false), tuple(6, true));

        TxnOutcome mixed = client.txn(TxnRequest.of(
                all,
                TxnOp.delete("queue/b"),
                TxnOp.put("queue/bb", "new"),
                all.keysOnly().limit(3),
                TxnOp.delete(Keys.range(Bytes.of("queue/c"), Bytes.of("queue/z"))),
                all));
        List<KeyListing> reads = mixed.reads().orElseThrow();
        assertThat(reads.get(0)).isEqualTo(new KeyListing(stored, mixed.revision() - 1, false));
        assertThat(reads.get(1).items())
                .extracting(item -> item.key() + "=" + item.value())
                .containsExactly("queue/a=", "queue/bb=", "queue/c=");
        assertThat(reads.get(1).more()).isTrue();
        assertThat(reads.get(2)).isEqualTo(client.list(Keys.prefix("queue/"), mixed.revision()));
        client.delete(Keys.prefix("queue/"));
    }

    @Test
    void transactionNamesTheConditionThatFailed() {
        TxnCondition absent = TxnCondition.absent("txn");
        TxnRequest create = TxnRequest.when(TxnCondition.absent("other"), absent)
                .then(TxnOp.put("txn", "v"))
                .otherwise(TxnOp.get(Keys.of("txn")));
        assertThat(client.txn(create).succeeded()).isTrue();
        TxnOutcome second = client.txn(create);
        assertThat(second.failedCondition()).contains(absent);
        KeyItem item = second.reads().orElseThrow().get(0).items().get(0);
        assertThat(client.txn(TxnRequest.when(
                                        TxnCondition.exists("txn"),
                                        TxnCondition.value("txn", "v"),
                                        TxnCondition.unchanged(item),
                                        TxnCondition.createRevision(
                                                Keys.of("txn"),
                                                TxnCondition.Is.LESS,
                                                second.revision() + 1),
                                        TxnCondition.lease(
                                                Keys.of("txn"), TxnCondition.Is.NOT_EQUAL, 1))
                                .then(TxnOp.delete(Keys.of("txn"))))
                        .deleted())
                .isEqualTo(1);
    }

    @Test
    void callbacksMayBlockOnTheSameClient() {
        List<CompletableFuture<Long>> sums = Stream.generate(() ->
                        client.async().get("sum").thenApply(item -> client.increment("sum", 1)))
                .limit(50)
                .toList();
        assertThat(sums).map(CompletableFuture::join).doesNotHaveDuplicates().contains(1L, 50L);
    }

    @Test
    void initialKeysComeFromOneRevisionInSeveralPages() throws Exception {
        for (int i = 10; i < 30; i++) {
            client.put(Bytes.of("big/" + i), Bytes.of(new byte[256 << 10]));
        }
        KeyWatch watch = client.watch(Keys.prefix("big/"), WatchOptions.initial());
        client.delete("big/29");
        assertThat(client.list(Keys.prefix("big/")).items()).hasSize(19);
        List<WatchBatch> pages = List.of(watch.next(), watch.next(), watch.next());
        assertThat(pages)
                .map(WatchBatch::kind)
                .containsExactly(
                        WatchBatch.Kind.INITIAL, WatchBatch.Kind.INITIAL, WatchBatch.Kind.SYNCED);
        assertThat(pages)
                .flatMap(WatchBatch::events)
                .map(KeyEvent::key)
                .hasSize(20)
                .isSorted();
        assertThat(watch.next().events()).singleElement().matches(KeyEvent::isDelete);
        long other = client.put("small", "");
        await().atMost(SOON)
                .until(
                        watch::next,
                        batch -> batch.kind() == WatchBatch.Kind.PROGRESS
                                && batch.revision() >= other);
        client.delete(Keys.prefix("big/"));
    }

    @Test
    void tenWaitersGetTheLockInOrderAndOneAtATime() throws Exception {
        HeldLock holder = client.lock("fifo");
        Deque<CompletableFuture<HeldLock>> waiters = new ArrayDeque<>();
        for (int i = 0; i < 10; i++) {
            waiters.add(client.async().lock("fifo", LockOptions.DEFAULT.holder("w" + i)));
            awaitQueue("fifo", i + 2);
        }
        for (int i = 0; i < 10; i++) {
            assertThat(waiters).noneMatch(CompletableFuture::isDone);
            holder.close();
            HeldLock next = waiters.remove().get();
            assertThat(next.token()).isGreaterThan(holder.token());
            assertThat(client.lockQueue("fifo").get(0).value()).hasToString("w" + i);
            holder = next;
        }
    }

    @Test
    void waiterThatGivesUpDoesNotPassOnTheLock() throws Exception {
        HeldLock holder =
                client.tryLock("busy", LockOptions.DEFAULT, Duration.ZERO).orElseThrow();
        assertThat(client.tryLock("busy", LockOptions.DEFAULT, Duration.ZERO)).isEmpty();
        awaitQueue("busy", 1);
        CompletableFuture<HeldLock> second = client.async().lock("busy");
        awaitQueue("busy", 2);
        CompletableFuture<HeldLock> third = client.async().lock("busy");
        awaitQueue("busy", 3);
        second.cancel(false);
        awaitQueue("busy", 2);
        assertThat(client.tryLock("busy", LockOptions.DEFAULT, Duration.ofMillis(200)))
                .isEmpty();
        assertThat(third).isNotDone();

        KeyItem place = client.lockQueue("busy").get(1);
        assertThat(client.revoke(place.lease())).isTrue();
        holder.close();
        assertThat(third.get().token())
                .as("the token after joining again")
                .isGreaterThan(place.createRevision());
    }

    @Test
    void brokenLockIsReportedAndItsWritesAreRefused() throws Exception {
        HeldLock lock = client.lock("broken");
        RaftdClient fenced = client.fenced(lock);
        fenced.put("guarded", "1");
        client.delete(lock.key());
        assertThat(lock.lost().get()).isEqualTo(LossReason.KEY_DELETED);
        for (Runnable write : List.<Runnable>of(
                () -> fenced.put("guarded", "2"),
                () -> fenced.increment("guarded", 1),
                () -> fenced.delete("guarded"),
                () -> fenced.delete(Keys.of("guarded")),
                () -> fenced.revoke(lock.id()),
                () -> fenced.compact(lock.token()))) {
            assertThatThrownBy(write::run)
                    .isInstanceOfSatisfying(
                            RaftdException.class,
                            e -> assertThat(e.isLockLost()).isTrue());
        }
        assertThat(fenced.get("guarded").orElseThrow().value()).hasToString("1");
    }

    @Test
    void revokedLeaseIsReported() throws Exception {
        HeldLease lease = client.lease(Duration.ofSeconds(4));
        client.revoke(lease.id());
        assertThat(lease.lost().get()).isEqualTo(LossReason.LEASE_GONE);
        assertThat(lease.release().get()).isFalse();
    }

    @Test
    void closingTheClientEndsItsLocksWaitersAndWatches() throws Exception {
        RaftdClient other = connect();
        LockOptions options = LockOptions.ttl(Duration.ofHours(1));
        HeldLock lock = other.lock("closing", options);
        CompletableFuture<HeldLock> waiter = other.async().lock("closing", options);
        CompletableFuture<Void> listening = other.watch(Keys.of("k")).forEach(event -> {});
        awaitQueue("closing", 2);
        other.close();
        assertThat(lock.lost().get()).isEqualTo(LossReason.RELEASED);
        assertThatThrownBy(waiter::get).hasRootCauseMessage("the client is closed");
        assertThat(listening).succeedsWithin(SOON);
        awaitQueue("closing", 0);
    }

    @Test
    void deposedLeaderIsInterruptedAndStandsAgain() throws Exception {
        BlockingQueue<HeldLock> terms = new LinkedBlockingQueue<>();
        Candidacy candidacy = client.elect("leader", LockOptions.DEFAULT, leadership -> {
            terms.add(leadership);
            new CountDownLatch(1).await();
        });
        HeldLock first = terms.take();
        client.delete(first.key());
        assertThat(terms.take().token()).isGreaterThan(first.token());
        candidacy.close();
        assertThat(candidacy.ended()).succeedsWithin(SOON);
        Candidacy failing = client.elect("leader", LockOptions.DEFAULT, leadership -> {
            throw new IOException("disk full");
        });
        assertThatThrownBy(failing.ended()::get).hasRootCauseMessage("disk full");
        awaitQueue("leader", 0);
    }

    @Test
    void watchThatNeverReadsIsCancelledWhile999OthersGoOn() throws Exception {
        List<KeyWatch> readers = Stream.generate(() -> client.async().watch(Keys.of("many/tick")))
                .limit(999)
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        try (Socket deaf = openRawWatch("many/")) {
            await().atMost(SOON).until(() -> status().getWatches() == 1000);
            while (status().getCancelledWatches() == 0) {
                for (int i = 0; i < 8; i++) {
                    client.put(Bytes.of("many/bulk"), Bytes.of(new byte[512 << 10]));
                }
                long tick = client.put("many/tick", "");
                for (KeyWatch reader : readers) {
                    WatchBatch batch;
                    do {
                        batch = reader.next();
                    } while (batch.events().isEmpty());
                    assertThat(batch.events()).map(KeyEvent::revision).containsExactly(tick);
                }
                client.compact(tick);
            }
            Response last = readUntilError(deaf);
            assertThat(last.getRejection().getCause()).isEqualTo(Rejection.Cause.SLOW_READER);
            assertThat(last.getMessage()).contains("read too slowly");
            readers.forEach(KeyWatch::close);
            await().atMost(SOON).until(() -> status().getWatches() == 0);
        }
    }

    private static Socket openRawWatch(String prefix) throws IOException {
        Socket socket = new Socket(cluster.port("n1").host(), cluster.port("n1").port());
        socket.setSoTimeout((int) SOON.toMillis());
        Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
        Request.Builder watch = Request.newBuilder();
        watch.getHistoryBuilder()
                .getWatchBuilder()
                .setKeys(Txns.span(KeyRange.prefix(Bytes.of(prefix).toByteArray())));
        socket.getOutputStream().write(Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY));
        assertThat(Welcome.parseFrom(readFrame(socket).header()).getNode()).isEqualTo("n1");
        socket.getOutputStream()
                .write(Frame.encode(FrameKind.REQUEST, 1, watch.build(), Frame.EMPTY));
        return socket;
    }

    /** Skips the WELCOME that follows a rise of the feature level. */
    private static Response readUntilError(Socket socket) throws IOException {
        Response response;
        do {
            Frame frame = readFrame(socket);
            response = frame.kind() == FrameKind.WELCOME
                    ? Response.getDefaultInstance()
                    : Response.parseFrom(frame.header());
        } while (response.getCode() == 0);
        return response;
    }

    /** Reads a frame that has no body. */
    private static Frame readFrame(Socket socket) throws IOException {
        FramePrefix prefix = FramePrefix.read(
                ByteBuffer.wrap(socket.getInputStream().readNBytes(FramePrefix.BYTES)),
                FrameLimits.ANSWER);
        return new Frame(prefix, socket.getInputStream().readNBytes(prefix.rest()), Frame.EMPTY);
    }
}
