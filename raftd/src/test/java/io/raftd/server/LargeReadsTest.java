package io.raftd.server;

import static io.raftd.kv.TestCommands.unconditional;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.acceptance.Case;
import io.raftd.keys.KeyRange;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.TransactionOp;
import io.raftd.kv.command.TransactionResult;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.read.Readers;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests native reads and watches whose results take many slices or many pages. */
class LargeReadsTest {
    private static final String ALL = "keys {key: 'k' end: 'l'}";

    private final ServerFixture server = new ServerFixture();
    private final DrivenStore store = new DrivenStore(server.store);
    private final EmbeddedChannel client = server.client();

    private static void send(EmbeddedChannel from, String text) throws IOException {
        from.writeInbound(ServerFixture.frame(
                1, TextFormat.parse(text, Request.class).toBuilder(), Frame.EMPTY));
    }

    private Response read(String text, ErrorCode code) throws IOException {
        send(client, text);
        server.read();
        return ServerFixture.expect(client, 1, code);
    }

    private long fill(int keys, int valueBytes) {
        long revision = 0;
        for (int i = 0; i < keys; i += 10) {
            revision = store.put(
                    valueBytes,
                    IntStream.range(i, i + 10)
                            .mapToObj(LargeReadsTest::key)
                            .toArray(String[]::new));
        }
        return revision;
    }

    private static String key(int number) {
        return "k" + (100_000 + number);
    }

    private long deleteAll() {
        var delete = new TransactionOp.Delete(KeyRange.prefix(new byte[] {'k'}), false);
        return ((TransactionResult) store.apply(unconditional(delete))).revision();
    }

    private void deleteAndCompact() {
        deleteAll();
        store.apply(new MvccCommand.Compact(store.put(1, "other")));
    }

    private static String range(int from, long revision) {
        return "txn {then {range {keys {key: '%s' end: 'l'} revision: %d hold: true count: true}}}"
                .formatted(key(from), revision);
    }

    @Test
    void listInPagesDoesNotDependOnTheHistory() throws IOException {
        long revision = fill(1000, 10_000);
        int listed = 0;
        for (boolean more = true; more; deleteAndCompact()) {
            var page = read(range(listed, listed == 0 ? 0 : revision), ErrorCode.OK)
                    .getTxn()
                    .getResults(0);
            assertThat(page.getItems(0).getKey().toStringUtf8()).isEqualTo(key(listed));
            assertThat(page.getCount()).isEqualTo(1000L - listed);
            listed += page.getItemsCount();
            more = page.getMore();
        }
        assertThat(listed).isEqualTo(1000);
        assertThat(server.services.readers().size()).isZero();
    }

    @Test
    void listThatStandsStillLosesItsRevision() throws IOException {
        long revision = fill(500, 10_000);
        read(range(0, 0), ErrorCode.OK);
        deleteAndCompact();
        for (int i = 0; i < 2; i++) {
            server.now += Readers.STALL_NS + 1;
            server.work();
        }
        assertThat(read(range(450, revision), ErrorCode.NOT_FOUND)
                        .getRejection()
                        .getCause())
                .isEqualTo(Rejection.Cause.COMPACTED);
    }

    @Test
    void scanContinuesAtItsRevisionUntilItsClientGoes() throws IOException {
        long revision = fill(100, 10_000);
        read("scan {prefix: 'k' hold: true}", ErrorCode.OK);
        deleteAndCompact();
        var page = read(
                        "scan {prefix: 'k' after: '%s' hold: true revision: %d}"
                                .formatted(key(49), revision),
                        ErrorCode.OK)
                .getPage();
        assertThat(page.getRevision()).isEqualTo(revision);
        assertThat(page.getKeys()).isEqualTo(100);
        assertThat(page.getItems(0).getKey().toStringUtf8()).isEqualTo(key(50));
        client.finishAndReleaseAll();
        assertThat(server.services.readers().size()).isZero();
    }

