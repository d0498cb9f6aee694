package io.raftd.security;

import com.google.protobuf.ByteString;
import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.AuthChange;
import io.raftd.protocol.wire.AuthRead;
import io.raftd.protocol.wire.HistoryOp;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.ResponseOrBuilder;
import io.raftd.protocol.wire.SnapshotUpload;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for what a caller may do. They are the same in every protocol. */
public final class Permissions {
    private static final String OUTSIDE_PREFIX = "outside the certificate's prefix";
    private static final String OUTSIDE_ROLES = "outside the user's roles";

    private Permissions() {}

    /** What a call needs that names no keys. Some need more once there are users. */
    public enum Need {
        LOGIN(AccessRole.MONITOR, AccessRole.MONITOR),
        MANAGEMENT(AccessRole.MONITOR, AccessRole.ADMIN),

        /** Snapshots have all keys, and the hashes of the passwords. */
        WHOLE_STATE(AccessRole.READER, AccessRole.ADMIN);

        private final AccessRole withoutUsers;
        private final AccessRole withUsers;

        Need(AccessRole withoutUsers, AccessRole withUsers) {
            this.withoutUsers = withoutUsers;
            this.withUsers = withUsers;
        }

        AccessRole role(Accounts accounts) {
            return accounts.users().isEmpty() ? withoutUsers : withUsers;
        }
    }

    /** Returns the weakest role that may send the request, whatever its keys. */
    public static AccessRole neededFor(Request request, Accounts accounts) {
        return switch (request.getOpCase()) {
            case STATUS,
                    BARRIER,
                    EVENTS_READ,
                    TRACE_READ,
                    ACTIVITY_READ,
                    LOG_STATS,
                    SNAPSHOT_LIST,
                    OP_NOT_SET -> AccessRole.MONITOR;
            case GET, SCAN -> AccessRole.READER;
            // Taking a snapshot is the first step of saving one.
            case SNAPSHOT_TAKE, SNAPSHOT_READ, BACKUP_MADE -> Need.WHOLE_STATE.role(accounts);
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT -> AccessRole.WRITER;
            case TXN, LEASE, HISTORY -> writes(request) ? AccessRole.WRITER : AccessRole.READER;
            // Only an admin may read the log and old snapshots, because they hold deleted values.
            case ARCHIVE_READ -> readsFiles(request) ? AccessRole.ADMIN : AccessRole.MONITOR;
            case AUTH_READ -> Need.MANAGEMENT.role(accounts);
            case AUTH_CHANGE ->
                request.getAuthChange().getAction() == AuthChange.Action.DISABLE
                        ? Need.MANAGEMENT.role(accounts)
                        : AccessRole.ADMIN;
            case LOG_READ,
                    LOG_VERIFY,
                    DIAGNOSE,
                    MESSAGES_READ,
                    TRANSFER,
                    CHANGE_MEMBERS,
                    MEMBER_MOVED,
                    RESTART_NOTICE,
                    RESTORE,
                    SNAPSHOT_SEND,
                    SNAPSHOT_CONFIRM,
                    SNAPSHOT_UPLOAD,
                    INJECT_FAULTS -> AccessRole.ADMIN;
        };
    }

    /** Returns whether a transaction, or a request on leases or the history, changes the store. */
    public static boolean writes(Request request) {
        return request.hasTxn() && Txns.writes(request.getTxn())
                || request.hasLease() && !request.getLease().hasRead()
                || request.getHistory().hasCompact();
    }

    /** Returns whether the answer has bytes of the log or of a snapshot. */
    public static boolean readsFiles(Request request) {
        return request.hasLogRead()
                || request.hasSnapshotRead()
                || request.getArchiveRead().getPartCase() != ArchiveRead.PartCase.PART_NOT_SET;
    }

    /** Returns the request whose rule applies to a watch on these keys. */
    public static Request watch(KeySpan keys) {
        return Request.newBuilder()
                .setHistory(HistoryOp.newBuilder()
                        .setWatch(HistoryOp.Watch.newBuilder().setKeys(keys)))
                .build();
    }

    /** Returns whether the audit trail gets this request even if it is allowed. */
    public static boolean isAudited(Caller caller, Request request) {
        return neededFor(request, caller.accounts()) == AccessRole.ADMIN
                && !request.hasAuthRead()
                && !request.hasSnapshotRead()
                && !request.hasSnapshotConfirm()
                && request.getSnapshotUpload().getStep() != SnapshotUpload.Step.CONTINUE
                && !caller.credentials().forwards();
    }

    /** Returns why the caller may not make a call that names no keys, or null if it may. */
    public static @Nullable Denial denial(Caller caller, Need need, String action) {
        if (need != Need.LOGIN && mustWait(caller, need == Need.WHOLE_STATE)) {
            return Denial.OLD_RIGHTS;
        }
        Rights rights = caller.rights();
        if (rights == null) {
            return unknown(caller, action);
        }
        AccessRole needed = need.role(caller.accounts());
        return rights.include(needed) ? null : lacksRole(caller, rights, needed, action);
    }

