package io.raftd.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.tls.CertificateAuthority.Validity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which PEM files are read, and how the others are refused. */
class PemTest {
    private final CertifiedKey own =
            CertificateAuthority.create(Validity.days(1)).signer();
    private final String certificate = Pem.encode(own.chain());
    private final String key = Pem.encode(own.key());

    private static Pem read(String bytes) throws IOException {
        return Pem.read(new ByteArrayInputStream(bytes.getBytes(ISO_8859_1)), "file");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "friendlyName: Z\u00fcrich\n",
                "# This key is UNENCRYPTED\n",
                "Copy from -----BEGIN CERTIFICATE----- to -----END CERTIFICATE-----.\n",
                "\0\u00ff\u00fe\r",
                ""
            })
    void ignoresWhatStandsAroundTheBlocks(String noise) throws IOException {
        Pem pem = read(noise + key.strip() + noise + certificate + noise);
        assertThat(pem.certificates()).isEqualTo(own.chain());
        assertThat(pem.key(own.certificate())).isEqualTo(own.key());
    }

    @Test
    void readsBlocksThatWereIndentedOrJoinedIntoOneLine() throws IOException {
        assertThat(read(certificate.indent(8)).certificates()).isEqualTo(own.chain());
        assertThat(read(certificate.replace('\n', ' ')).certificates()).isEqualTo(own.chain());
    }

    @Test
    void refusesAFileThatEndsWithinABlock() {
        int marker = certificate.indexOf('\n');
        for (int length = marker; length < certificate.length() - 1; length++) {
            String cut = certificate + certificate.substring(0, length);
            assertThatThrownBy(() -> read(cut).certificates()).hasMessageContaining("incomplete");
        }
    }

    @Test
    void namesEncryptedKeysBinaryFilesAndEndlessFiles() {
        String traditional = key.replace("PRIVATE", "EC PRIVATE")
                .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n");
        for (String text :
                new String[] {key.replace("PRIVATE", "ENCRYPTED PRIVATE"), traditional}) {
            assertThatThrownBy(() -> read(text).key(own.certificate()))
                    .hasMessageContaining("is encrypted");
        }
        assertThatThrownBy(() -> read(new String(own.certificate().getEncoded(), ISO_8859_1)))
                .hasMessageContaining("is not a PEM text file");
        assertThatThrownBy(() -> Pem.read(Path.of("/dev/zero")))
                .hasMessageContaining("is larger than");
    }
}
