package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Machine;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code raftctl tls rotate-ca}: replaces the cluster's certificate authority (CA). The replacement
 * has three steps, and each run of the command performs one step. Before steps 2 and 3, the command
 * asks the members whether they use the files from the previous step.
 */
final class TlsRotateCaCommand extends IssuingVerb {
    private final Flag force = syntax.flag("--force", "do not check the members first");
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    TlsRotateCaCommand() {
        super(Effect.CHANGES_LOCAL, "the directory of the CA", """
                Replace the CA in three steps
                Step 1 adds a new CA, step 2 renews all certificates with it, and step 3 removes the
                old CA. After each step, copy the files to all nodes and clients, and run this
                command again. If a member does not yet use the files from the previous step, the
                command exits with code 6. The command cannot check whether the clients have the new
                files.
                $ raftctl tls rotate-ca pki
                """);
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        int step = ca.nextRotationStep();
        List<String> lagging = step == 1 || force.isSet() ? List.of() : laggingMembers(ca, step);
        if (!lagging.isEmpty()) {
            throw new Failure(ErrorCode.REFUSED, "not every node has completed step " + (step - 1))
                    .unchanged()
                    .withDetails(lagging)
                    .withNext(
                            "copy the nodes' files from " + ca
                                    + ", wait 10 s, and run this command again",
                            "if the nodes are stopped and have the files, add --force");
        }
        String state = switch (step) {
            case 1 -> "ca.crt contains both the old and the new CA";
            case 2 -> "the new CA has signed all certificates";
            default -> "ca.crt contains only the new CA";
        };
        if (dryRun.isSet()) {
            return IssueReport.ofPlan("Would perform step " + step + " of 3, after which " + state);
        }
        switch (step) {
            case 1 -> ca.addNewCa();
            case 2 -> ca.switchToNewCa();
            default -> ca.dropOldCa();
        }
        return IssueReport.ofReplaced(
                "Step " + step + " of 3: " + state,
                ca,
                ca.holders(),
                step < 3 ? "raftctl tls rotate-ca " + ca : "raftctl health");
    }

    /** Returns one line for each member that is not ready for the step. */
    private List<String> laggingMembers(CaDirectory ca, int step) throws IOException {
        List<X509Certificate> trusted = ca.trusted();
        String newCa = Certificates.fingerprint(trusted.getLast().getPublicKey());
        List<String> lagging = new ArrayList<>();
        ClusterView view = askNodes(ca);
        if (step == 2 && view.clusterId() != null) {
            checkOnlyMembers(ca, view);
        }
        for (NodeView node : view.nodes()) {
            Status status = node.status();
            if (status == null) {
                lagging.add(node.name() + " does not answer: " + node.error());
            } else if (!status.getTls().getTrustedKeysList().contains(newCa)) {
                lagging.add(node.name() + " does not trust the new CA yet");
            } else if (step == 3 && !status.getTls().getSignerKey().equals(newCa)) {
                lagging.add(node.name() + " still uses a certificate from the old CA");
            }
        }
        return lagging;
    }

    /**
     * Fails if the CA's directory has a certificate for a node that is not a member. A removed node
     * must not get a certificate from the new CA.
     */
    private static void checkOnlyMembers(CaDirectory ca, ClusterView view) throws IOException {
        for (String id : ca.nodes().keySet()) {
            if (ca.has(id) && view.member(id) == null) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                id + " is not a member, but would get a new certificate")
                        .unchanged()
                        .withNext("delete " + ca.holder(id) + ", or add the node to the cluster");
            }
        }
    }

    private ClusterView askNodes(CaDirectory ca) throws IOException {
        Map<String, Endpoint> nodes = ca.nodes();
        TlsCredentials credentials = globals().connection().tls().files() != null
                ? globals().connection().tls().credentials()
                : TlsCredentials.load(TlsFiles.in(ca.holder(CaDirectory.ADMIN)));
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        List<Endpoint> endpoints = globals().connection().hasEndpoints()
                        || globals().connection().contexts().isExplicit()
                ? globals().connection().endpoints()
                : List.copyOf(nodes.values());
        ClientOptions options = new ClientOptions(
                endpoints,
                timeout,
                globals().dialTimeout(),
                credentials,
                globals().connection().login().get());
        try (ClusterProbe probe =
                new ClusterProbe(Machine.LOCAL, new ClusterClient(options), timeout)) {
            return probe.view(Inquiry.STATUS.quick());
        }
    }
}
