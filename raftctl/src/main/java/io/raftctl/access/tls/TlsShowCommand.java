package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.files.FileProblem;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;
import io.raftd.tls.CertificateProbe;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import javax.net.ssl.SSLException;

/**
 * {@code raftctl tls show}: lists certificates. It reads them from a directory, a file or a running
 * node.
 */
final class TlsShowCommand extends Verb {
    private final Value<String> source = syntax.text(
                    "DIR|FILE|HOST:PORT", "a directory, a PEM file, or a running node")
            .required();

    TlsShowCommand() {
        super(Effect.READS_LOCAL, """
                Show names, roles and expiry of certificates
                Does not verify the certificates, so you can also inspect a certificate that a node
                refuses. The role is shown as '-' if 'raftctl tls' did not issue the certificate.
                Use -o wide to also show each certificate's subject.
                $ raftctl tls show pki
                $ raftctl tls show 10.0.0.1:7001
                """);
    }

    @Override
    protected void run() {
        try {
            print(CertificateTable.of(certificates(), Instant.now()));
            return;
        } catch (TlsException e) {
            Advice advice = e.advice();
            throw new Failure(ErrorCode.DENIED, advice.problem()).withNext(advice.steps());
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot read " + source.get() + ": " + FileProblem.reason(e))
                    .withNext("check the path and its owner");
        }
    }

    private List<X509Certificate> certificates() throws IOException {
        Path path = Path.of(source.get());
        if (source.get().equals("-")) {
            return Pem.read(globals().console().in(), "standard input").certificates();
        }
        if (Files.isDirectory(path)) {
            return inDirectory(path);
        }
        if (!Files.notExists(path)) {
            return Pem.read(path).certificates();
        }
        if (source.get().contains(":")) {
            return ofNode(Endpoint.parse(source.get()));
        }
        throw new Failure(ErrorCode.NOT_FOUND, source.get() + " does not exist")
                .withNext("specify a directory, a PEM file or HOST:PORT");
    }

    private static List<X509Certificate> inDirectory(Path path) throws IOException {
        List<X509Certificate> found =
                new ArrayList<>(Pem.read(path.resolve(TlsFiles.CA)).certificates());
        CaDirectory ca = new CaDirectory(path, CaDirectory.DEFAULT_DAYS);
        List<Path> holders = Files.exists(path.resolve(TlsFiles.CERTIFICATE))
                ? List.of(path)
                : ca.holders().stream().map(ca::holder).toList();
        for (Path holder : holders) {
            found.addAll(Pem.read(holder.resolve(TlsFiles.CERTIFICATE)).certificates());
        }
        return found;
    }

    private List<X509Certificate> ofNode(Endpoint node) throws TlsException {
        int timeoutMs = (int) Math.min(
                Integer.MAX_VALUE, globals().timeout(Globals.REQUEST_TIMEOUT).toMillis());
        try {
            return CertificateProbe.fetch(
                    new InetSocketAddress(node.host(), node.port()), timeoutMs);
        } catch (SSLException e) {
            throw new TlsException(
                    node + " did not complete a TLS handshake: " + e.getMessage(),
                    "start raftd with --tls DIR");
        } catch (IOException e) {
            String cause = e instanceof UnknownHostException ? "unknown host" : e.getMessage();
            throw new Failure(ErrorCode.UNREACHABLE, node + " does not answer: " + cause)
                    .withNext("check the address, and that raftd is running there");
        }
    }
}
