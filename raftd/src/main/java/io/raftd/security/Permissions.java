package io.raftd.security;

import com.google.protobuf.ByteString;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.ResponseOrBuilder;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Defines the role that each kind of client request needs, and checks that the caller has that
 * role.
 */
public final class Permissions {
    private static final Logger log = LoggerFactory.getLogger(Permissions.class);
    private static final String OUTSIDE_PREFIX = "outside the certificate's prefix";

    private Permissions() {}

    /** Returns the weakest role that may send the request. */
    public static AccessRole neededFor(Request request) {
        return switch (request.getOpCase()) {
            case STATUS,
                    BARRIER,
                    EVENTS_READ,
                    TRACE_READ,
                    ACTIVITY_READ,
                    LOG_STATS,
                    SNAPSHOT_LIST,
                    OP_NOT_SET -> AccessRole.MONITOR;
            // A reader may take a snapshot, because that is the first step of saving one.
            case GET, SCAN, SNAPSHOT_TAKE, SNAPSHOT_READ, BACKUP_MADE -> AccessRole.READER;
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT -> AccessRole.WRITER;
            case TXN -> Txns.writes(request.getTxn()) ? AccessRole.WRITER : AccessRole.READER;
            case LEASE -> request.getLease().hasRead() ? AccessRole.READER : AccessRole.WRITER;
            case HISTORY ->
                request.getHistory().hasCompact() ? AccessRole.WRITER : AccessRole.READER;
            // Only an admin may read the log and old snapshots, because they hold deleted values.
            case ARCHIVE_READ ->
                request.getArchiveRead().getPartCase() == ArchiveRead.PartCase.PART_NOT_SET
                        ? AccessRole.MONITOR
                        : AccessRole.ADMIN;
            case LOG_READ,
                    LOG_VERIFY,
                    DIAGNOSE,
                    TRANSFER,
                    CHANGE_MEMBERS,
                    MEMBER_MOVED,
                    RESTART_NOTICE,
                    RESTORE,
                    SNAPSHOT_SEND,
                    INJECT_FAULTS -> AccessRole.ADMIN;
        };
    }

    /** Works like {@link #refusal}, and records a refusal in the audit trail. */
    public static @Nullable String check(Caller caller, Request request) {
        String refusal = refusal(caller, request);
        if (refusal != null) {
            // The audit trail must not quote the key prefix, because clients with the monitor role
            // can read the trail but may not see keys.
            boolean roleSuffices = caller.role().includes(neededFor(request));
            String reason = roleSuffices ? OUTSIDE_PREFIX : refusal;
            // etcd's clients are told only "permission denied", so the log has to say why.
            if (caller.record(action(request), ErrorCode.DENIED, reason)) {
                log.warn("refused a request from {}: {}", caller.host(), reason);
            }
        }
        return refusal;
    }

    /**
     * Records in the audit trail that the store has refused the use of a lease outside the caller's
     * prefix. {@link #check} cannot detect this case, because only the store knows the keys of a
     * lease.
     */
    public static void auditAnswer(Caller caller, ResponseOrBuilder answer) {
        if (!caller.prefix().isEmpty()
                && answer.getRejection().getCause() == Rejection.Cause.OUTSIDE_PREFIX) {
            caller.record("lease change", ErrorCode.DENIED, OUTSIDE_PREFIX);
        }
    }

    /** Returns the reason for refusing the request, or null if the request is allowed. */
    public static @Nullable String refusal(Caller caller, Request request) {
        X509Certificate certificate = caller.certificate();
        if (certificate == null) {
            return null;
        }
        AccessRole needed = neededFor(request);
        if (!caller.role().includes(needed)) {
            return Advice.join(
                    Certificates.describe(certificate) + " has the role " + caller.role()
                            + ", but '" + action(request) + "' needs " + needed,
                    howToGet(needed, certificate));
        }
        if (needed != AccessRole.MONITOR
                && !caller.prefix().isEmpty()
                && !staysWithin(request, caller.prefix())) {
            String prefix = caller.prefix().toStringUtf8();
            return Advice.join(
                    Certificates.describe(certificate) + " allows only keys that start with '"
                            + prefix + "'",
                    stepWithin(prefix, request, needed));
        }
        return null;
    }

