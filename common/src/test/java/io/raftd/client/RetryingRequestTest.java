package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how one request is routed and retried, without sockets or a real clock. */
class RetryingRequestTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMEOUT = 5000 * MS;
    private static final ByteString CLUSTER = ByteString.copyFromUtf8("the cluster's id");
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 2);
    private static final Endpoint C = new Endpoint("c", 3);

    private final RoutingTable routes = new RoutingTable(List.of(A, B, C), ByteString.EMPTY, 1);
    private RetryingRequest request =
            new RetryingRequest(routes, RetryPolicy.WRITE, null, 0, TIMEOUT);
    private long now;

    @Test
    void dialsAllEndpointsAtOnce() {
        assertThat(dials()).containsExactly(A, B, C);
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
    }

    @Test
    void usesTheFirstOpenConnectionWhenNoLeaderIsKnown() {
        dials();
        open(B, "b", null);
        expectSend(B);
    }

    @Test
    void waitsAMomentForTheLeaderThatIsBeingDialled() {
        dials();
        open(B, "b", "c");
        assertThat(request.next(now)).isEqualTo(new RequestStep.Wait(RetryingRequest.LEADER_WAIT));
        now = 3 * MS;
        open(C, "c", "c");
        expectSend(C);
    }

    @Test
    void asksOthersWhenTheLeaderCannotBeReachedInAMoment() {
        dials();
        open(B, "b", "c");
        now = RetryingRequest.LEADER_WAIT;
        expectSend(B);
    }

    @Test
    void readsDoNotWaitForTheLeader() {
        begin(RetryPolicy.READ);
        dials();
        open(B, "b", "c");
        expectSend(B);
    }

    @Test
    void dialsALeaderThatWasNotAmongTheEndpoints() {
        dials();
        routes.failed(B, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        routes.failed(C, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        open(A, "a", "d");
        assertThat(dials()).containsExactly(new Endpoint("d", 4));
    }

    @Test
    void sendsNoWriteToMembersThatOnlyAPossibleCopyHasNamed() {
        Endpoint original = openCopyThatNames("d");
        send(A);
        answer(A, ErrorCode.NO_LEADER, null);
        assertThat(dials()).containsExactly(B, C);

        // A request for the status connects to it.
        open(original, "d", "d");
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);

        request.askUnconfirmed(true);
        expectSend(original);
    }

    @Test
    void followsAMovedNodeOnceItNamesALeader() {
        Endpoint leader = openCopyThatNames("d");
        send(A);
        answer(A, ErrorCode.NOT_LEADER, "d");
        assertThat(dials()).contains(leader);
    }

    private Endpoint openCopyThatNames(String other) {
        Welcome.Builder welcome = Welcome.newBuilder().setNode("a");
        routes.opened(A, welcome.addUnconfirmedMembers(member(other)).build(), now);
        return Endpoint.parse(member(other).getAddress());
    }

    @Test
    void followsTheHintOfANodeThatDoesNotLead() {
        openAll(null);
        send(A);
        answer(A, ErrorCode.NOT_LEADER, "c");
        send(C);
        answer(C, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @Test
    void interimResponseRestartsTheTimeoutAndSettlesNothing() {
        openAll("a");
        send(A);
        now = TIMEOUT - MS;
        Response interim = Response.newBuilder().setInterim(true).build();
        assertThat(request.isLastAnswer(interim)).isFalse();
        request.answered(A, interim, new byte[0], now);
        assertThat(request.next(TIMEOUT + MS)).isInstanceOf(RequestStep.Wait.class);
        now += TIMEOUT;
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void triesAllNodesWithBackoffWhileThereIsNoLeader() {
        openAll(null);
        for (Endpoint each : List.of(A, B, C)) {
            send(each);
            answer(each, ErrorCode.NO_LEADER, null);
        }
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            RequestStep.Wait wait = (RequestStep.Wait) request.next(now);
            waits.add(wait.until() - now);
            now = wait.until();
            RequestStep.Send send = (RequestStep.Send) request.next(now);
            request.sent(send.to(), now);
            answer(send.to(), ErrorCode.NO_LEADER, null);
        }
        assertThat(waits.get(0)).isBetween(10 * MS, 20 * MS);
        assertThat(waits).allMatch(wait -> wait > 0 && wait <= 250 * MS);
        assertThat(now).isGreaterThan(1000 * MS);
    }

    @ParameterizedTest
    @ValueSource(longs = {400, 5000})
    void doesNotRetryARefusedWriteNearItsDeadline(long timeout) {
        request = new RetryingRequest(routes, RetryPolicy.WRITE, null, 0, timeout * MS);
        openAll(null);
        send(A);
        answer(A, ErrorCode.NO_LEADER, null);
        now = timeout * MS - Math.min(250, timeout / 4) * MS;
        send(B);
        answer(B, ErrorCode.NO_LEADER, null);
        for (now++; now < timeout * MS; ) {
            RequestStep step = request.next(now);
            assertThat(step).isInstanceOf(RequestStep.Wait.class);
            now = ((RequestStep.Wait) step).until();
        }
        expectEnd(ErrorCode.NO_LEADER);
    }

    @Test
    void retriesReadsAndUnresolvedWritesUntilTheDeadline() {
        begin(RetryPolicy.READ);
        openAll(null);
        send(A);
        answer(A, ErrorCode.NO_LEADER, null);
        now = TIMEOUT - 1;
        send(B);
        now = 0;
        begin(RetryPolicy.WRITE);
        send(A);
        answer(A, ErrorCode.UNKNOWN_OUTCOME, null);
        now = TIMEOUT - 1;
        send(B);
    }

    @Test
    void backsOffInARedirectLoop() {
        openAll(null);
        int sends = 0;
        while (now < TIMEOUT) {
            RequestStep step = request.next(now);
            if (step instanceof RequestStep.Send send) {
                sends++;
                request.sent(send.to(), now);
                answer(send.to(), ErrorCode.NOT_LEADER, send.to().equals(A) ? "b" : "a");
            } else if (step instanceof RequestStep.Wait wait) {
                now = wait.until();
            }
        }
        assertThat(sends).isBetween(10, 150);
        expectEnd(ErrorCode.NO_LEADER);
    }

    @Test
    void timeoutWithoutLeaderIsADefiniteFailure() {
        openAll(null);
        send(A);
        answer(A, ErrorCode.NO_LEADER, null);
        now = TIMEOUT;
        expectEnd(ErrorCode.NO_LEADER);
        assertThat(request.outcome().message()).contains("; nothing changed");
    }

    @Test
    void reportsTheCauseForEachUnreachableEndpoint() {
        dials();
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        routes.failed(B, ErrorCode.UNREACHABLE, Advice.of("unknown host"), now);
        now = TIMEOUT;
        expectEnd(ErrorCode.UNREACHABLE);
        assertThat(request.outcome().causes())
                .containsExactly(
                        new EndpointCause(A, "connection refused"),
                        new EndpointCause(B, "unknown host"),
                        new EndpointCause(C, "no answer yet"));
    }

    @Test
    void reconnectsWithBackoff() {
        dials();
        long last = 0;
        for (int i = 0; i < 6; i++) {
            routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
            RequestStep.Wait wait = (RequestStep.Wait) request.next(now);
            last = wait.until() - now;
            assertThat(last).isBetween(10 * MS, 250 * MS);
            now = wait.until();
            while (request.next(now) instanceof RequestStep.Wait more) {
                now = more.until();
            }
            assertThat(dials()).containsExactly(A);
        }
        assertThat(last).isGreaterThan(100 * MS);
    }

    @Test
    void retryResolvesALostWrite() {
        openAll("a");
        send(A);
        request.lost(A, true, Advice.of("connection reset"), now);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        send(B);
        answer(B, ErrorCode.NOT_LEADER, "c");
        send(C);
        answer(C, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @Test
    void failedCompareResolvesALostWrite() {
        openAll("a");
        send(A);
        request.lost(A, true, Advice.of("connection reset"), now);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        send(B);
        answer(B, ErrorCode.COMPARE_FAILED, null);
        expectEnd(ErrorCode.COMPARE_FAILED);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            mode = Mode.EXCLUDE,
            names = {"OK", "COMPARE_FAILED", "NOT_FOUND"})
    void otherErrorsLeaveALostWriteUnknown(ErrorCode code) {
        openAll("a");
        send(A);
        request.lost(A, true, Advice.of("connection reset"), now);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        send(B);
        answer(B, code, null);
        now = TIMEOUT;
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(request.outcome().message()).isNotEmpty();
    }

    @Test
    void aWriteLostBeforeItWasSentIsNotUnknown() {
        openAll("a");
        send(A);
        request.lost(A, false, Advice.of("broken pipe"), now);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("broken pipe"), now);
        send(B);
        answer(B, ErrorCode.NO_LEADER, null);
        now = TIMEOUT;
        expectEnd(ErrorCode.NO_LEADER);
    }

    @Test
    void silentNodeLeavesAWriteUnknownAndAReadUnreachable() {
        openAll("a");
        send(A);
        now = TIMEOUT;
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(request.outcome().causes()).contains(new EndpointCause(A, "no answer"));

        now = 0;
        begin(RetryPolicy.READ);
        send(A);
        now = TIMEOUT;
        expectEnd(ErrorCode.UNREACHABLE);
        assertThat(request.outcome().message()).isEqualTo("no answer within 5 s");
    }

    @Test
    void retriesALostRead() {
        begin(RetryPolicy.READ);
        openAll("a");
        send(A);
        request.lost(A, true, Advice.of("connection reset"), now);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        send(B);
        answer(B, ErrorCode.NO_QUORUM, null);
        now = TIMEOUT;
        expectEnd(ErrorCode.NO_QUORUM);
    }

    @Test
    void triesOtherNodesWhenTheLeaderIsSilent() {
        openAll("a");
        send(A);
        assertThat(request.next(now)).isEqualTo(new RequestStep.Wait(RetryingRequest.HEDGE_DELAY));
        now = RetryingRequest.HEDGE_DELAY;
        send(B);
        answer(B, ErrorCode.NOT_LEADER, "c");
        send(C);
        answer(C, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @Test
    void refusalWithAnAttemptPendingGivesUnknownOutcome() {
        openAll("a");
        send(A);
        now = RetryingRequest.HEDGE_DELAY;
        send(B);
        answer(B, ErrorCode.REFUSED, null);
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void acceptsTheAnswerToAnEarlierAttempt() {
        openAll("a");
        send(A);
        now = RetryingRequest.HEDGE_DELAY;
        send(B);
        answer(A, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @Test
    void retriesWhenTheLeaderReportsUnknownOutcome() {
        openAll("a");
        send(A);
        answer(A, ErrorCode.UNKNOWN_OUTCOME, null);
        send(B);
        answer(B, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @Test
    void doesNotRetryALostNonIdempotentRequest() {
        begin(RetryPolicy.ONCE);
        openAll("a");
        send(A);
        now = RetryingRequest.HEDGE_DELAY;
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
        request.lost(A, true, Advice.of("connection reset"), now);
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void nonIdempotentRequestFollowsARedirect() {
        begin(RetryPolicy.ONCE);
        openAll(null);
        send(A);
        answer(A, ErrorCode.NOT_LEADER, "b");
        send(B);
        answer(B, ErrorCode.UNKNOWN_OUTCOME, null);
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
    }

    @Test
    void retriesAnIdempotentRequestUntilItSucceeds() {
        begin(RetryPolicy.IDEMPOTENT);
        openAll("a");
        send(A);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        request.lost(A, true, Advice.of("connection reset"), now);
        send(B);
        answer(B, ErrorCode.NOT_LEADER, "c");
        send(C);
        answer(C, ErrorCode.OK, null);
        expectEnd(ErrorCode.OK);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"REFUSED", "NOT_FOUND", "INVALID"})
    void refusalLeavesALostIdempotentRequestUnknown(ErrorCode code) {
        begin(RetryPolicy.IDEMPOTENT);
        openAll("a");
        send(A);
        routes.failed(A, ErrorCode.UNREACHABLE, Advice.of("connection reset"), now);
        request.lost(A, true, Advice.of("connection reset"), now);
        send(B);
        answer(B, code, null);
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {
                "OK",
                "FAILED",
                "REFUSED",
                "NOT_FOUND",
                "COMPARE_FAILED",
                "DENIED",
                "CORRUPT",
                "TOO_LARGE",
                "INVALID",
                "MISMATCH",
                "STATE_FULL"
            })
    void aDefiniteAnswerIsFinal(ErrorCode code) {
        for (RetryPolicy policy : RetryPolicy.values()) {
            begin(policy);
            openAll("a");
            send(A);
            answer(A, code, null);
            expectEnd(code);
            assertThat(request.outcome().response().getCode()).isEqualTo(code.number());
            assertThat(request.outcome().causes()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"NO_LEADER", "NO_QUORUM", "NOT_LEADER", "BUSY", "NO_SPACE"})
    void retriesTransientErrorsUntilTheTimeout(ErrorCode code) {
        for (RetryPolicy policy : RetryPolicy.values()) {
            now = 0;
            begin(policy);
            openAll("a");
            send(A);
            answer(A, code, null);
            assertThat(request.next(now)).isInstanceOf(RequestStep.Send.class);
            now = TIMEOUT;
            expectEnd(code == ErrorCode.NOT_LEADER ? ErrorCode.NO_LEADER : code);
        }
    }

    @Test
    void unrecognizedCodeLeavesAWriteUnknown() {
        openAll("a");
        send(A);
        request.answered(A, Response.newBuilder().setCode(99).build(), Frame.EMPTY, now);
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
        begin(RetryPolicy.READ);
        send(A);
        request.answered(A, Response.newBuilder().setCode(99).build(), Frame.EMPTY, now);
        expectEnd(ErrorCode.FAILED);
    }

    @Test
    void anExpiredSessionIsRenewedOnceIfNothingIsInDoubt() {
        openAll("a");
        send(A);
        answer(A, ErrorCode.SESSION_EXPIRED, null);
        assertThat(request.next(now)).isInstanceOf(RequestStep.Renew.class);
        send(A);
        answer(A, ErrorCode.SESSION_EXPIRED, null);
        expectEnd(ErrorCode.SESSION_EXPIRED);
    }

    @Test
    void failsImmediatelyWhenAllNodesDenyAccess() {
        dials();
        routes.failed(A, ErrorCode.DENIED, Advice.of("who are you"), now);
        routes.failed(B, ErrorCode.DENIED, Advice.of("who are you"), now);
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
        routes.failed(C, ErrorCode.DENIED, Advice.of("who are you"), now);
        expectEnd(ErrorCode.DENIED);
        assertThat(request.outcome().message()).isEqualTo("who are you");
    }

    @Test
    void nextRequestReconnectsToNodesThatDeniedAccess() {
        for (Endpoint each : dials()) {
            routes.failed(each, ErrorCode.DENIED, Advice.of("who are you"), now);
        }
        expectEnd(ErrorCode.DENIED);
        now = 1000 * MS;
        begin(RetryPolicy.WRITE);
        assertThat(dials()).containsExactly(A, B, C);
    }

    @Test
    void oneNodeIsAskedByIdOrAddress() {
        for (String name : List.of("c", "c:3")) {
            request = new RetryingRequest(routes, RetryPolicy.READ, name, now, TIMEOUT);
            openAll("a");
            send(C);
            answer(C, ErrorCode.OK, null);
            expectEnd(ErrorCode.OK);
        }
    }

    @Test
    void reportsAnUnknownNodeAfterTryingAllEndpoints() {
        request = new RetryingRequest(routes, RetryPolicy.READ, "x", now, TIMEOUT);
        dials();
        open(A, "a", "a");
        open(B, "b", "a");
        assertThat(request.next(now)).isInstanceOf(RequestStep.Wait.class);
        routes.failed(C, ErrorCode.UNREACHABLE, Advice.of("connection refused"), now);
        dials();
        expectEnd(ErrorCode.NOT_FOUND);
        assertThat(request.outcome().message()).isEqualTo("no node 'x'; next: a or b");
        assertThat(request.outcome().causes()).map(EndpointCause::endpoint).containsExactly(C);
    }

    @Test
    void anInterruptEndsARequestThatWasNotSent() {
        dials();
        request.interrupted();
        expectEnd(ErrorCode.INTERRUPTED);
    }

    @Test
    void interruptLeavesASentWriteUnknown() {
        openAll("a");
        send(A);
        request.interrupted();
        expectEnd(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(request.outcome().message())
                .isEqualTo("interrupted after the request was sent; it may still take effect");
    }

    @Test
    void outcomeOfAFinishedRequestNeverChanges() {
        openAll("a");
        send(A);
        now = RetryingRequest.HEDGE_DELAY;
        send(B);
        answer(A, ErrorCode.OK, null);
        answer(B, ErrorCode.REFUSED, null);
        request.interrupted();
        expectEnd(ErrorCode.OK);
        assertThat(request.outcome().response().getMessage()).isEqualTo("said OK");
    }

    @Test
    void anInterruptDoesNotUndoAnAnswer() {
        openAll("a");
        send(A);
        answer(A, ErrorCode.OK, null);
        request.interrupted();
        expectEnd(ErrorCode.OK);
    }

    @Test
    void thereIsNoOutcomeBeforeTheEnd() {
        assertThatThrownBy(request::outcome).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void reconnectsIfTheOnlyNodeThatAnswersHasNoCluster() {
        dials();
        routes.opened(A, Welcome.newBuilder().setNode("joining").build(), now);
        for (int i = 0; i < 3; i++) {
            send(A);
            answer(A, ErrorCode.NO_LEADER, null);
            now += 250 * MS;
        }
        assertThat(request.next(now)).isEqualTo(new RequestStep.Redial(A));
        expectSend(A);
    }

    @Test
    void takesUpARelayOnlyForTheLeaderUntilThatTakesTooLong() {
        dials();
        routes.peer(A).connected(null);
        routes.opened(
                A,
                Welcome.newBuilder()
                        .setNode("a")
                        .setCluster(CLUSTER)
                        .setRelays(true)
                        .setLeader(member("e"))
                        .addMembers(member("d"))
                        .addMembers(member("e"))
                        .build(),
                now);
        assertThat(dials()).containsExactly(new Endpoint("e", 5));
        now = RetryingRequest.HEDGE_DELAY;
        send(A);
        assertThat(dials()).containsExactly(new Endpoint("d", 4));
    }

    private void begin(RetryPolicy policy) {
        request = new RetryingRequest(routes, policy, null, now, TIMEOUT);
    }

    private List<Endpoint> dials() {
        List<Endpoint> dialled = new ArrayList<>();
        while (request.next(now) instanceof RequestStep.Dial dial) {
            routes.dialing(dial.to(), now);
            dialled.add(dial.to());
        }
        return dialled;
    }

    private void openAll(@Nullable String leader) {
        open(A, "a", leader);
        open(B, "b", leader);
        open(C, "c", leader);
    }

    private void open(Endpoint endpoint, String node, @Nullable String leader) {
        Welcome.Builder welcome = Welcome.newBuilder().setNode(node).addMembers(member(node));
        if (leader != null) {
            welcome.setLeader(member(leader));
        }
        routes.opened(endpoint, welcome.build(), now);
    }

    /** Node "a" gets the address "a:1", node "b" gets "b:2", and so on. */
    private static MemberInfo member(String node) {
        return MemberInfo.newBuilder()
                .setNode(node)
                .setAddress(node + ":" + (node.charAt(0) - 'a' + 1))
                .build();
    }

    private void expectSend(Endpoint to) {
        assertThat(request.next(now)).isEqualTo(new RequestStep.Send(to));
    }

    private void send(Endpoint to) {
        expectSend(to);
        request.sent(to, now);
    }

    private void answer(Endpoint from, ErrorCode code, @Nullable String leader) {
        Response.Builder response =
                Response.newBuilder().setCode(code.number()).setMessage("said " + code);
        if (leader != null) {
            response.setLeader(member(leader));
        }
        request.answered(from, response.build(), Frame.EMPTY, now);
    }

    private void expectEnd(ErrorCode code) {
        assertThat(request.next(now)).isEqualTo(new RequestStep.End());
        assertThat(request.outcome().code()).isEqualTo(code);
    }
}
