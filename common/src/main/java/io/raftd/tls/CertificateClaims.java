package io.raftd.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.text.Phrases;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statements that a certificate makes about its holder. They are stored as subject alternative
 * names:
 *
 * <pre>
 *   a node:    URI raftd:node:ID, and its DNS names and IP addresses
 *   a client:  URI raftd:client:ROLE or raftd:client:ROLE:PREFIX, with a URL-encoded prefix
 * </pre>
 *
 * A certificate without such a URI is called external, because another PKI has issued it.
 *
 * @param node the node's id, or null unless this is a node's certificate
 * @param role the holder's role, or null in an external certificate. A node is an admin.
 * @param prefix the prefix of the keys that the holder may use; empty for all keys
 */
public record CertificateClaims(
        @Nullable String node, @Nullable AccessRole role, String prefix, List<String> hosts) {
    public static CertificateClaims ofNode(String id, List<String> hosts) {
        return new CertificateClaims(id, AccessRole.ADMIN, "", hosts);
    }

    public static CertificateClaims ofClient(AccessRole role, String prefix) {
        return new CertificateClaims(null, role, prefix, List.of());
    }

    /**
     * Reads the claims without verifying the certificate. Rejects an unknown {@code raftd:} URI.
     */
    public static CertificateClaims of(X509Certificate certificate) throws TlsException {
        List<String> hosts = new ArrayList<>();
        List<String> uris = new ArrayList<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                int type = (Integer) name.get(0);
                String value = name.get(1).toString();
                if (type == AlternativeName.Type.DNS.tag || type == AlternativeName.Type.IP.tag) {
                    hosts.add(value);
                } else if (type == AlternativeName.Type.URI.tag && value.startsWith("raftd:")) {
                    uris.add(value);
                }
            }
            return uris.isEmpty()
                    ? new CertificateClaims(null, null, "", hosts)
                    : parse(uris, hosts);
        } catch (CertificateParsingException | IllegalArgumentException e) {
            throw new TlsException(
                    Certificates.describe(certificate) + " has an invalid name: " + e.getMessage(),
                    "get a certificate that has at most one raftd: URI, in the form"
                            + " raftd:node:ID or raftd:client:ROLE");
        }
    }

    /** Returns whether a certificate has a {@code raftd:} URI. */
    public static boolean statesRole(X509Certificate certificate) {
        return AlternativeName.of(certificate).stream()
                .anyMatch(name -> name.type() == AlternativeName.Type.URI
                        && name.value().startsWith("raftd:"));
    }

    private static CertificateClaims parse(List<String> uris, List<String> hosts) {
        String[] parts = uris.getFirst().split(":", 4);
        if (uris.size() == 1 && parts.length == 3 && parts[1].equals("node")) {
            return ofNode(parts[2], hosts);
        }
        if (uris.size() == 1 && parts.length >= 3 && parts[1].equals("client")) {
            return ofClient(
                    AccessRole.parse(parts[2]),
                    parts.length == 3 ? "" : URLDecoder.decode(parts[3], UTF_8));
        }
        throw new IllegalArgumentException(Phrases.and(uris));
    }

    /** Returns the value of the certificate extension "subject alternative name". */
    byte[] encode() {
        String uri = node != null
                ? "raftd:node:" + node
                : "raftd:client:" + role
                        + (prefix.isEmpty() ? "" : ":" + URLEncoder.encode(prefix, UTF_8));
        List<byte[]> names = new ArrayList<>();
        if (!isExternal()) {
            names.add(
                    Der.value(Der.IMPLICIT + AlternativeName.Type.URI.tag, uri.getBytes(US_ASCII)));
        }
        for (String host : hosts) {
            InetAddress address = HostNames.ipAddress(host);
            names.add(
                    address == null
                            ? Der.value(
                                    Der.IMPLICIT + AlternativeName.Type.DNS.tag,
                                    HostNames.withoutFinalDot(host).getBytes(US_ASCII))
                            : Der.value(
                                    Der.IMPLICIT + AlternativeName.Type.IP.tag,
                                    address.getAddress()));
        }
        return Der.sequence(names);
    }

    public boolean isExternal() {
        return role == null;
    }

    /**
     * Returns whether the holder may act as a node. A certificate with a {@code raftd:node} URI
     * must have the expected id. An external certificate must list {@code host}.
     *
     * @param id the expected node id, or null to accept any node
     */
    public boolean identifiesNode(@Nullable String id, String host) {
        if (isExternal()) {
            return hosts.stream().anyMatch(listed -> HostNames.covers(listed, host));
        }
        return node != null && (id == null || id.equals(node));
    }
}
