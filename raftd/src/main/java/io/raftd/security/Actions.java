package io.raftd.security;

import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotUpload;

import java.util.Locale;
import java.util.stream.Collectors;

/** Describes requests for the audit trail. */
public final class Actions {
    private Actions() {}

    /**
     * Describes a request for the audit trail, such as "member remove n2". The description never
     * contains a key or a value.
     */
    public static String of(Request request) {
        String action = switch (request.getOpCase()) {
            case CHANGE_MEMBERS ->
                (request.getChangeMembers().getDryRun() ? "plan " : "")
                        + change(request.getChangeMembers());
            case TRANSFER -> "leader transfer " + request.getTransfer().getTarget();
            case RESTART_NOTICE -> "restart " + request.getRestartNotice().getNode();
            case MEMBER_MOVED ->
                "member update " + member(request.getMemberMoved().getMember());
            case RESTORE -> "snapshot restore " + words(request.getRestore().getStepCase());
            case SNAPSHOT_SEND ->
                "snapshot install " + request.getSnapshotSend().getNode();
            case SNAPSHOT_CONFIRM -> "snapshot install --from";
            case SNAPSHOT_UPLOAD ->
                (request.getSnapshotUpload().getStep() == SnapshotUpload.Step.PLAN ? "plan " : "")
                        + "snapshot upload";
            case AUTH_CHANGE -> change(request.getAuthChange());
            default -> words(request.getOpCase());
        };
        return action.substring(0, Math.min(action.length(), 400)).strip();
    }

    private static String change(ChangeMembers change) {
        return switch (change.getChangeCase()) {
            case ADD_LEARNER -> "member add " + member(change.getAddLearner().getMember());
            case PROMOTE -> "member promote " + change.getPromote().getNode();
            case DEMOTE -> "member demote " + change.getDemote().getNode();
            case REMOVE -> "member remove " + change.getRemove().getNode();
            case REPLACE ->
                "member replace " + change.getReplace().getOld().getNode() + " "
                        + change.getReplace().getNew().getNode();
            case UPDATE ->
                "member update " + change.getUpdate().getMember().getNode() + " "
                        + change.getUpdate().getAddress();
            case RECONFIGURE ->
                change.getReconfigure().getVotersList().stream()
                        .map(seat -> seat.getMember().getNode())
                        .collect(Collectors.joining(",", "member reconfigure ", ""));
            case SET_LEASE -> change.getSetLease().hasLease() ? "read-lease on" : "read-lease off";
            case RAISE_LEVEL -> "feature-level raise " + change.getRaiseLevel();
            case CHANGE_NOT_SET -> "member";
        };
    }

    private static String member(MemberInfo member) {
        return member.getNode() + " " + member.getAddress();
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String change(AuthChange change) {
        return String.join(" ", words(change.getAction()), change.getUser(), change.getRole())
                .replace("  ", " ");
    }
}