    @Test
    void largeReadsWaitForMemoryWhileSmallOnesGoOn() throws IOException {
        fill(500, 10_000);
        List<EmbeddedChannel> slow = Stream.generate(server::client).limit(30).toList();
        for (EmbeddedChannel each : slow) {
            requireNonNull(each.unsafe().outboundBuffer()).setUserDefinedWritability(1, false);
            send(each, "txn {then {range {" + ALL + "}}}");
            server.read();
        }
        assertThat(slow)
                .filteredOn(each -> !each.outboundMessages().isEmpty())
                .hasSizeBetween(1, 16);
        assertThat(read("txn {then {range {" + ALL + " limit: 1}}}", ErrorCode.OK)
                        .getTxn()
                        .getResults(0)
                        .getMore())
                .isTrue();
        for (EmbeddedChannel each : slow) {
            assertThat(ServerFixture.expect(each, 1, ErrorCode.OK)
                            .getTxn()
                            .getResults(0)
                            .getItemsList())
                    .hasSizeGreaterThan(400);
            each.finishAndReleaseAll();
            server.work();
        }
    }

    @Test
    void longComparisonTakesManyTurnsAndSeesOneRevision() throws IOException {
        long revision = fill(20_000, 1);
        send(
                client,
                "txn {compares {" + ALL
                        + " number: 1} then {txn {compares {keys {key: 'x'} number: 1}"
                        + " otherwise {range {" + ALL + " detail: NONE count: true}}}}}");
        Input.Read read = (Input.Read) server.inputs.remove();
        read.executor().execute(() -> read.reply().done(server.store.query(read.query())));
        assertThat(server.services.runTurn(0)).isTrue();
        store.put(1, key(19_999), key(20_000));
        server.work();
        var result = ServerFixture.expect(client, 1, ErrorCode.OK).getTxn();
        assertThat(result.hasFailedCompare()).isFalse();
        assertThat(result.getRevision()).isEqualTo(revision);
        assertThat(result.getResults(0).getTxn().hasFailedCompare()).isTrue();
        assertThat(result.getResults(0).getTxn().getResults(0).getCount()).isEqualTo(20_000);
    }

    @Test
    void keysOfALeaseAreListedInPages() throws IOException {
        store.apply(new MvccCommand.Grant(7, 5000));
        store.apply(new MvccCommand.Grant(8, 5000));
        for (int i = 0; i < 1100; i++) {
            byte[] key = (key(i) + "x".repeat(4000)).getBytes(UTF_8);
            store.apply(unconditional(
                    new TransactionOp.Put(key, new byte[0], TransactionOp.Expiry.LEASE, 7, false)));
        }
        LeaseList first = read("lease {read {id: 7 keys: true}}", ErrorCode.OK).getLeases();
        int listed = first.getLeases(0).getKeysCount();
        String last = first.getLeases(0).getKeys(listed - 1).toStringUtf8();
        LeaseList second = read(
                        "lease {read {id: 7 keys: true after_key: '" + last + "'}}", ErrorCode.OK)
                .getLeases();
        assertThat(List.of(first.getMore(), second.getMore())).containsExactly(true, false);
        assertThat(listed + second.getLeases(0).getKeysCount()).isEqualTo(1100);
        assertThat(read("lease {read {after_id: 7}}", ErrorCode.OK).getLeases().getLeasesList())
                .map(LeaseList.Entry::getId)
                .containsExactly(8L);
    }

    /** Returns the pages that a watch with old values gets for the deletion of all keys. */
    private List<Response> watchDeletion(boolean fragments) throws IOException {
        send(client, "history {watch {" + ALL + " previous: true fragments: " + fragments + "}}");
        ServerFixture.expect(client, 1, ErrorCode.OK);
        deleteAll();
        server.work();
        return Stream.generate(() -> ServerFixture.next(client))
                .takeWhile(Objects::nonNull)
                .map(ServerFixture::response)
                .toList();
    }

    @Test
    void watchWithoutFragmentsGetsARevisionInOneFrame() throws IOException {
        fill(200, 10_000);
        assertThat(watchDeletion(false))
                .map(page -> page.getChanges().getChangesCount())
                .containsExactly(200);
    }

