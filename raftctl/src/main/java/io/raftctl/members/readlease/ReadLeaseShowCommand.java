package io.raftctl.members.readlease;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Lease;
import io.raftctl.members.ChangeRequester;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code raftctl read-lease show} prints the cluster's current read lease settings. */
final class ReadLeaseShowCommand extends Verb {
    private static final List<Column<ClusterView>> COLUMNS = List.of(
            Column.of("LEASE", view -> view.lease() == null ? "off" : "on"),
            Column.of("DURATION", of(lease -> Text.exactly(lease.durationMs()))),
            Column.of("MAX-DRIFT", of(lease -> ReadLeaseTerms.percentage(lease.maxDriftPpm()))),
            Column.of("TRUSTED", of(lease -> Text.exactly(lease.trustedMs()))),
            Column.of("CONFIG", ClusterView::configIndex));

    ReadLeaseShowCommand() {
        super(Effect.READS_CLUSTER, """
                Show the read lease
                With the read lease on, each time a quorum confirms the leader, the leader may
                answer reads for a limited time without contacting the other nodes. The TRUSTED
                column shows that time, which is the duration of the read lease minus an allowance
                for clock drift. CONFIG is the log index at which the cluster's configuration was
                last changed.
                $ raftctl read-lease show
                $ raftctl read-lease show -o json
                """);
    }

    @Override
    protected void run() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            ClusterView view = ChangeRequester.requireFormed(probe.view(Inquiry.STATUS));
            print(new Document() {
                @Override
                public void text(TextPage page) {
                    page.table(COLUMNS, List.of(view));
                }

                @Override
                public void json(Json json) {
                    json.put("configIndex", view.configIndex());
                    ReadLeaseTerms.json(json, view.lease());
                }
            });
        }
    }

    private static Function<ClusterView, @Nullable Object> of(Function<Lease, Object> term) {
        return view -> view.lease() == null ? null : term.apply(view.lease());
    }
}
