package io.raftd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.command.MvccCommand;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Rejection.Cause;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.AuditTrail;
import io.raftd.security.Credentials;
import io.raftd.security.Rights;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.watch.Watches;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends transactions, lease requests and watches through a connection to a real store. */
class CoordinationRequestsTest {
    private final ServerFixture server = new ServerFixture();
    private final Watches watches = server.services.watches();
    private final DrivenStore store = new DrivenStore(server.store);
    private EmbeddedChannel client = server.client();

    private void send(long id, String text) throws IOException {
        client.writeInbound(ServerFixture.frame(
                id, TextFormat.parse(text, Request.class).toBuilder(), Frame.EMPTY));
    }

    private void turn() {
        for (Input input = server.inputs.poll(); input != null; input = server.inputs.poll()) {
            if (input instanceof Input.Propose write) {
                write.reply().done(store.apply(write.command()));
            } else if (input instanceof Input.Read read) {
                read.executor().execute(() -> read.reply().done(server.store.query(read.query())));
            }
        }
        server.work();
    }

    private Response call(String text, ErrorCode expected) throws IOException {
        send(1, text);
        turn();
        return ServerFixture.expect(client, 1, expected);
    }

    @Test
    void retryOfATransactionReportsItsOutcomeWithoutValues() throws IOException {
        store.put(3, "a");
        String delete = "session {high: 1 sequence: 1 first_incomplete: 1}"
                + " txn {then {delete {keys {key: 'a'} previous: true}}}";
        var first = call(delete, ErrorCode.OK).getTxn();
        assertThat(first.getResults(0).getItems(0).getValue()).hasSize(3);
        assertThat(first.getDeleted()).isOne();
        assertThat(call(delete, ErrorCode.OK).getTxn())
                .isEqualTo(
                        first.toBuilder().clearResults().setResultsOmitted(true).build());
    }

    @Test
    void compactionFailsOnlyIfAClientHasDroppedTheRevision() throws IOException {
        String compact = "session {high: 1 sequence: %d first_incomplete: 1}"
                + " history {compact {revision: %d}}";
        long noted = store.put(2000, "a");
        store.apply(new MvccCommand.LimitHistory(1000));
        store.put(1, "b");
        call(compact.formatted(1, noted), ErrorCode.OK);
        long newest = store.put(1, "b");
        call(compact.formatted(2, newest), ErrorCode.OK);
        call(compact.formatted(3, newest), ErrorCode.NOT_FOUND);
        call(compact.formatted(4, noted), ErrorCode.NOT_FOUND);
    }

    @Test
    void transactionThatPassesOverTheKeysManyTimesIsNotProposed() throws IOException {
        store.put(
                1,
                Stream.iterate(0, i -> i + 1).limit(1000).map(i -> "k" + i).toArray(String[]::new));
        String comparisons = "compares {keys {key: 'k' end: 'l'}}".repeat(60);
        String nested = ("then {txn {" + comparisons + "}}").repeat(60);
        send(1, "txn {" + nested + " then {put {key: 'a'}}}");
        assertThat(server.inputs).isEmpty();
        turn();
        assertThat(ServerFixture.expect(client, 1, ErrorCode.INVALID).getMessage())
                .contains("narrower ranges");
        send(2, "txn {" + comparisons + " then {put {key: 'a'}}}");
        assertThat(((Input.Propose) server.inputs.remove()).visits()).isBetween(60_000L, 61_000L);
    }

    @Test
    void invalidTransactionsChangeNothing() throws IOException {
        String put = " then {put {key: 'b'}}";
        for (String conflict : List.of(
                put,
                "then {delete {keys {key: 'a' end: 'c'}}}",
                "then {txn {otherwise {put {key: 'b'}}}}")) {
            assertThat(call("txn {" + put + conflict + "}", ErrorCode.INVALID)
                            .getRejection()
                            .getCause())
                    .isEqualTo(Cause.DUPLICATE_KEY);
            assertThat(call("txn {" + conflict + put + "}", ErrorCode.INVALID)
                            .getRejection()
                            .getCause())
                    .isEqualTo(Cause.DUPLICATE_KEY);
        }
        assertThat(call("txn {" + put.repeat(129) + "}", ErrorCode.INVALID)
                        .getRejection()
                        .getCause())
                .isEqualTo(Cause.TOO_MANY_OPERATIONS);
        for (String broken : List.of("", "put {}", "range {}", "put {key: 'a' ttl_ms: 0}")) {
            call("txn {" + put + " then {" + broken + "}}", ErrorCode.INVALID);
        }
        call("txn {" + put + " then {put {key: 'c' lease: 5}}}", ErrorCode.NOT_FOUND);
        call("txn {then {put {key: '" + "k".repeat(4097) + "'}}}", ErrorCode.TOO_LARGE);
        assertThat(server.services.store().totals().revision()).isOne();
    }

