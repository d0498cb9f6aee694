package io.raftd.security;

import io.raftd.text.Advice;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import io.raftd.tls.TrustedAuthorities.Side;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * raftctl on the node's own machine, as the backup timer, the image's health check and a package's
 * upgrade run it. It takes its certificate from the node's settings.
 *
 * @param directory the value of {@code --local-tls}, or null if raftctl uses the node's files
 * @param savesBackups whether the configuration has a directory for backups
 */
public record LocalClient(@Nullable Path directory, boolean savesBackups) {
    /** Returns whether the configuration shows that the operator relies on this client. */
    public boolean isConfigured() {
        return directory != null || savesBackups;
    }

    /** Returns why this client could not do its work at the node on {@code host}, or null. */
    public @Nullable Advice problem(NodeCertificate node, AccessPolicy policy, String host) {
        TlsCredentials server = node.inUse().forClients();
        try {
            TlsCredentials client =
                    directory == null ? server : TlsCredentials.load(TlsFiles.in(directory));
            client.checkKey();
            server.authorities().verify(client.chain(), Side.CLIENT, Instant.now());
            client.authorities().verify(server.chain(), Side.SERVER, Instant.now());
            checkRights(client.chain().getFirst(), policy);
        } catch (TlsException e) {
            return directory != null
                    ? e.advice().within("--local-tls " + directory)
                    : Advice.of(
                            "raftctl on this machine cannot use the node's certificate for backups"
                                    + " and health checks: " + e.advice().problem(),
                            "add --local-tls DIR, with a client's ca.crt, tls.crt and tls.key");
        }
        try {
            Certificates.checkNode(server.chain().getFirst(), null, host);
            return null;
        } catch (TlsException e) {
            return e.advice().within("raftctl on this machine would reject the node's certificate");
        }
    }

    private void checkRights(X509Certificate client, AccessPolicy policy) throws TlsException {
        AccessRole role = policy.roleOf(client);
        boolean readsAll = role.includes(AccessRole.READER)
                && CertificateClaims.of(client).prefix().isEmpty();
        if (savesBackups && !readsAll) {
            throw new TlsException(
                    Certificates.describe(client) + " is not allowed to read all keys",
                    "for backups, use a certificate with the role reader and no key prefix"
                            + " (you can assign the role under [roles])");
        }
    }
}
