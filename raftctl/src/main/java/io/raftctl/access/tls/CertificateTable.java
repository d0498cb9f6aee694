package io.raftctl.access.tls;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints certificates as a table or as JSON, and warns about any certificate that has expired or is
 * not valid yet.
 */
record CertificateTable(List<Row> rows, Instant now) implements Document {
    private static final List<Column<Row>> COLUMNS = List.of(
            Column.of("NAME", Row::name),
            Column.of(
                    "ROLE",
                    row -> row.claims.prefix().isEmpty()
                            ? row.role()
                            : row.role() + ":" + row.claims.prefix()),
            Column.narrow("HOST", row -> row.claims.hosts().stream().findFirst().orElse(null)),
            Column.wide("HOSTS", row -> String.join(",", row.claims.hosts())),
            Column.wide("VALID-FROM", Row::from),
            Column.narrow(
                    "VALID-UNTIL", row -> row.until().atOffset(ZoneOffset.UTC).toLocalDate()),
            Column.wide("VALID-UNTIL", Row::until),
            Column.of("SIGNED-BY", row -> Certificates.signer(row.certificate)),
            Column.wide("SUBJECT", Row::subject));

    record Row(X509Certificate certificate, CertificateClaims claims) {
        String name() {
            return Certificates.name(certificate);
        }

        String subject() {
            return certificate.getSubjectX500Principal().getName();
        }

        @Nullable
        String role() {
            if (claims.role() == null) {
                return certificate.getBasicConstraints() >= 0 ? "ca" : null;
            }
            return claims.node() != null ? "node" : claims.role().toString();
        }

        Instant from() {
            return Certificates.validFrom(certificate);
        }

        Instant until() {
            return Certificates.validUntil(certificate);
        }
    }

    static CertificateTable of(List<X509Certificate> certificates, Instant now)
            throws TlsException {
        List<Row> rows = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            rows.add(new Row(certificate, CertificateClaims.of(certificate)));
        }
        return new CertificateTable(rows, now);
    }

    @Override
    public void text(TextPage page) {
        page.table(COLUMNS, rows);
        for (Row row : rows) {
            if (now.isAfter(row.until())) {
                page.heading(row.name() + " has expired"
                        + (CertificateAuthority.hasWritten(row.certificate)
                                ? "; run: raftctl tls renew DIR"
                                : ""));
            } else if (now.isBefore(row.from())) {
                page.heading(
                        row.name() + " is not valid before " + row.from() + "; check the clock");
            }
        }
    }

    @Override
    public void json(Json json) {
        json.array(
                "certificates",
                rows,
                (entry, row) -> entry.put("name", row.name())
                        .put("subject", row.subject())
                        .put("role", row.role())
                        .put("node", row.claims.node())
                        .put("prefix", row.claims.prefix().isEmpty() ? null : row.claims.prefix())
                        .strings("hosts", row.claims.hosts())
                        .time("validFrom", row.from().toEpochMilli())
                        .time("validUntil", row.until().toEpochMilli())
                        .put("signedBy", Certificates.signer(row.certificate)));
    }
}
