package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.accounts.Accounts;
import io.raftd.protocol.wire.Request;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks which kinds of request each role may send. When you add a kind of request, add it to this
 * test too.
 */
class PermissionsTest {
    private static final X509Certificate CERTIFICATE =
            CertificateAuthority.create(Validity.days(1)).certificate();
    private static final String MONITOR =
            "barrier status log_stats snapshot_list events_read trace_read activity_read"
                    + " archive_read auth_read";
    private static final String READ = " get scan txn";
    private static final String SAVE = " snapshot_take snapshot_read backup_made history";
    private static final String WRITE = " put delete compare_and_set increment lease";

    private static Caller certified(AccessRole role, String prefix) {
        var certificate = new Credentials.Certified(CERTIFICATE, null, Rights.of(role, prefix));
        return new Callers()
                .identify(
                        new Credentials("", true, certificate, null, false, false, null),
                        Accounts.NONE,
                        false);
    }

    /** Tries every kind of request, with {@code key} in its key or prefix field. */
    private static void assertAllowed(AccessRole role, String prefix, String key, String expected) {
        Caller caller = certified(role, prefix);
        List<String> allowed = new ArrayList<>();
        for (var kind : Request.getDescriptor().getOneofs().get(0).getFields()) {
            var operation = Request.newBuilder().newBuilderForField(kind);
            kind.getMessageType().getFields().stream()
                    .filter(field -> field.getName().matches("key|prefix"))
                    .forEach(field -> operation.setField(field, ByteString.copyFromUtf8(key)));
            Denial refusal = Permissions.denial(
                    caller,
                    Request.newBuilder().setField(kind, operation.build()).build());
            if (refusal == null) {
                allowed.add(kind.getName());
            } else {
                assertThat(refusal.message()).asString().doesNotContain("secret");
            }
        }
        assertThat(allowed).containsExactlyInAnyOrder(expected.split(" "));
    }

    @Test
    void eachRoleAddsRights() {
        assertAllowed(AccessRole.MONITOR, "", "secret", MONITOR);
        assertAllowed(AccessRole.READER, "", "secret", MONITOR + READ + SAVE);
        assertAllowed(AccessRole.WRITER, "", "secret", MONITOR + READ + SAVE + WRITE);
        assertAllowed(
                AccessRole.ADMIN,
                "",
                "secret",
                MONITOR + READ + SAVE + WRITE + " transfer log_read log_verify change_members"
                        + " restore snapshot_send snapshot_confirm snapshot_upload"
                        + " inject_faults member_moved"
                        + " restart_notice diagnose messages_read auth_change");
    }

    @Test
    void onlyAnAdminWithoutPrefixReadsOldData() {
        Request.Builder snapshot = Request.newBuilder();
        snapshot.getArchiveReadBuilder().getSnapshotBuilder().setIndex(1);
        Request.Builder log = Request.newBuilder();
        log.getArchiveReadBuilder().getLogBuilder().setFrom(1);
        for (Request request : List.of(snapshot.build(), log.build())) {
            assertThat(Permissions.neededFor(request, Accounts.NONE)).isEqualTo(AccessRole.ADMIN);
            assertThat(Permissions.denial(certified(AccessRole.ADMIN, "web/"), request))
                    .isNotNull();
        }
    }

    @Test
    void prefixLimitsKeysAndExcludesSnapshots() {
        assertAllowed(AccessRole.READER, "web/", "web/secret", MONITOR + READ);
        assertAllowed(AccessRole.WRITER, "web/", "web/secret", MONITOR + READ + WRITE);
        for (String outside : List.of("", "web", "secret", "secret/web/")) {
            // The txn and lease requests are allowed, because this test puts no key in them.
            // CoordinationRequestsTest checks the rights for their contents.
            assertAllowed(AccessRole.WRITER, "web/", outside, MONITOR + " txn lease");
        }
    }
}
