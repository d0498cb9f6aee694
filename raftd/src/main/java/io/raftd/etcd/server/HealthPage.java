package io.raftd.etcd.server;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.AlarmRequest;
import io.raftd.etcd.wire.AlarmResponse;
import io.raftd.etcd.wire.MemberListRequest;
import io.raftd.etcd.wire.StatusRequest;
import io.raftd.etcd.wire.StatusResponse;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code GET /health} as etcd does: a healthy node has no alarm, knows a leader, and can
 * read. The checks run with full access rights, so that the result does not depend on the caller's
 * rights.
 */
final class HealthPage {
    private static final String TIMEOUT = "5S";

    private final JsonCall page;
    private final List<String> parameters;
    private final boolean serializable;

    /** Creates the check for query parameters such as {@code exclude=NOSPACE}. */
    HealthPage(JsonCall page, List<String> parameters) {
        this.page = page;
        this.parameters = parameters;
        serializable = parameters.contains("serializable=true");
    }

    void check() {
        call(
                "/v3/maintenance/status",
                StatusRequest.getDefaultInstance(),
                status -> checkLeader((StatusResponse) status));
    }

    private void checkLeader(StatusResponse status) {
        if (status.getLeader() == 0 && !serializable) {
            answer("RAFT NO LEADER");
        } else {
            call(
                    "/v3/maintenance/alarm",
                    AlarmRequest.getDefaultInstance(),
                    alarms -> checkAlarms((AlarmResponse) alarms));
        }
    }

    private void checkAlarms(AlarmResponse alarms) {
        for (var member : alarms.getAlarmsList()) {
            if (!parameters.contains("exclude=" + member.getAlarm())) {
                answer("ALARM " + member.getAlarm());
                return;
            }
        }
        // Test reading by listing the members. Reading a key would switch on newer cluster features
        // (a higher feature level), which prevents a downgrade.
        call(
                "/v3/cluster/member/list",
                MemberListRequest.newBuilder().setLinearizable(!serializable).build(),
                members -> answer(""));
    }

    private void answer(String problem) {
        JsonObject body = new JsonObject();
        body.addProperty("health", Boolean.toString(problem.isEmpty()));
        body.addProperty("reason", problem);
        if (problem.isEmpty()) {
            page.page(HttpResponseStatus.OK, JsonCall.TEXT, body.toString());
        } else {
            page.page(HttpResponseStatus.SERVICE_UNAVAILABLE, JsonCall.TEXT, body + "\n");
        }
    }

    private void call(String path, Message request, Consumer<Message> next) {
        RpcServer server = page.connection.server;
        Step step = new Step(request, next);
        step.start(server.ownService, requireNonNull(server.jsonMethods.get(path)), TIMEOUT, 0);
        step.receive(Unpooled.EMPTY_BUFFER, true);
    }

    /** A unary call that the node makes to itself. */
    private final class Step extends IncomingCall {
        private final Message request;
        private final Consumer<Message> next;

        Step(Message request, Consumer<Message> next) {
            super(page.connection);
            this.request = request;
            this.next = next;
        }

        @Override
        public @Nullable String metadata(String name) {
            return null;
        }

        @Override
        Message decode(ByteBuf in) {
            return request;
        }

        @Override
        void writeResponse(Message response) {
            next.accept(response);
        }

        @Override
        PieceEncoder encoder(LargeMessage response) {
            throw new IllegalStateException(method().path() + " has no large response");
        }

        @Override
        void writeStatus(RpcStatus status) {
            release();
            if (!status.isOk()) {
                answer("RANGE ERROR:" + status.message());
            }
        }
    }
}
