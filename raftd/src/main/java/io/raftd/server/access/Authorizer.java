package io.raftd.server.access;

import io.raftd.accounts.Accounts;
import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.mvcc.LocalStore;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.wire.Request;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.security.Caller;
import io.raftd.security.Callers;
import io.raftd.security.Credentials;
import io.raftd.security.Denial;
import io.raftd.security.Permissions;
import io.raftd.security.Rights;
import io.raftd.security.Tokens;
import io.raftd.tls.AccessRole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks callers against this node's copy of the users and roles, which may lag behind. These rules
 * make the outcome that of the newest copy:
 *
 * <ul>
 *   <li>Before it denies anything, the node catches up with the leader.
 *   <li>A read is checked again when its answer is ready ({@link #confirm}).
 *   <li>A write names the copy that allowed it, and the store drops it if a right has gone since.
 *   <li>A node that has had a newer copy, or has met a peer with one, does not go by its own.
 * </ul>
 *
 * A node's certificate has no rights while its id is removed. Use this class only on the event
 * loop.
 */
public final class Authorizer {
    /** How long a request waits for the node to catch up, unless it is busy doing so. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final LocalStore store;
    private final Inbox inbox;
    private final Supplier<NodeStatus> node;
    private final Callers callers = new Callers();
    private final List<Runnable> listeners = new ArrayList<>();
    private List<Wait> waits = new ArrayList<>();
    private Accounts announced = Accounts.NONE;
    private boolean choosingKey;

    private Supplier<@Nullable Configuration> members = () -> null;
    private @Nullable Configuration knownMembers;
    private Set<String> removedIds = Set.of();
    private Set<String> announcedRemovals = Set.of();

    /** The copy counts once it is {@link Accounts#restrictedAt} this revision or a later one. */
    private long expected;

    private LongConsumer saveExpected = _ -> {};

    /** Receives a decision. {@code denial} is null if the caller may go on. */
    public interface Decision {
        void made(Caller caller, @Nullable Denial denial);
    }

    public Authorizer(LocalStore store, Inbox inbox, Supplier<NodeStatus> node) {
        this.store = store;
        this.inbox = inbox;
        this.node = node;
    }

    public Accounts accounts() {
        return store.reader().accounts();
    }

    public Caller identify(Credentials credentials) {
        Caller caller = callers.identify(credentials, accounts(), isBehind());
        return isRemoved(credentials) ? caller.asRemoved() : caller;
    }

    /** Sets the source of the node's configuration, which is asked for each request of a node. */
    public void followMembers(Supplier<@Nullable Configuration> source) {
        members = source;
    }

    private boolean isRemoved(Credentials credentials) {
        return credentials.node() != null && removedIds().contains(credentials.node());
    }

    /**
     * Returns the ids whose certificates have no rights. A removal counts before it is committed,
     * because a node that has restarted does not know what is. The node's own id never counts: one
     * that has been added again passes its old removal while it catches up.
     */
    private Set<String> removedIds() {
        Configuration now = members.get();
        if (!Objects.equals(now, knownMembers)) {
            removedIds = new HashSet<>(now == null ? Set.of() : now.removedIds());
            removedIds.remove(node.get().self().node());
        }
        knownMembers = now;
        return removedIds;
    }

    /** Starts with the expected revision of the last run, and saves each change of it. */
    public void remember(long saved, LongConsumer save) {
        expected = saved;
        saveExpected = save;
    }

    /** Returns the revision of the users and roles that this node's peers may expect. */
    public long rightsRevision() {
        return accounts().restrictedAt();
    }

    /** Notes that the cluster has reached this revision of the users and roles. */
    void expect(long revision) {
        if (revision > expected) {
            setExpected(revision);
        }
    }

    private void setExpected(long revision) {
        expected = revision;
        saveExpected.accept(revision);
    }

    boolean isBehind() {
        return expected > 0 && accounts().restrictedAt() < expected;
    }

    /** Returns the same caller with the rights that it has now. */
    public Caller refresh(Caller caller) {
        Accounts now = accounts();
        return now == caller.accounts()
                        && caller.provisional() == (now.restrictedAt() < expected)
                        && caller.removed() == isRemoved(caller.credentials())
                ? caller
                : identify(caller.credentials());
    }

    /** Applies a rule, at once if it allows the caller. A denial is recorded in the audit trail. */
    public void check(Caller known, Function<Caller, @Nullable Denial> rule, Decision then) {
        Caller caller = refresh(known);
        if (rule.apply(caller) == null) {
            then.made(caller, null);
        } else if (caller.credentials().fixedRights() != null && !caller.removed()) {
            decide(caller, rule, then);
        } else {
            catchUp(() -> decide(refresh(caller), rule, then));
        }
    }

    private static void decide(
            Caller caller, Function<Caller, @Nullable Denial> rule, Decision then) {
        Denial denial = rule.apply(caller);
        if (denial != null) {
            denial.record(caller);
        }
        then.made(caller, denial);
    }

    /**
     * Returns whether a request must wait for {@link #catchUp}. The members and the leader change
     * outside the store, so a new leader must first have applied what the old one has committed.
     */
    public boolean isTooEarly(Caller caller, Request request) {
        if (!request.hasChangeMembers() && !request.hasTransfer()
                || caller.credentials().fixedRights() != null) {
            return false;
        }
        NodeStatus now = node.get();
        return mayHaveUsers(now)
                && (now.role() == RoleName.LEADER || now.role() == RoleName.CANDIDATE)
                && store.reader().appliedTerm() < now.term();
    }

    private static boolean mayHaveUsers(NodeStatus now) {
        Configuration members = now.membership().configuration();
        return members != null && members.featureLevel() >= AccountChange.ACCOUNTS_LEVEL;
    }

    /**
     * Checks a read again, now that its answer is ready. The log and the snapshots can be ahead of
     * the store, so their bytes wait until it has applied what is committed.
     *
     * @param late runs instead if that takes too long
     */
    public void confirm(Caller caller, Request request, Decision then, Runnable late) {
        if (caller.equals(Caller.NODE)) {
            then.made(caller, null);
        } else if (mayBeAhead(caller, request)) {
            long committed = node.get().log().commitIndex();
            BooleanSupplier applied = () -> hasApplied(committed);
            Runnable decide = () -> recheck(caller, request, then);
            if (applied.getAsBoolean()) {
                decide.run();
            } else {
                waits.add(new Wait(applied, decide, late));
            }
        } else {
            recheck(caller, request, then);
        }
    }

    private boolean hasApplied(long index) {
        return store.reader().appliedIndex() >= index && !store.reader().isDiscarded();
    }

    private boolean mayBeAhead(Caller caller, Request request) {
        if (!Permissions.readsFiles(request)) {
            return false;
        }
        Rights fixed = caller.credentials().fixedRights();
        return (fixed == null || !fixed.include(AccessRole.ADMIN)) && mayHaveUsers(node.get());
    }

    private void recheck(Caller before, Request request, Decision then) {
        Caller now = refresh(before);
        if (now.accounts() == before.accounts() && !now.provisional() && !now.removed()) {
            then.made(now, null);
        } else {
            decide(now, caller -> Permissions.denial(caller, request), then);
        }
    }

    /** Runs an action once this node has all that is committed, or has tried for long enough. */
    public void catchUp(Runnable then) {
        boolean[] answered = {false};
        long awaited = expected;
        Reply<StateMachine.Answer> reply = new Reply<>() {
            @Override
            public void done(StateMachine.Answer unused) {
                // After a recovery, the cluster itself can have less than this node once had.
                if (expected == awaited && isBehind()) {
                    setExpected(accounts().restrictedAt());
                }
                answered[0] = true;
            }

            @Override
            public void refused(Refusal refusal) {
                answered[0] = true;
            }
        };
        NodeStatus now = node.get();
        long committed = now.log().commitIndex();
        answered[0] = now.leader() == null
                || !inbox.offer(new Input.Read(StoreReader.QUERY, false, reply, Runnable::run));
        BooleanSupplier current = () -> answered[0] && hasApplied(committed) && !isBehind();
        if (current.getAsBoolean()) {
            then.run();
        } else {
            waits.add(new Wait(current, then, then));
        }
    }

    /** Runs an action after each change of rights, before any watch sends more. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Announces changed rights, proposes a missing key for tokens, and ends the waits that are
     * over. Call this after each turn of the node, before reads and watches are served.
     */
    public void turn(long now) {
        Accounts accounts = accounts();
        if (accounts != announced || !removedIds().equals(announcedRemovals)) {
            announcedRemovals = removedIds();
            announced = accounts;
            expect(accounts.restrictedAt());
            listeners.forEach(Runnable::run);
        }
        if (accounts.isEnabled() && accounts.signingKey().length == 0) {
            chooseKey(accounts);
        }
        if (!waits.isEmpty()) {
            List<Wait> due = waits;
            waits = new ArrayList<>();
            due.stream().filter(wait -> !wait.ends(now)).forEach(wait -> waits.add(wait));
        }
    }

    /**
     * Proposes a key for tokens if this node leads. A cluster that was made from a backup needs a
     * key of its own.
     */
    private void chooseKey(Accounts accounts) {
        if (choosingKey || node.get().role() != RoleName.LEADER) {
            return;
        }
        Proposal proposal =
                Proposal.checked(AccountChange.enable(Tokens.newKey()), accounts.revision());
        Reply<StateMachine.Result> reply = new Reply<>() {
            @Override
            public void done(StateMachine.Result result) {
                choosingKey = false;
            }

            @Override
            public void refused(Refusal refusal) {
                waits.add(new Wait(() -> false, () -> {}, () -> choosingKey = false));
            }
        };
        choosingKey = inbox.offer(new Input.Propose(CommandCodec.encode(proposal), reply));
    }

    /** Waits for a condition. Its time starts with the next turn, and again as the node replays. */
    private final class Wait {
        private final long committed = node.get().log().commitIndex();
        private long applied = -1;
        private long deadline;
        private final BooleanSupplier condition;
        private final Runnable met;
        private final Runnable late;

        Wait(BooleanSupplier condition, Runnable met, Runnable late) {
            this.condition = condition;
            this.met = met;
            this.late = late;
        }

        boolean ends(long now) {
            long index = store.reader().appliedIndex();
            long reached = isBehind() ? index : Math.min(committed, index);
            if (reached > applied || store.reader().isDiscarded()) {
                applied = reached;
                deadline = now + PATIENCE_NS;
            }
            if (condition.getAsBoolean()) {
                met.run();
            } else if (now - deadline >= 0) {
                late.run();
            } else {
                return false;
            }
            return true;
        }
    }
}
