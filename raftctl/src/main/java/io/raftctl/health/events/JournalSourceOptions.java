package io.raftctl.health.events;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import io.raftctl.cluster.timeline.CollectedEvents.Unread;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles the {@code --data-dir} option, which makes a command read event journals from disk
 * instead of from running nodes. This class also warns about unreadable journals.
 */
final class JournalSourceOptions {
    /** The interval between polls of running nodes. */
    static final Duration INTERVAL = Duration.ofMillis(200);

    /** How long a poll waits for a node. The first poll uses the normal request timeout instead. */
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final Value<List<Path>> directories;

    private final Set<String> warned = new HashSet<>();

    JournalSourceOptions(Syntax syntax) {
        directories = SharedOptions.dataDirectory(syntax, """
                read the events from the data directory of a running or stopped node; can be
                repeated
                """).repeatable();
    }

    boolean isStored() {
        return !directories.get().isEmpty();
    }

    Journals open(Globals globals) {
        return isStored()
                ? new StoredJournals(directories.get())
                : running(globals, globals.clients().create());
    }

    /** Opens the journals of running nodes, for a verb that stays open. */
    static RemoteJournals following(Globals globals) {
        return running(globals, globals.clients().following(Globals.REQUEST_TIMEOUT));
    }

    private static RemoteJournals running(Globals globals, ClusterClient client) {
        return new RemoteJournals(client, globals.timeout(Globals.REQUEST_TIMEOUT), TIMEOUT);
    }

    /**
     * Checks the result of the first read of the journals. Fails if no journal could be read.
     * Otherwise prints any warnings.
     */
    Journals.Batch first(Globals globals, Journals.Batch batch) {
        if (batch.read().isEmpty()) {
            throw new Failure(
                            ErrorCode.UNREACHABLE,
                            "cannot read the events of any node",
                            batch.unread().stream()
                                    .map(u -> new Failure.Endpoint(u.whose(), u.cause()))
                                    .toList())
                    .withNext(
                            isStored()
                                    ? Step.of("set --data-dir to a node's data directory"
                                            + " (raftd's --data option)")
                                    : GeneralSteps.CHECK_ENDPOINTS)
                    .checking("the addresses, or use --data-dir DIR");
        }
        return warn(globals, batch);
    }

    /**
     * Warns about unreadable or damaged journals. The warning is not repeated while a journal stays
     * unreadable.
     */
    Journals.Batch warn(Globals globals, Journals.Batch batch) {
        for (Unread unread : batch.unread()) {
            if (warned.add(unread.whose())) {
                globals.say("the events of " + unread.name() + " are missing: " + unread.cause());
            }
        }
        warned.removeIf(
                whose -> batch.unread().stream().noneMatch(u -> u.whose().equals(whose)));
        batch.flaws()
                .forEach(flaw -> globals.say(
                        "some events are missing from " + flaw.source() + ": " + flaw.text()));
        return batch;
    }
}