    private static String howToGet(AccessRole role, X509Certificate certificate) {
        return CertificateClaims.statesRole(certificate)
                ? "raftctl tls client DIR NAME --role " + role
                : "add \"" + Certificates.shortName(certificate) + "\" = \"" + role
                        + "\" under [roles] in each node's configuration file, and send SIGHUP";
    }

    /** Returns the next step for a caller whose request reaches beyond its prefix. */
    private static String stepWithin(String prefix, Request request, AccessRole needed) {
        String wider = "a certificate without --prefix: raftctl tls client DIR NAME --role ";
        return switch (request.getOpCase()) {
            case SCAN -> "raftctl kv scan " + ShellWord.of(prefix);
            case GET, PUT, DELETE, COMPARE_AND_SET, INCREMENT, TXN, HISTORY ->
                request.getHistory().hasCompact()
                        ? "use " + wider + needed
                        : "begin the key, prefix or lock name with " + ShellWord.of(prefix);
            default -> "use " + wider + needed;
        };
    }

    private static Stream<Txn.Op> operations(Txn txn) {
        return Stream.concat(txn.getThenList().stream(), txn.getOtherwiseList().stream());
    }

    private static boolean staysWithin(Request request, ByteString prefix) {
        // A fence makes a write conditional on a key. That key must be within the prefix, or must
        // be the key of a lock.
        ByteString fence = request.getFence().getKey();
        if (request.hasFence()
                && !fence.startsWith(prefix)
                && !fence.toStringUtf8().startsWith(LockKeys.PREFIX)) {
            return false;
        }
        HistoryOp history = request.getHistory();
        return switch (request.getOpCase()) {
            case TXN -> staysWithin(request.getTxn(), prefix);
            // Only the store knows the keys of a lease, so the store checks them.
            case LEASE -> true;
            case HISTORY ->
                switch (history.getKindCase()) {
                    case READ -> staysWithin(history.getRead().getKeys(), prefix);
                    case WATCH -> staysWithin(history.getWatch().getKeys(), prefix);
                    case ENABLE, CANCEL -> true;
                    case COMPACT, KIND_NOT_SET -> false;
                };
            default -> covers(prefix, scope(request));
        };
    }

    private static boolean staysWithin(Txn txn, ByteString prefix) {
        return txn.getComparesList().stream()
                        .allMatch(compare -> staysWithin(compare.getKeys(), prefix))
                && operations(txn).allMatch(op -> switch (op.getKindCase()) {
                    case RANGE -> staysWithin(op.getRange().getKeys(), prefix);
                    case PUT -> covers(prefix, op.getPut().getKey());
                    case DELETE -> staysWithin(op.getDelete().getKeys(), prefix);
                    case TXN -> staysWithin(op.getTxn(), prefix);
                    case KIND_NOT_SET -> false;
                });
    }

    private static boolean staysWithin(KeySpan keys, ByteString prefix) {
        return covers(prefix, ByteString.copyFrom(Txns.range(keys).commonPrefix()));
    }

    /**
     * Returns whether a certificate's prefix allows a key. The key must start with the prefix, or
     * must belong to a lock whose name starts with the prefix.
     */
    private static boolean covers(ByteString prefix, ByteString key) {
        return key.startsWith(prefix)
                || LockKeys.belongsTo(key.toByteArray(), prefix.toByteArray());
    }

    /**
     * Returns the common prefix of all keys that the request can touch. This method does not handle
     * transaction, lease or history requests.
     */
    private static ByteString scope(Request request) {
        return switch (request.getOpCase()) {
            case GET -> request.getGet().getKey();
            case SCAN -> request.getScan().getPrefix();
            case PUT -> request.getPut().getKey();
            case DELETE -> request.getDelete().getKey();
            case COMPARE_AND_SET -> request.getCompareAndSet().getKey();
            case INCREMENT -> request.getIncrement().getKey();
            default -> ByteString.EMPTY;
        };
    }

    /**
     * Describes a request for the audit trail, such as "member remove n2". The description never
     * contains a key or a value.
     */
    public static String action(Request request) {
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
}
