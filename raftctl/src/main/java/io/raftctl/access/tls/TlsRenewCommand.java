package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** {@code raftctl tls renew}: replaces keys and certificates, and keeps their names and roles. */
final class TlsRenewCommand extends IssuingVerb {
    private final Value<List<String>> names =
            syntax.text("NAME", "nodes or clients to renew (default: all)").repeatable();
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    TlsRenewCommand() {
        super(Effect.CHANGES_LOCAL, "the directory of the CA", """
                Replace certificates with new ones
                Names and roles stay the same. Works offline, even when all certificates have
                expired. Nodes use the new files without a restart.
                $ raftctl tls renew pki
                $ raftctl tls renew pki n2 --days 90
                """);
    }

    @Override
    IssueReport run(CaDirectory ca) throws IOException {
        Set<String> nodes = ca.nodes().keySet();
        List<String> holders = ca.holders();
        for (String name : names.get()) {
            if (!holders.contains(name)) {
                throw new Failure(
                                ErrorCode.NOT_FOUND,
                                ca.path() + " has no certificate '" + name + "'")
                        .unchanged()
                        .withNext(
                                nodes.contains(name)
                                        ? Step.run("tls", "node", ca.path(), name + "=HOST:PORT")
                                        : Step.run("tls", "show", ca.path()));
            }
        }
        List<String> renewed = names.get().isEmpty()
                ? holders
                : names.get().stream().distinct().toList();
        if (renewed.isEmpty()) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            ca.path() + " contains no node or client directories")
                    .withNext(Step.run("tls", "node", ca.path(), "ID=HOST:PORT"));
        }
        if (dryRun.isSet()) {
            return IssueReport.ofPlan("Would renew " + Phrases.and(renewed) + " for "
                    + Phrases.count(ca.days(), "day"));
        }
        ca.renew(renewed);
        return IssueReport.ofReplaced(
                "Renewed " + Phrases.and(renewed) + " for " + Phrases.count(ca.days(), "day"),
                ca,
                renewed,
                "raftctl health");
    }
}