    @Test
    void eachClientHearsOnlyOfItsOwnRenewals() throws IOException {
        store.apply(new MvccCommand.Grant(7, 5000));
        send(1, "lease {renew {ids: 7}}");
        send(2, "lease {renew {ids: 8}}");
        send(3, "lease {renew {ids: 7}}");
        assertThat(server.inputs).hasSize(1);
        turn();
        assertThat(ServerFixture.expect(client, 1, ErrorCode.OK)
                        .getLeases()
                        .getLeases(0)
                        .getTtlMs())
                .isEqualTo(5000);
        assertThat(ServerFixture.expect(client, 2, ErrorCode.OK).getLeases().getLeasesList())
                .isEmpty();
        assertThat(ServerFixture.expect(client, 3, ErrorCode.OK).getLeases().getLeasesList())
                .hasSize(1);
    }

    @Test
    void watchEndsWhenItIsCancelledOrItsConnectionCloses() throws IOException {
        assertThat(call("history {watch {keys {key: 'a'}}}", ErrorCode.OK)
                        .getChanges()
                        .getThrough())
                .isOne();
        store.put(1, "a", "b");
        turn();
        assertThat(ServerFixture.expect(client, 1, ErrorCode.OK).getChanges().getChangesList())
                .hasSize(1);
        send(2, "history {cancel {request: 1}}");
        assertThat(ServerFixture.expect(client, 1, ErrorCode.OK).getChanges().getCancelled())
                .isTrue();
        send(3, "history {watch {keys {key: 'a'}}}");
        assertThat(watches.size()).isOne();
        client.finishAndReleaseAll();
        assertThat(watches.size()).isZero();
    }

    @Test
    void certificatesPrefixAndRoleHoldForEveryPartOfARequest() throws IOException {
        store.apply(new MvccCommand.Grant(7, 5000));
        call(
                "txn {then {put {key: 'web/a' lease: 7}} then {put {key: 'x' lease: 7}}}",
                ErrorCode.OK);
        connect(AccessRole.WRITER);
        for (String request : List.of(
                "txn {compares {keys {%s}}}",
                "txn {otherwise {txn {then {range {keys {%s}}}}}}",
                "txn {otherwise {delete {keys {%s}}}}",
                "history {read {keys {%s}}}")) {
            call(request.formatted("key: 'web/' end: 'web0'"), ErrorCode.OK);
            for (String outside :
                    List.of("key: 'x'", "key: 'web/' end: 'web1'", "key: 'web/' end: '\\0'")) {
                call(request.formatted(outside), ErrorCode.DENIED);
            }
        }
        assertThat(call("lease {read {id: 7 keys: true} prefix: 'x'}", ErrorCode.OK)
                        .getLeases()
                        .getLeases(0)
                        .getKeysList())
                .containsExactly(ServerFixture.bytes("web/a"));
        for (String request : List.of(
                "lease {revoke {id: 7}}",
                "history {compact {revision: 2}}",
                "history {watch {keys {key: 'x'}}}",
                "fence {key: 'x'} txn {then {put {key: 'web/a'}}}")) {
            call(request, ErrorCode.DENIED);
        }
        connect(AccessRole.READER);
        call("txn {otherwise {txn {then {put {key: 'web/a'}}}}}", ErrorCode.DENIED);
        call("lease {renew {ids: 7}}", ErrorCode.DENIED);
    }

    @Test
    void certificatesPrefixAppliesToTheNamesOfLocks() throws IOException {
        String own = "txn {then {put {key: '/raftctl/locks/web%2Fjob/7' lease: 7}}}";
        String other = "txn {then {put {key: '/raftctl/locks/web/8' lease: 8}}}";
        store.apply(new MvccCommand.Grant(7, 5000));
        store.apply(new MvccCommand.Grant(8, 5000));
        call(other, ErrorCode.OK);
        connect(AccessRole.WRITER);

        call(own, ErrorCode.OK);
        call("lease {revoke {id: 7}}", ErrorCode.OK);
        call(other, ErrorCode.DENIED);
        call("lease {revoke {id: 8}}", ErrorCode.DENIED);
    }

    @Test
    void aLeaseWithoutAnOwnerGoesByItsKeys() throws IOException {
        call("lease {grant {id: 7 ttl_ms: 5000} prefix: 'db/'}", ErrorCode.OK);
        call("txn {then {put {key: 'db/lock' lease: 7}}}", ErrorCode.OK);
        String attach = "then {txn {otherwise {put {key: 'web/a' lease: 7}}}}";
        call("txn {prefix: 'web/' " + attach + "}", ErrorCode.DENIED);
        connect(AccessRole.WRITER);
        call("txn {" + attach + "}", ErrorCode.DENIED);
        call("txn {prefix: 'db/' " + attach + "}", ErrorCode.DENIED);
    }

