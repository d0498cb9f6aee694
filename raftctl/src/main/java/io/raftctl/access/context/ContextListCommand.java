package io.raftctl.access.context;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;

import java.util.List;

/**
 * {@code raftctl context list}: prints the user's contexts and marks the current one. A context is
 * a named set of connection settings for one cluster.
 */
final class ContextListCommand extends Verb {
    ContextListCommand() {
        super(Effect.READS_LOCAL, """
                List your contexts
                $ raftctl context list
                $ raftctl context list -o wide
                """);
    }

    @Override
    protected void run() {
        ContextFile file = globals().connection().contexts().file();
        Listing<ClusterContext> listing = globals()
                .output()
                .listing(shape(globals().connection().contexts().currentName()));
        listing.add(file.all());
        listing.end();
        if (file.all().isEmpty()) {
            globals().say("No context is defined in " + file.path());
            globals().say("  next: raftctl context add NAME --endpoints HOST:PORT");
        }
    }

    private static Listing.Shape<ClusterContext> shape(String current) {
        return new Listing.Shape<>(
                "contexts",
                List.of(
                        Column.of("NAME", ClusterContext::name),
                        Column.of("CURRENT", row -> current.equals(row.name()) ? "yes" : "no"),
                        Column.of("PRODUCTION", row -> row.production() ? "yes" : "no"),
                        Column.of("ENDPOINTS", row -> String.join(",", row.endpoints())),
                        Column.wide("TLS", row -> row.tls().get("tls")),
                        Column.wide("COLOR", ClusterContext::color)),
                (json, row) -> json.put("name", row.name())
                        .put("current", current.equals(row.name()))
                        .put("production", row.production())
                        .strings("endpoints", row.endpoints())
                        .put("tls", row.tls().get("tls"))
                        .put("color", row.color()));
    }
}
