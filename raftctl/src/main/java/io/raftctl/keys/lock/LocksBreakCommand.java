package io.raftctl.keys.lock;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Json;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.client.api.TxnCondition;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.TxnRequest;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code raftctl locks break} takes a lock from its holder. It makes two changes in one
 * transaction. First, it deletes the holder's key, so that the cluster refuses any further writes
 * that depend on the lock. Second, it creates the {@link LockNames#stoppingKey}, which makes the
 * next holder wait until the former holder has stopped its command.
 */
final class LocksBreakCommand extends Verb {
    /**
     * The default time to wait for the holder to stop. This time is longer than a lock's default
     * ttl.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Value<String> name = syntax.option(
                    "LOCK", String.class, LockNames::parse, "the name of the lock")
            .required();
    private final Flag force = syntax.flag("--force", """
            give the lock to the next waiter immediately; use this option if the holder is dead
            """);
    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "show what would happen, and change nothing");

    LocksBreakCommand() {
        super(Effect.CHANGES_KEYS, """
                Take a lock away from its holder
                The holder stops its command and exits with code 123. The next waiter gets the lock
                when the holder confirms that its command has stopped, or when the holder's --ttl
                expires. If that takes longer than --timeout (default 20s), the exit code is 11.
                $ raftctl locks break deploy
                $ raftctl locks break deploy --force --yes
                """);
    }

    @Override
    protected void run() {
        try (RaftdClient client = globals().clients().api()) {
            List<KeyItem> queue = new ArrayList<>(client.lockQueue(name.get()));
            // If an earlier "locks break" is not finished, act on the same holder again. The next
            // holder must not lose the lock as well.
            client.get(LockNames.stoppingKey(name.get())).ifPresent(former -> queue.add(0, former));
            if (queue.isEmpty()) {
                throw LocksCommand.notHeld(name.get());
            }
            KeyItem key = queue.getFirst();
            LockOwner holder = LockOwner.of(key.value());
            // A holder without a pid is not a raftctl process. Such a client may keep renewing its
            // lease, so a wait for it might never end.
            boolean waits = !force.isSet() && holder.pid() != null && key.lease() != 0;
            ChangePlan plan = ChangePlan.of(
                    "Break lock '" + name.get() + "'? "
                            + (waits
                                    ? "The holder's command will be stopped."
                                    : "The old and the new holder may then run at once."),
                    "'" + name.get() + "' is held by " + holder.nameAndTime(),
                    queue.size() == 1
                            ? "it is free"
                            : "it goes to " + LockOwner.of(queue.get(1).value()).name());
            boolean takes = !waits || !key.key().equals(stoppingKey());
            if (plan.confirmOrPrint(globals(), dryRun.isSet(), members(holder, takes))) {
                if (takes) {
                    take(client, key, waits);
                }
                if (waits) {
                    awaitStop(client, holder);
                }
                print(
                        "Lock '" + name.get() + "' is no longer held by " + holder.name(),
                        members(holder, takes));
            }
        }
    }

    private Bytes stoppingKey() {
        return Bytes.of(LockNames.stoppingKey(name.get()));
    }

    private void take(RaftdClient client, KeyItem key, boolean waits) {
        TxnRequest same = TxnRequest.when(TxnCondition.createRevision(
                Keys.of(key.key()), TxnCondition.Is.EQUAL, key.createRevision()));
        TxnOp delete = TxnOp.delete(Keys.of(key.key()));
        if (!write(
                client,
                waits
                        ? same.then(
                                delete, TxnOp.put(stoppingKey(), key.value()).lease(key.lease()))
                        : same.then(delete))) {
            throw new Failure(
                            ErrorCode.COMPARE_FAILED,
                            "the holder has already released '" + name.get() + "'")
                    .unchanged()
                    .withNext(Step.run("locks"));
        }
        globals().invocation().changed();
    }

    /** Returns whether the transaction's condition held. */
    private boolean write(RaftdClient client, TxnRequest txn) {
        try {
            return globals().fence().around(client).txn(txn).succeeded();
        } catch (RaftdException e) {
            throw e.isLockLost() ? globals().fence().lost() : e;
        }
    }

    private void awaitStop(RaftdClient client, LockOwner holder) {
        Deadline deadline = Deadline.after(globals().timeout(TIMEOUT));
        globals().say("Waiting for the holder to stop its command, or for its TTL to expire");
        if (!deadline.await(
                LockedJob.RETRY_INTERVAL,
                () -> client.get(LockNames.stoppingKey(name.get())).isEmpty())) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "lock '" + name.get() + "' was broken, but " + holder.name()
                                    + " may still be running")
                    .withDetails(List.of(
                            "the next waiter gets the lock when the old holder's TTL expires"))
                    .withNext(Step.note("if the old holder is dead:")
                            .command("locks", "break", "--force", name.get()));
        }
    }

    private Consumer<Json> members(LockOwner holder, boolean takes) {
        return json -> json.put("name", name.get())
                .change(dryRun.isSet(), takes)
                .object("holder", () -> holder.write(json));
    }
}
