package io.raftctl.members.readlease;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cluster.view.Lease;
import io.raftctl.members.ChangeDescription;
import io.raftd.protocol.wire.MembersChanged;

import org.jspecify.annotations.Nullable;

/** Prints the result of {@code raftctl read-lease on} or {@code off}, including dry runs. */
record ReadLeaseChangeDocument(boolean dryRun, @Nullable Lease before, MembersChanged changed)
        implements Document {
    @Override
    public void text(TextPage page) {

        if (changed.getUnchanged()) {
            page.line("unchanged");
        } else if (dryRun) {
            ChangeDescription.nowAndAfter(describe(before), describe(lease())).forEach(page::line);
        } else {
            page.line("The read lease is " + describe(lease()));
        }
    }

    private static String describe(@Nullable Lease lease) {
        return lease == null
                ? "off: each linearizable read needs a quorum"
                : "on: " + ReadLeaseTerms.duration(lease.durationMs()) + ", or "
                        + ReadLeaseTerms.duration(lease.trustedMs()) + " after allowing for "
                        + ReadLeaseTerms.percentage(lease.maxDriftPpm()) + " clock drift";
    }

    private @Nullable Lease lease() {
        return changed.hasLease() ? Lease.of(changed.getLease()) : null;
    }

    @Override
    public void json(Json json) {
        json.change(dryRun, !changed.getUnchanged()).put("configIndex", changed.getConfigIndex());
        ReadLeaseTerms.json(json, lease());
    }
}