    @Test
    void revisionAboveTheFrameLimitEndsAWatchWithoutFragments() throws IOException {
        fill(180, 100_000);
        assertThat(watchDeletion(false))
                .map(page -> page.getRejection().getCause())
                .containsExactly(Rejection.Cause.COMPACTED);
        assertThat(server.services.watches().size()).isZero();
    }

    @Test
    void revisionAboveTheFrameLimitArrivesInFragments() throws IOException {
        long revision = fill(180, 100_000) + 1;
        List<ChangePage> pages =
                watchDeletion(true).stream().map(Response::getChanges).toList();
        assertThat(pages.stream().mapToInt(ChangePage::getChangesCount).sum()).isEqualTo(180);
        assertThat(pages)
                .filteredOn(page -> !page.getFragment())
                .map(ChangePage::getThrough)
                .containsExactly(revision);
    }

    @Test
    void readOfTheHistorySplitsARevisionOnlyIfItMay() throws IOException {
        long before = fill(180, 100_000);
        long revision = deleteAll();
        String read = "history {read {" + ALL + " previous: true from: %d fragments: %b skip: %d}}";
        ChangePage whole = read(read.formatted(before, true, 0), ErrorCode.OK).getChanges();
        assertThat(List.of(whole.getChangesCount(), whole.getSkip())).containsExactly(10, 0);
        assertThat(whole.getThrough()).isEqualTo(before);
        read(read.formatted(revision, false, 0), ErrorCode.NOT_FOUND);
        int changes = 0;
        ChangePage page;
        do {
            page = read(read.formatted(revision, true, changes), ErrorCode.OK).getChanges();
            assertThat(page.getChangesCount()).isBetween(1, 11);
            changes += page.getChangesCount();
            assertThat(page.getSkip()).isEqualTo(changes % 180);
            assertThat(page.getThrough()).isEqualTo(changes < 180 ? before : revision);
        } while (page.getFragment());
        assertThat(changes).isEqualTo(180);
    }

    @Case("S55")
    @Test
    void pageOfChangesEndsBetweenRevisions() throws IOException {
        long first = store.put(300_000, "k1", "k2");
        store.put(1, "k3");
        ChangePage page = read("history {read {" + ALL + " fragments: true}}", ErrorCode.OK)
                .getChanges();
        assertThat(page.getChangesList())
                .map(change -> change.getItem().getModRevision())
                .containsExactly(first, first);
        assertThat(page.getThrough()).isEqualTo(first);
    }

    /** Returns the keys of a scan, with a bar after each page. */
    private String scan(String prefix, String after, int limit) throws IOException {
        StringJoiner keys = new StringJoiner(" ");
        String last = after;
        for (boolean more = true; more; keys.add("|")) {
            var page = read(
                            "scan {prefix: '%s' after: '%s' limit: %d}"
                                    .formatted(prefix, last, limit),
                            ErrorCode.OK)
                    .getPage();
            for (var item : page.getItemsList()) {
                last = item.getKey().toStringUtf8();
                keys.add(last);
            }
            more = page.getMore();
        }
        return keys.toString();
    }

    @Test
    void scanHasPagesOfAPrefixBehindAnyKey() throws IOException {
        store.put(1, "b", "ab", "abc", "a", "ac", "abd", "bb");
        assertThat(scan("ab", "", 0)).isEqualTo("ab abc abd |");
        assertThat(scan("ab", "", 2)).isEqualTo("ab abc | abd |");
        assertThat(scan("b", "", 1)).isEqualTo("b | bb |");
        assertThat(scan("c", "", 1)).isEqualTo("|");
        assertThat(scan("ab", "abb", 0)).isEqualTo("abc abd |");
        assertThat(scan("ab", "Z", 0)).isEqualTo("ab abc abd |");
        assertThat(scan("ab", "b", 0)).isEqualTo("|");
        send(client, "scan {limit: 4294967295}");
        ServerFixture.expect(client, 1, ErrorCode.INVALID);
    }

    @Test
    void pageOfAScanIsBoundedButHasAtLeastOneItem() throws IOException {
        store.put(100_000, "k1", "k2", "k3", "k5");
        store.put(300_000, "k4");
        assertThat(scan("k", "", 0)).isEqualTo("k1 k2 | k3 | k4 | k5 |");
    }
}
