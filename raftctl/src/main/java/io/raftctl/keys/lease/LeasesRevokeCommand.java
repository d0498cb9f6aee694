package io.raftctl.keys.lease;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.LockFence;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.client.AsyncClient;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Fence;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@code raftctl leases revoke} ends leases before their time, and deletes their keys. */
final class LeasesRevokeCommand extends Verb {
    private static final int AT_ONCE = 256;

    private final Value<List<String>> ids =
            syntax.text("LEASE", "the id of a lease").repeatable();
    private final Flag empty = syntax.flag("--empty", "revoke only leases that have no keys");
    private final Option<String> owner =
            syntax.text("--owner PREFIX", "revoke only leases with this owner").narrowing();
    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "count the leases, and change nothing");

    LeasesRevokeCommand() {
        super(Effect.CHANGES_KEYS, """
                Revoke leases and delete their keys
                Name the leases, or choose them with --empty and --owner. A program whose lease is
                revoked loses its locks, and notices that only at its next renewal.
                $ raftctl leases revoke 694d7b2c1e0f3a05
                $ raftctl leases revoke --empty --owner web/ --dry-run
                """);
    }

    @Override
    protected void run() {
        if (ids.get().isEmpty() && !empty.isSet() && owner.get() == null) {
            throw Failure.usage("LEASE is missing")
                    .withNext("specify a lease from 'raftctl leases', or use --empty or --owner");
        }
        List<Long> named =
                ids.get().stream().map(LeasePages::parseId).distinct().toList();
        ClusterClient client = client();
        List<LeaseList.Entry> chosen = choose(new LeasePages(client), named);
        if (!dryRun.isSet() && !chosen.isEmpty()) {
            globals().confirmation().ask("Revoke " + describe(chosen) + "?");
            chosen = revoke(chosen, globals().fence().at(client));
        }
        print(chosen);
    }

    private List<LeaseList.Entry> choose(LeasePages pages, List<Long> named) {
        if (!named.isEmpty()) {
            return named.stream().map(pages::get).filter(this::matches).toList();
        }
        List<LeaseList.Entry> chosen = new ArrayList<>();
        pages.forEachPage(page -> page.stream().filter(this::matches).forEach(chosen::add));
        return chosen;
    }

    private boolean matches(LeaseList.Entry lease) {
        return (!empty.isSet() || lease.getKeysCount() == 0)
                && (owner.get() == null || lease.getOwner().toStringUtf8().equals(owner.get()));
    }

    /** Returns the leases that were revoked. Others have ended or got a key in the meantime. */
    private List<LeaseList.Entry> revoke(List<LeaseList.Entry> leases, @Nullable Fence fence) {
        List<LeaseList.Entry> revoked = new ArrayList<>();
        try (AsyncClient client = new AsyncClient(
                globals().clients().reach(Globals.REQUEST_TIMEOUT),
                globals().connection().cluster(),
                globals().connection().memory())) {
            for (int from = 0; from < leases.size(); from += AT_ONCE) {
                Failure.checkInterrupted();
                List<LeaseList.Entry> batch =
                        leases.subList(from, Math.min(leases.size(), from + AT_ONCE));
                List<CompletableFuture<Outcome>> sent = batch.stream()
                        .map(lease -> client.call(request(lease, fence), ByteString.EMPTY))
                        .toList();
                Failure failed = null;
                for (int i = 0; i < batch.size(); i++) {
                    Outcome outcome = sent.get(i).join();
                    if (outcome.ok()) {
                        revoked.add(batch.get(i));
                        globals().invocation().changed();
                    } else if (LockFence.isLost(outcome)) {
                        failed = globals().fence().lost();
                    } else if (outcome.code() != ErrorCode.NOT_FOUND
                            && outcome.code() != ErrorCode.COMPARE_FAILED) {
                        failed = Failure.of(outcome);
                    }
                }
                if (failed != null) {
                    throw revoked.isEmpty() ? failed : partlyDone(revoked, failed);
                }
                globals()
                        .progress()
                        .show(
                                from + AT_ONCE,
                                leases.size(),
                                "Revoked " + revoked.size() + " of " + leases.size() + " leases");
            }
        }
        return revoked;
    }

    private static Failure partlyDone(List<LeaseList.Entry> revoked, Failure failed) {
        return Job.partlyDone("revoked only " + describe(revoked), failed)
                .withNext(Step.run("leases"));
    }

    private Request request(LeaseList.Entry lease, @Nullable Fence fence) {
        LeaseOp.Revoke.Builder revoke =
                LeaseOp.Revoke.newBuilder().setId(lease.getId()).setIfEmpty(empty.isSet());
        Request.Builder request =
                Request.newBuilder().setLease(LeaseOp.newBuilder().setRevoke(revoke));
        return (fence == null ? request : request.setFence(fence)).build();
    }

    private static long keys(List<LeaseList.Entry> leases) {
        return leases.stream().mapToLong(LeaseList.Entry::getKeysCount).sum();
    }

    private static String describe(List<LeaseList.Entry> leases) {
        return Phrases.count(leases.size(), "lease") + " with "
                + Phrases.count(keys(leases), "key");
    }

    private void print(List<LeaseList.Entry> leases) {
        String done = (dryRun.isSet() ? "Would revoke " : "Revoked ") + describe(leases);
        globals()
                .output()
                .print(
                        leases.isEmpty() ? "unchanged" : done,
                        json -> json.change(dryRun.isSet(), !leases.isEmpty())
                                .put("leases", leases.size())
                                .put("keys", keys(leases)));
    }
}