    /** Returns why the caller may not send the request, or null if it may. */
    public static @Nullable Denial denial(Caller caller, Request request) {
        if (caller.provisional() && !request.hasStatus() && mustWait(caller, readsFiles(request))) {
            return Denial.OLD_RIGHTS;
        }
        Rights rights = caller.rights();
        if (rights == null) {
            return unknown(caller, Actions.of(request));
        }
        AccessRole needed = neededFor(request, caller.accounts());
        if (rights.include(needed)
                || staysWithin(request, rights)
                || request.hasAuthRead() && isOwn(request.getAuthRead(), caller)
                // The member that forwards it has checked its client.
                || request.hasAuthChange() && caller.credentials().forwards()) {
            return null;
        }
        if (rights.isUser() && namesKeys(request)) {
            return new Denial(
                    Rejection.Cause.UNSPECIFIED,
                    Actions.of(request),
                    Advice.of(
                            describe(caller) + " has no permission for these keys",
                            Step.of("see its roles:").command("user", "get", rights.user())),
                    Advice.of(OUTSIDE_ROLES));
        }
        if (!rights.role().includes(needed)) {
            return lacksRole(caller, rights, needed, Actions.of(request));
        }
        String prefix = rights.prefix().toStringUtf8();
        return new Denial(
                Rejection.Cause.UNSPECIFIED,
                Actions.of(request),
                Advice.of(
                        describe(caller) + " allows only keys that start with '" + prefix + "'",
                        stepWithin(prefix, request, needed)),
                Advice.of(OUTSIDE_PREFIX));
    }

    /** Returns whether the newer users and roles, of which the node knows, could forbid a call. */
    private static boolean mustWait(Caller caller, boolean wholeState) {
        Rights fixed = caller.credentials().fixedRights();
        return caller.provisional()
                && (fixed == null || wholeState && !fixed.include(AccessRole.ADMIN));
    }

    /** Records that the store has refused the use of a lease, whose keys only it knows. */
    public static void auditAnswer(Caller caller, ResponseOrBuilder answer) {
        if (answer.getRejection().getCause() == Rejection.Cause.OUTSIDE_PREFIX
                && !caller.credentials().forwards()
                && !(caller.prefix().isEmpty() && caller.user().isEmpty())) {
            String reason = caller.user().isEmpty() ? OUTSIDE_PREFIX : OUTSIDE_ROLES;
            caller.record("lease change", ErrorCode.DENIED, reason);
        }
    }

    private static Denial unknown(Caller caller, String action) {
        if (caller.removed()) {
            Advice removed = Advice.of(
                    describe(caller) + " belongs to " + caller.credentials().node()
                            + ", which was removed from the cluster",
                    "run again with an admin's certificate: --tls DIR");
            return new Denial(Rejection.Cause.UNSPECIFIED, action, removed, removed);
        }
        if (!caller.accounts().isEnabled()) {
            Advice closed = Advice.of(
                    "user authentication is off, so the node requires a certificate",
                    "run again with an admin's certificate: --tls DIR");
            return new Denial(Rejection.Cause.UNSPECIFIED, action, closed, closed);
        }
        boolean tried = caller.credentials().token() != null;
        String problem = tried ? "the login is no longer valid" : "the cluster requires a login";
        return new Denial(
                tried ? Rejection.Cause.INVALID_LOGIN : Rejection.Cause.NO_LOGIN,
                action,
                Advice.of(problem, tried ? "log in again" : "run again with --user NAME"),
                Advice.of(problem));
    }

    private static Denial lacksRole(
            Caller caller, Rights rights, AccessRole needed, String action) {
        String has = rights.isUser()
                ? " does not have the role " + needed + ", which '" + action + "' requires"
                : " has the role " + rights.role() + ", but '" + action + "' needs " + needed;
        Advice message = Advice.of(describe(caller) + has, howToGet(needed, caller));
        return new Denial(Rejection.Cause.UNSPECIFIED, action, message, message);
    }

    private static String describe(Caller caller) {
        Credentials.Certified certificate = caller.credentials().certificate();
        return caller.user().isEmpty() && certificate != null
                ? Certificates.describe(certificate.x509())
                : "user '" + caller.name().getName() + "'";
    }

    private static Step howToGet(AccessRole role, Caller caller) {
        Credentials.Certified certificate = caller.credentials().certificate();
        if (certificate == null || !caller.user().isEmpty()) {
            return Step.of("as an admin, run:")
                    .command(
                            "user",
                            "grant-role",
                            caller.name().getName(),
                            role == AccessRole.ADMIN ? Accounts.ROOT : role);
        }
        return CertificateClaims.statesRole(certificate.x509())
                ? Step.run(issueCertificate(role))
                : Step.of("add \"" + certificate.name().getName() + "\" = \"" + role
                        + "\" under [roles] in each node's configuration file, and send SIGHUP");
    }

