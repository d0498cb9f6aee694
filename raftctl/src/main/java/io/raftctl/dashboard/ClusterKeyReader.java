package io.raftctl.dashboard;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.keys.kv.Branch;
import io.raftctl.keys.kv.KeyStory;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;

import java.io.Closeable;
import java.util.List;

/**
 * Reads a cluster's keys for the dashboard, in the background. A request cancels the last of its
 * kind.
 */
final class ClusterKeyReader implements KeyReader, Closeable {
    private final ClusterClient client;
    private final ByteString root;
    private final LatestRequest listing;
    private final LatestRequest reading;

    ClusterKeyReader(Globals globals, UiEventQueue answers) {
        listing = new LatestRequest(answers);
        reading = new LatestRequest(answers);
        root = prefixOf(globals.clients().reach(Globals.REQUEST_TIMEOUT));
        client = globals.clients().following(Globals.REQUEST_TIMEOUT);
    }

    /** A login replaces the rights of a certificate. */
    static ByteString prefixOf(ClientOptions options) {
        TlsCredentials tls = options.tls();
        if (tls == null || tls.chain().isEmpty() || options.login() != null) {
            return ByteString.EMPTY;
        }
        try {
            return ByteString.copyFromUtf8(
                    CertificateClaims.of(tls.chain().getFirst()).prefix());
        } catch (TlsException malformed) {
            // The nodes refuse such a certificate, and the dashboard shows their reason.
            return ByteString.EMPTY;
        }
    }

    @Override
    public ByteString root() {
        return root;
    }

    @Override
    public void list(ByteString prefix) {
        listing.start(
                () -> new UiEvent.KeysListed(new Listed(
                        prefix,
                        Branch.below(client, prefix, false).stream()
                                .sorted(Branch.LARGEST_FIRST)
                                .toList(),
                        null)),
                error -> new UiEvent.KeysListed(new Listed(prefix, List.of(), error)));
    }

    @Override
    public void read(ByteString key) {
        reading.start(
                () -> new UiEvent.KeyRead(new Read(key, KeyStory.read(client, key), null)),
                error -> new UiEvent.KeyRead(new Read(key, null, error)));
    }

    @Override
    public void close() {
        listing.cancel();
        reading.cancel();
        client.close();
    }
}
