package io.raftd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.netty.channel.embedded.EmbeddedChannel;
import io.raftd.acceptance.Case;
import io.raftd.accounts.Accounts;
import io.raftd.kv.DrivenStore;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.TestLog;
import io.raftd.kv.command.MvccCommand;
import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.security.Credentials;
import io.raftd.security.Tokens;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Manages users through connections to a real store, whose turns the test decides. */
class UsersTest {
    /** That of some password. A real one would take a tenth of a second for each user. */
    private static final String HASH = "$2a$04$" + "a".repeat(53);

    private static final String PUT = "txn {then {put {key: 'a/k'}}}";

    private final ServerFixture server = new ServerFixture();
    private final DrivenStore store = new DrivenStore(server.store);
    private EmbeddedChannel root = server.client();
    private EmbeddedChannel ann = root;

    @BeforeEach
    void protect() throws IOException {
        server.commitIndex = 0;
        change("ADD_ROLE role: 'team'");
        change("GRANT_PERMISSION role: 'team'"
                + " permission {type: READWRITE keys {key: 'a/' end: 'a0'}}");
        change("GRANT_PERMISSION role: 'team' permission {type: WRITE keys {key: 'w'}}");
        change("GRANT_PERMISSION role: 'team' permission {type: READ keys {key: 'r'}}");
        for (String name : List.of("ann", "root")) {
            change("ADD_USER user: '%s' password_hash: '%s'".formatted(name, HASH));
        }
        change("GRANT_ROLE user: 'ann' role: 'team'");
        change("GRANT_ROLE user: 'root' role: 'root'");
        change("ENABLE");
        root = connect(token("root"));
        ann = connect(token("ann"));
    }

    private Accounts accounts() {
        return server.store.reader().accounts();
    }

    private String token(String user) {
        return Tokens.issue(user, Tokens.NEVER, accounts());
    }

    private boolean holds(String token) {
        return server.services
                        .authorizer()
                        .identify(Credentials.ANYONE.withToken(token))
                        .rights()
                != null;
    }

    private EmbeddedChannel connect(String token) {
        return new EmbeddedChannel(server.service.connection(Credentials.ANYONE.withToken(token)));
    }

    private static void send(EmbeddedChannel client, String text) throws IOException {
        client.writeInbound(ServerFixture.frame(
                1, TextFormat.parse(text, Request.class).toBuilder(), Frame.EMPTY));
    }

    private void turn() {
        do {
            for (Input input = server.inputs.poll(); input != null; input = server.inputs.poll()) {
                if (input instanceof Input.Propose write) {
                    write.reply().done(store.apply(write.command()));
                } else if (input instanceof Input.Read read) {
                    read.executor()
                            .execute(() -> read.reply().done(server.store.query(read.query())));
                } else if (input instanceof Input.ReadLog read) {
                    read.reply().done(List.of(new TestLog().noop()));
                }
            }
            server.work();
        } while (!server.inputs.isEmpty());
    }

    private Response call(EmbeddedChannel client, String text, ErrorCode expected)
            throws IOException {
        send(client, text);
        turn();
        return ServerFixture.expect(client, 1, expected);
    }

    private void change(String text) throws IOException {
        call(root, "auth_change {action: " + text + "}", ErrorCode.OK);
    }

    private void refused(String text, ErrorCode code) throws IOException {
        call(root, "auth_change {action: " + text + "}", code);
    }

