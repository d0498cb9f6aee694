package io.raftctl.keys.lease;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code raftctl leases} lists all leases, or shows one with its keys. */
public final class LeasesCommand extends VerbGroup {
    private static final List<Column<LeaseList.Entry>> COLUMNS = List.of(
            Column.of("ID", LeasePages::id),
            Column.of("TTL", lease -> Phrases.cell(Phrases.duration(lease.getTtlMs()))),
            Column.of("LEFT", lease -> Phrases.cell(Phrases.duration(lease.getRemainingMs()))),
            Column.of("OWNER", LeasesCommand::owner),
            Column.of("KEYS", LeaseList.Entry::getKeysCount),
            Column.of(
                    "FIRST-KEY",
                    lease -> lease.getKeysCount() == 0 ? null : lease.getKeys(0).toStringUtf8()));

    private final Option<Long> id =
            syntax.option("LEASE", Long.class, LeasePages::parseId, "the id of the lease to show");

    public LeasesCommand() {
        super(Effect.READS_CLUSTER, """
                List and revoke leases (the TTLs of keys)
                When a lease expires, its keys are deleted. Leases are used by locks, by keys
                written with --ttl, and by etcd clients. If a client's certificate is limited to a
                key prefix, that prefix is shown as the owner of the client's leases.
                If you name a lease, the command lists its keys, or exits with code 7 if the lease
                no longer exists.
                $ raftctl leases
                $ raftctl leases 694d7b2c1e0f3a05
                $ raftctl leases revoke --empty
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher verb) {
        return verb.is("revoke") ? new LeasesRevokeCommand() : null;
    }

    @Override
    protected void run() {
        LeasePages pages = new LeasePages(client());
        if (id.get() == null) {
            Listing<LeaseList.Entry> listing = globals()
                    .output()
                    .listing(new Listing.Shape<>("leases", COLUMNS, LeasesCommand::write));
            pages.forEachPage(listing::add);
            listing.end();
        } else {
            print(new OneLease(pages.get(id.get())));
        }
    }

    private static @Nullable String owner(LeaseList.Entry lease) {
        return lease.getOwner().isEmpty() ? null : lease.getOwner().toStringUtf8();
    }

    private static void write(Json json, LeaseList.Entry lease) {
        json.put("id", LeasePages.id(lease))
                .put("ttlMs", lease.getTtlMs())
                .put("remainingMs", lease.getRemainingMs())
                .put("owner", owner(lease))
                .array(
                        "keys",
                        lease.getKeysList(),
                        (key, bytes) -> key.bytes("key", bytes.toByteArray()));
    }

    private record OneLease(LeaseList.Entry lease) implements Document {
        @Override
        public void text(TextPage page) {
            page.table(COLUMNS, List.of(lease));
            if (lease.getKeysCount() > 1) {
                page.line("")
                        .table(
                                List.of(Column.of("KEY", ByteString::toStringUtf8)),
                                lease.getKeysList());
            }
        }

        @Override
        public void json(Json json) {
            write(json, lease);
        }
    }
}
