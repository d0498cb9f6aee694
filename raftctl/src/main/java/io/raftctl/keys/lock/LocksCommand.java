package io.raftctl.keys.lock;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.TextPage;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code raftctl locks} shows who holds each lock and who waits for it. */
public final class LocksCommand extends VerbGroup {
    private final Option<String> name =
            syntax.option("LOCK", String.class, LockNames::parse, "the name of one lock");

    public LocksCommand() {
        super(Effect.READS_CLUSTER, """
                Show lock holders and waiters
                If you name a lock, the command also lists the clients that are waiting for it, in
                order. It exits with code 7 if nobody holds that lock. -o wide also shows the user
                and the lease.
                $ raftctl locks
                $ raftctl locks deploy -o json
                $ raftctl locks break deploy
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher verb) {
        return verb.is("break") ? new LocksBreakCommand() : null;
    }

    @Override
    protected void run() {
        try (RaftdClient client = globals().clients().api()) {
            String wanted = name.get();
            if (wanted == null) {
                list(LockQueue.of(client.list(Keys.prefix(LockKeys.PREFIX)).items()));
            } else {
                print(new OneLock(
                        LockQueue.find(client, wanted).orElseThrow(() -> notHeld(wanted))));
            }
        }
    }

    static Failure notHeld(String name) {
        return new Failure(ErrorCode.NOT_FOUND, "nobody holds lock '" + name + "'")
                .withNext(Step.run("locks"));
    }

    private void list(List<LockQueue> locks) {
        Listing<LockQueue> listing = globals()
                .output()
                .listing(new Listing.Shape<>(
                        "locks", lockColumns(), (json, lock) -> lock.write(json)));
        listing.add(locks);
        listing.end();
    }

    private static List<Column<LockQueue>> lockColumns() {
        List<Column<LockQueue>> columns =
                new ArrayList<>(placeColumns("HOLDER", LockQueue::holder));
        columns.add(0, Column.of("NAME", LockQueue::name));
        columns.add(Column.of("WAITING", lock -> lock.waiters().size()));
        return columns;
    }

    private static <T> List<Column<T>> placeColumns(
            String role, Function<T, LockQueue.Place> place) {
        return List.of(
                Column.of(role, row -> place.apply(row).owner().command()),
                Column.wide("USER", row -> place.apply(row).owner().user()),
                Column.of("HOST", row -> place.apply(row).owner().host()),
                Column.of("PID", row -> place.apply(row).owner().pid()),
                Column.of("SINCE", row -> place.apply(row).owner().time()),
                Column.of("TOKEN", row -> place.apply(row).token()),
                Column.wide("LEASE", row -> place.apply(row).lease()));
    }

    private record OneLock(LockQueue lock) implements Document {
        @Override
        public void text(TextPage page) {
            page.table(lockColumns(), List.of(lock));
            if (!lock.waiters().isEmpty()) {
                page.line("").table(placeColumns("WAITER", place -> place), lock.waiters());
            }
        }

        @Override
        public void json(Json json) {
            lock.write(json);
        }
    }
}