    @Test
    void aLeaseBelongsToThePrefixThatWasGrantedIt() throws IOException {
        call("lease {grant {id: 6 ttl_ms: 5000}}", ErrorCode.OK);
        call("lease {grant {id: 7 ttl_ms: 5000} prefix: 'db/'}", ErrorCode.OK);
        call("lease {renew {ids: 7} prefix: 'db/'}", ErrorCode.OK);
        connect(AccessRole.WRITER);
        call("lease {grant {id: 8 ttl_ms: 5000}}", ErrorCode.OK);
        for (String request : List.of(
                "txn {then {put {key: 'web/a' lease: %d}}}",
                "lease {renew {ids: %d}}", "lease {revoke {id: %d}}")) {
            assertThat(call("lease {read {}}", ErrorCode.OK).getLeases().getLeasesList())
                    .extracting(lease -> lease.getOwner().toStringUtf8())
                    .containsExactly("", "", "web/");
            call(request.formatted(7), ErrorCode.DENIED);
            call(request.formatted(8), ErrorCode.OK);
        }
    }

    @Test
    void aSnapshotKeepsTheOwnerOfALease() throws IOException {
        store.installAfter(() -> store.apply(
                new MvccCommand.Grant(7, 5000, ServerFixture.bytes("db/").toByteArray())));
        assertThat(store.local().reader().leases().owner(7)).asString().isEqualTo("db/");
    }

    @Test
    void revokingIfEmptySparesKeys() throws IOException {
        store.apply(new MvccCommand.Grant(7, 5000));
        call("txn {then {put {key: 'a' lease: 7}}}", ErrorCode.OK);
        call("lease {revoke {id: 7 if_empty: true}}", ErrorCode.COMPARE_FAILED);
        call("txn {then {delete {keys {key: 'a'}}}}", ErrorCode.OK);
        call("lease {revoke {id: 7 if_empty: true}}", ErrorCode.OK);
    }

    @Test
    void revokingIfEmptySparesAKeyWhosePutIsPending() throws IOException {
        store.apply(new MvccCommand.Grant(7, 5000));
        send(1, "txn {then {put {key: '" + "\\0".repeat(4096) + "' lease: 7}}}");
        send(2, "lease {revoke {id: 7 if_empty: true}}");
        turn();
        ServerFixture.expect(client, 1, ErrorCode.OK);
        ServerFixture.expect(client, 2, ErrorCode.COMPARE_FAILED);
        assertThat(server.services.store().totals().keys()).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "txn {prefix: '%s' then {txn {then {put {key: 'a' lease: 7}}}}}",
                "lease {prefix: '%s' revoke {id: 7}}",
                "lease {prefix: '%s' revoke {id: 7 if_empty: true}}"
            })
    void aPendingGrantProtectsItsLease(String request) throws IOException {
        send(1, "lease {grant {id: 7 ttl_ms: 5000} prefix: 'db/'}");
        send(2, "session {high: 1 sequence: 1 first_incomplete: 1}" + request.formatted("web/"));
        send(3, request.formatted("db/"));
        turn();
        ServerFixture.expect(client, 1, ErrorCode.OK);
        ServerFixture.expect(client, 2, ErrorCode.DENIED);
        ServerFixture.expect(client, 3, ErrorCode.OK);
        var snapshot = new ByteArrayOutputStream();
        server.store.view().writeTo(snapshot);
        assertThat(server.store
                        .read(new ByteArrayInputStream(snapshot.toByteArray()))
                        .digest())
                .as("a snapshot keeps the session's denial")
                .isEqualTo(server.store.digest());
    }

    @Test
    void silentWatchReportsProgressOnlyWhileThereIsALeader() throws IOException {
        call("history {watch {keys {key: 'a'} progress_ms: 60000}}", ErrorCode.OK);
        server.service.sweep(server.nanoTime());
        for (int revision = 2; revision < 4; revision++) {
            store.put(1, "b");
            turn();
            long later = server.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            server.leader = null;
            server.service.sweep(later);
            assertThat(ServerFixture.next(client)).isNull();
            server.leader = ServerFixture.N1;
            server.service.sweep(later);
            assertThat(ServerFixture.expect(client, 1, ErrorCode.OK)
                            .getChanges()
                            .getThrough())
                    .isEqualTo(revision);
        }
    }

    private void connect(AccessRole role) {
        X509Certificate certificate = CertificateAuthority.create(
                        CertificateAuthority.Validity.days(1))
                .certificate();
        client = new EmbeddedChannel(server.service.connection(new Credentials(
                "",
                true,
                new Credentials.Certified(certificate, null, Rights.of(role, "web/")),
                null,
                false,
                false,
                new AuditTrail((type, fields) -> {}, true))));
    }
}