    private static List<String> issueCertificate(AccessRole role) {
        return List.of("tls", "client", "DIR", "NAME", "--role", role.toString());
    }

    /** Returns the next step for a caller whose request reaches beyond its prefix. */
    private static Step stepWithin(String prefix, Request request, AccessRole needed) {
        Step wider =
                Step.of("use a certificate without --prefix:").command(issueCertificate(needed));
        return switch (request.getOpCase()) {
            case SCAN -> Step.run("kv", "scan", prefix);
            case GET, PUT, DELETE, COMPARE_AND_SET, INCREMENT, TXN, HISTORY ->
                request.getHistory().hasCompact()
                        ? wider
                        : Step.of(
                                "begin the key, prefix or lock name with " + ShellWord.of(prefix));
            default -> wider;
        };
    }

    /** A user may read its own entry, and the roles that it has. */
    private static boolean isOwn(AuthRead read, Caller caller) {
        User self = caller.accounts().users().get(caller.user());
        return self != null
                && (read.getUser().equals(caller.user()) || self.roles().contains(read.getRole()));
    }

    private static boolean namesKeys(Request request) {
        return switch (request.getOpCase()) {
            case GET, SCAN, PUT, DELETE, COMPARE_AND_SET, INCREMENT, TXN -> true;
            default -> request.getHistory().hasRead() || request.getHistory().hasWatch();
        };
    }

    /** Returns whether the caller's ranges allow a request for which its role is not enough. */
    private static boolean staysWithin(Request request, Rights rights) {
        // A fence makes a write conditional on a key, which must be readable or that of a lock.
        ByteString fence = request.getFence().getKey();
        if (request.hasFence()
                && !mayRead(fence, rights)
                && !fence.toStringUtf8().startsWith(LockKeys.PREFIX)) {
            return false;
        }
        boolean reads = rights.isUser() || !rights.readable().isEmpty();
        HistoryOp history = request.getHistory();
        return switch (request.getOpCase()) {
            case GET -> mayRead(request.getGet().getKey(), rights);
            case SCAN ->
                rights.readable()
                        .covers(KeyRange.prefix(request.getScan().getPrefix().toByteArray()));
            case PUT -> mayWrite(request.getPut().getKey(), false, rights);
            case DELETE -> mayWrite(request.getDelete().getKey(), false, rights);
            case COMPARE_AND_SET -> mayWrite(request.getCompareAndSet().getKey(), true, rights);
            case INCREMENT -> mayWrite(request.getIncrement().getKey(), true, rights);
            case TXN -> reads && staysWithin(request.getTxn(), rights);
            // Only the store knows the keys of a lease, so the store checks them.
            case LEASE ->
                writes(request) ? rights.isUser() || !rights.writable().isEmpty() : reads;
            case HISTORY ->
                switch (history.getKindCase()) {
                    case READ -> mayRead(history.getRead().getKeys(), rights);
                    case WATCH -> mayRead(history.getWatch().getKeys(), rights);
                    case ENABLE, CANCEL -> reads;
                    case COMPACT, KIND_NOT_SET -> false;
                };
            default -> false;
        };
    }

    private static boolean staysWithin(Txn txn, Rights rights) {
        return txn.getComparesList().stream().allMatch(test -> mayRead(test.getKeys(), rights))
                && txn.getThenList().stream().allMatch(op -> staysWithin(op, rights))
                && txn.getOtherwiseList().stream().allMatch(op -> staysWithin(op, rights));
    }

    private static boolean staysWithin(Txn.Op op, Rights rights) {
        return switch (op.getKindCase()) {
            case RANGE -> mayRead(op.getRange().getKeys(), rights);
            case PUT -> mayWrite(op.getPut().getKey(), op.getPut().getPrevious(), rights);
            case DELETE ->
                rights.writable().covers(Txns.range(op.getDelete().getKeys()))
                        && (!op.getDelete().getPrevious()
                                || mayRead(op.getDelete().getKeys(), rights));
            case TXN -> staysWithin(op.getTxn(), rights);
            case KIND_NOT_SET -> false;
        };
    }

    private static boolean mayRead(KeySpan keys, Rights rights) {
        return rights.readable().covers(Txns.range(keys));
    }

    private static boolean mayRead(ByteString key, Rights rights) {
        return rights.readable().contains(key.toByteArray());
    }

    private static boolean mayWrite(ByteString key, boolean reveals, Rights rights) {
        return rights.writable().contains(key.toByteArray()) && (!reveals || mayRead(key, rights));
    }
}
