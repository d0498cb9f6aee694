package io.raftd.etcd;

import io.raftd.etcd.rpc.EtcdIds;
import io.raftd.etcd.rpc.RpcApi;
import io.raftd.etcd.wire.AlarmRequest;
import io.raftd.etcd.wire.AlarmResponse;
import io.raftd.etcd.wire.AlarmType;
import io.raftd.etcd.wire.MemberListRequest;
import io.raftd.etcd.wire.MemberListResponse;
import io.raftd.etcd.wire.StatusResponse;
import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.security.Permissions;

import java.util.ArrayList;
import java.util.List;

/**
 * Serves the methods of etcd's API that report the cluster's members, this node's status and this
 * node's alarms.
 */
final class ClusterService {
    private ClusterService() {}

    static void memberList(EtcdCall call, MemberListRequest request) {
        if (request.getLinearizable()) {
            call.whenCurrent(() -> listMembers(call));
        } else {
            listMembers(call);
        }
    }

    private static void listMembers(EtcdCall call) {
        NodeStatus now = call.backend().status();
        Configuration members = now.membership().configuration();
        if (members == null || now.isAtUnrecordedAddress()) {
            call.fail(EtcdErrors.NO_LEADER);
            return;
        }
        String scheme = call.caller().credentials().secured() ? "https://" : "http://";
        MemberListResponse.Builder response =
                MemberListResponse.newBuilder().setHeader(call.backend().header());
        for (Member member : members.members()) {
            // A copy of an only voter leads at once, and must not name its original either.
            boolean alone = members.members().size() == 1 && member.replica().equals(now.self());
            String address = alone ? now.address() : member.address();
            response.addMembersBuilder()
                    .setID(EtcdIds.of(member.replica().disk()))
                    .setName(member.replica().node())
                    .addPeerURLs(scheme + address)
                    .addClientURLs(scheme + address)
                    .setIsLearner(!members.isVoter(member.replica()));
        }
        call.reply(response.build());
    }

    static void status(EtcdCall call) {
        NodeStatus now = call.backend().status();
        Configuration members = now.membership().configuration();
        // Never report a size of 0, because some clients divide by the size.
        long bytes = Math.max(1, now.machine().size().bytes());
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(call.backend().header())
                .setVersion(RpcApi.ETCD_VERSION)
                .setStorageVersion(RpcApi.ETCD_VERSION)
                .setDbSizeQuota(now.machine().size().maxBytes())
                .setDowngradeInfo(StatusResponse.DowngradeInfo.getDefaultInstance())
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setRaftIndex(now.log().commitIndex())
                .setRaftAppliedIndex(now.log().appliedIndex())
                .setRaftTerm(now.term())
                .setIsLearner(members != null && !members.isVoter(now.self()));
        ReplicaId leader = now.leader();
        if (leader == null) {
            response.addErrors(EtcdErrors.NO_LEADER.message());
        } else {
            response.setLeader(EtcdIds.of(leader.disk()));
        }
        for (AlarmType alarm : alarms(now)) {
            response.addErrors(
                    "memberID:" + response.getHeader().getMemberId() + " alarm:" + alarm);
        }
        call.reply(response.build());
    }

    /**
     * Lists this node's alarms. Clients cannot set or clear an alarm, because a raftd alarm is
     * active exactly as long as its cause exists.
     */
    static void alarm(EtcdCall call, AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.GET) {
            call.require(Permissions.Need.LOGIN, () -> listAlarms(call, request));
        } else {
            call.require(Permissions.Need.MANAGEMENT, () -> disarm(call, request));
        }
    }

    private static void disarm(EtcdCall call, AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.DEACTIVATE
                && alarms(call.backend().status()).isEmpty()) {
            call.reply(AlarmResponse.newBuilder()
                    .setHeader(call.backend().header())
                    .build());
        } else {
            call.fail(EtcdErrors.unimplemented(call.rpc().method().path()));
        }
    }

    private static void listAlarms(EtcdCall call, AlarmRequest request) {
        AlarmResponse.Builder response =
                AlarmResponse.newBuilder().setHeader(call.backend().header());
        for (AlarmType alarm : alarms(call.backend().status())) {
            if (request.getAlarm() == AlarmType.NONE || request.getAlarm() == alarm) {
                response.addAlarmsBuilder()
                        .setMemberID(response.getHeader().getMemberId())
                        .setAlarm(alarm);
            }
        }
        call.reply(response.build());
    }

    private static List<AlarmType> alarms(NodeStatus now) {
        List<AlarmType> alarms = new ArrayList<>();
        if (now.alarms().full() || now.machine().size().full()) {
            alarms.add(AlarmType.NOSPACE);
        }
        if (now.alarms().diverged()) {
            alarms.add(AlarmType.CORRUPT);
        }
        return alarms;
    }
}