    /** Sends a request of ann, and lets a change overtake it on its way through the node. */
    private void overtake(String request, String change) throws IOException {
        send(ann, request);
        Input held = server.inputs.remove();
        change(change);
        server.inputs.add(held);
        turn();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        txn {then {put {key: 'w'}}}                                    | OK
        txn {then {put {key: 'w' previous: true}}}                     | DENIED
        txn {then {delete {keys {key: 'w'}}}}                          | OK
        txn {then {delete {keys {key: 'w'} previous: true}}}           | DENIED
        txn {then {delete {keys {key: 'r'}}}}                          | DENIED
        txn {then {delete {keys {key: 'a/' end: 'a1'}}}}               | DENIED
        txn {compares {keys {key: 'r'}} then {put {key: 'w'}}}         | OK
        txn {compares {keys {key: 'w'}}}                               | DENIED
        txn {otherwise {put {key: 'r'}}}                               | DENIED
        txn {then {txn {then {txn {then {range {keys {key: 'w'}}}}}}}} | DENIED
        increment {key: 'w'}                                           | DENIED
        compare_and_set {key: 'w' absent: true}                        | DENIED
        fence {key: 'w'} txn {then {put {key: 'w'}}}                   | DENIED
        scan {prefix: 'a/'}                                            | OK
        scan {prefix: 'r'}                                             | DENIED
        history {watch {keys {key: 'a/' end: '\\0'}}}                  | DENIED
        history {compact {revision: 1}}                                | DENIED
        snapshot_take {}                                               | DENIED
        auth_read {user: 'ann'}                                        | OK
        auth_read {role: 'team'}                                       | OK
        auth_read {user: 'root'}                                       | DENIED
        auth_read {}                                                   | DENIED
        auth_change {action: DISABLE}                                  | DENIED
        caller {checked_at: 99} auth_change {action: ADD_ROLE}         | DENIED
        """)
    @Case("S59")
    void rangesMustCoverARequestWholly(String request, ErrorCode expected) throws IOException {
        call(ann, request, expected);
    }

    @Test
    void anonymousCallerIsToldToLogIn() throws IOException {
        assertThat(call(server.client(), "status {}", ErrorCode.DENIED)
                        .getRejection()
                        .getCause())
                .isEqualTo(Rejection.Cause.NO_LOGIN);
    }

    @Test
    void reachableNodeStaysClosedAfterAuthenticationIsTurnedOff() throws IOException {
        Credentials stranger = new Credentials("", true, null, null, false, true, null);
        EmbeddedChannel loggedIn =
                new EmbeddedChannel(server.service.connection(stranger.withToken(token("ann"))));
        call(loggedIn, PUT, ErrorCode.OK);
        change("DISABLE");
        call(loggedIn, PUT, ErrorCode.DENIED);
        assertThat(call(
                                new EmbeddedChannel(server.service.connection(stranger)),
                                "scan {}",
                                ErrorCode.DENIED)
                        .getMessage())
                .contains("requires a certificate");
        call(server.client(), PUT, ErrorCode.OK);
    }

    @Test
    void readerMaySaveNoSnapshotOnceThereAreUsers() throws IOException {
        change("GRANT_ROLE user: 'ann' role: 'reader'");
        call(ann, "scan {}", ErrorCode.OK);
        call(ann, "snapshot_read {}", ErrorCode.DENIED);
    }

    @Test
    @Case("S59")
    void writeThatARevocationOvertakesIsDroppedAndNotRemembered() throws IOException {
        String write = "session {high: 1 sequence: 1 first_incomplete: 1} " + PUT;
        overtake(write, "REVOKE_ROLE user: 'ann' role: 'team'");
        ServerFixture.expect(ann, 1, ErrorCode.BUSY);
        call(root, "get {key: 'a/k'}", ErrorCode.NOT_FOUND);
        call(ann, write, ErrorCode.DENIED);
        change("GRANT_ROLE user: 'ann' role: 'team'");
        overtake(write, "ADD_ROLE role: 'harmless'");
        ServerFixture.expect(ann, 1, ErrorCode.OK);
    }

    @Test
    void renewalThatARevocationOvertakesIsDropped() throws IOException {
        call(ann, "lease {grant {id: 7 ttl_ms: 9000}}", ErrorCode.OK);
        overtake("lease {renew {ids: 7}}", "DELETE_ROLE role: 'team'");
        ServerFixture.expect(ann, 1, ErrorCode.BUSY);
    }

    @Test
    @Case("S59")
    void readIsCheckedAgainWhenItsAnswerIsReady() throws IOException {
        overtake(
                "get {key: 'a/k'}",
                "REVOKE_PERMISSION role: 'team' permission {keys {key: 'a/' end: 'a0'}}");
        ServerFixture.expect(ann, 1, ErrorCode.DENIED);
    }

    @Test
    void denialWaitsForTheNewestRights() throws IOException {
        overtake("scan {}", "GRANT_ROLE user: 'ann' role: 'reader'");
        ServerFixture.expect(ann, 1, ErrorCode.OK);
    }

    @Test
    @Case("S59")
    void watchEndsBeforeTheFirstEventAfterItsRightHasGone() throws IOException {
        call(ann, "history {watch {keys {key: 'a/k'}}}", ErrorCode.OK);
        change("ADD_ROLE role: 'harmless'");
        assertThat(ann.isOpen()).isTrue();
        change("REVOKE_ROLE user: 'ann' role: 'team'");
        call(root, PUT, ErrorCode.OK);
        assertThat(ServerFixture.next(ann)).isNull();
        assertThat(ann.isOpen()).isFalse();
    }

    @Test
    void logIsNotShownBeforeItIsApplied() throws IOException {
        server.commitIndex = server.store.reader().appliedIndex() + 1;
        send(root, "log_read {from: 1}");
        turn();
        assertThat(ServerFixture.next(root)).isNull();
        store.apply(new MvccCommand.Expire());
        turn();
        ServerFixture.expect(root, 1, ErrorCode.OK);
    }

    @Test
    void nodeWithOutdatedRightsAnswersBusyUntilALeaderConfirmsThem() throws IOException {
        List<Long> saved = new ArrayList<>();
        server.services.authorizer().remember(accounts().restrictedAt() + 1, saved::add);
        server.leader = null;
        call(ann, "status {}", ErrorCode.OK);
        for (String request : List.of("scan {stale: true}", "log_read {from: 1}", "diagnose {}")) {
            send(root, request);
            turn();
            server.now += TimeUnit.SECONDS.toNanos(3);
            turn();
            ServerFixture.expect(root, 1, ErrorCode.BUSY);
        }
        server.leader = ServerFixture.N1;
        call(root, "scan {stale: true}", ErrorCode.OK);
        long confirmed = accounts().restrictedAt();
        change("DELETE_USER user: 'ann'");
        assertThat(saved).containsExactly(confirmed, accounts().revision());
    }

    @Test
    void newLeaderChangesNoMembersBeforeItHasAppliedItsTerm() throws IOException {
        call(root, "change_members {remove {node: 'n2'}}", ErrorCode.NO_LEADER);
    }

    @Test
    void leaseNeedsTheRightToAllItsKeys() throws IOException {
        call(ann, "lease {grant {id: 7 ttl_ms: 9000}}", ErrorCode.OK);
        call(ann, "lease {grant {id: 8 ttl_ms: 9000}}", ErrorCode.OK);
        call(ann, "txn {then {put {key: 'a/1' lease: 7}}}", ErrorCode.OK);
        call(
                root,
                "txn {then {put {key: 'r' lease: 7}} then {put {key: 'z' lease: 7}}}",
                ErrorCode.OK);
        call(ann, "txn {then {put {key: 'a/2' lease: 7}}}", ErrorCode.DENIED);
        call(ann, "lease {renew {ids: 7}}", ErrorCode.DENIED);
        call(ann, "lease {revoke {id: 7}}", ErrorCode.DENIED);
        assertThat(call(ann, "lease {read {id: 7 keys: true}}", ErrorCode.OK)
                        .getLeases()
                        .getLeases(0)
                        .getKeysList())
                .containsExactly(ServerFixture.bytes("a/1"), ServerFixture.bytes("r"));
        assertThat(call(ann, "lease {read {}}", ErrorCode.OK).getLeases().getLeasesList())
                .extracting(LeaseList.Entry::getId)
                .containsExactly(8L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET_PASSWORD user: 'ann'", "DELETE_USER user: 'ann'"})
    void loginEndsWithItsPassword(String change) throws IOException {
        String old = token("ann");
        assertThat(holds(old)).isTrue();
        assertThat(holds(old.replace(".616e6e.", ".726f6f74."))).isFalse();
        change(change);
        assertThat(holds(old)).isFalse();
        assertThat(ann.isOpen()).isFalse();
        assertThat(root.isOpen()).isTrue();
    }

    @Test
    void expiryIsSigned() {
        String token = Tokens.issue("ann", 1000, accounts());
        assertThat(List.of(Tokens.hasExpired(token, 999), Tokens.hasExpired(token, 1000)))
                .containsExactly(false, true);
        assertThat(holds(token)).isTrue();
        assertThat(holds(token.replaceFirst("1000", "0"))).isFalse();
    }

    @Test
    void rootStaysWhileAuthenticationIsOn() throws IOException {
        refused("DELETE_USER user: 'root'", ErrorCode.REFUSED);
        refused("REVOKE_ROLE user: 'root' role: 'root'", ErrorCode.REFUSED);
        refused("DELETE_ROLE role: 'root'", ErrorCode.REFUSED);
    }

    @Test
    void storedRoleHidesABuiltInOneThatNobodyHolds() throws IOException {
        change("ADD_ROLE role: 'admin'");
        change("GRANT_ROLE user: 'ann' role: 'admin'");
        call(ann, "scan {}", ErrorCode.DENIED);
        change("DELETE_ROLE role: 'admin'");
        call(ann, "scan {}", ErrorCode.DENIED);
        change("GRANT_ROLE user: 'ann' role: 'reader'");
        refused("ADD_ROLE role: 'reader'", ErrorCode.COMPARE_FAILED);
    }

    @Test
    void badInputChangesNothing() throws IOException {
        Accounts before = accounts();
        refused("ADD_USER user: '" + "x".repeat(256) + "'", ErrorCode.INVALID);
        refused("ADD_USER user: 'bob' password: '" + "x".repeat(73) + "'", ErrorCode.INVALID);
        refused("ADD_USER user: 'bob' password_hash: 'plain'", ErrorCode.INVALID);
        refused(
                "ADD_USER user: 'bob' password_hash: '" + HASH.replace("04", "16") + "'",
                ErrorCode.INVALID);
        refused(
                "GRANT_PERMISSION role: 'team' permission {keys {key: 'b' end: 'a'}}",
                ErrorCode.INVALID);
        assertThat(accounts()).isSameAs(before);
    }

    @Test
    void snapshotKeepsTheAccountsAndANewClusterGetsANewKey() throws IOException {
        String token = token("ann");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        server.store.view().writeTo(bytes);
        var loaded = (KeyValueStore)
                new KeyValueStore().read(new ByteArrayInputStream(bytes.toByteArray()));
        assertThat(loaded.digest()).isEqualTo(server.store.digest());
        assertThat(loaded.reader().accounts().encoded()).isEqualTo(accounts().encoded());

        server.store.forNewCluster(KeyValueStore.SKIPPED_REVISIONS, (_, ttlMs, _) -> ttlMs);
        assertThat(holds(token)).isFalse();
        turn();
        assertThat(holds(token)).isFalse();
        call(connect(token("ann")), PUT, ErrorCode.OK);
    }
}
