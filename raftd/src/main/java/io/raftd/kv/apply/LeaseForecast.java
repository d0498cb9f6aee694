package io.raftd.kv.apply;

import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.LeaseTable;
import io.raftd.kv.mvcc.LeaseTable.Granted;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the results of renewals before the commands ahead of them are applied. It runs those
 * commands on a copy of the leases, and rules out every lease that one of them might end. Any other
 * lease will exist when its renewal is applied. All commands must be of the term of the last
 * applied entry. The first may be partly applied.
 */
public final class LeaseForecast {
    private final KeySpace keys;
    private final LeaseTable leases;
    private long nowMs;

    /** The leases' clock at the last expiry entry, which may have ended any lease due before. */
    private long expiredAtMs = Long.MIN_VALUE;

    /** Whether a command may have replaced all leases, or taken away the right to renew them. */
    private boolean blind;

    public LeaseForecast(KeySpace keys) {
        this.keys = keys;
        leases = keys.leases().fork();
        nowMs = keys.nowMs();
    }

    /** Takes the next command, and returns its result if it is a renewal that will succeed. */
    public @Nullable CommandResult next(Proposal proposal, long clusterTimeMs) {
        leases.advance(leases.term(), clusterTimeMs - nowMs);
        nowMs = clusterTimeMs;
        if (proposal.command() instanceof MvccCommand.Renew renew) {
            return blind || proposal.hasSession() || proposal.isOutdated(keys.accounts())
                    ? null
                    : renew(renew.ids());
        }
        removeEndangered(proposal.command());
        return null;
    }

    private void removeEndangered(Command command) {
        switch (command) {
            case MvccCommand.Fenced fenced -> removeEndangered(fenced.command());
            case MvccCommand.Confined confined -> removeEndangered(confined.command());
            case MvccCommand.Revoke revoke -> leases.remove(revoke.id());
            case MvccCommand.Expire _ -> expiredAtMs = leases.clockMs();
            case RestoreStep.Commit _, AccountChange _ -> blind = true;
            default -> {}
        }
    }

    private @Nullable CommandResult renew(List<Long> ids) {
        List<LeaseInfo> renewed = new ArrayList<>();
        for (long id : ids) {
            Granted lease = leases.get(id);
            // An implicit lease ends with its last key, which any command may delete.
            if (lease != null && !lease.implicit() && lease.deadlineMs() >= expiredAtMs) {
                leases.renew(lease);
                renewed.add(new LeaseInfo(id, lease.ttlMs(), lease.ttlMs(), List.of()));
            }
        }
        return renewed.size() == ids.size()
                ? new CommandResult.Renewed(keys.visible().revision(), renewed)
                : null;
    }
}
