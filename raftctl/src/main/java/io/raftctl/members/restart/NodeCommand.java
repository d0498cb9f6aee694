package io.raftctl.members.restart;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.process.UnguardedCommand;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Runs the operator's command for one node. It never ends it: half a restart leaves a node down.
 */
final class NodeCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private final Globals globals;
    private final String name;
    private final List<String> words;
    private final Process process;

    /** Starts the command. */
    NodeCommand(Globals globals, String node, List<String> words) {
        this.globals = globals;
        this.words = words;
        name = "the command for " + node;
        Failure.checkInterrupted();
        try {
            process = UnguardedCommand.start(globals, words);
        } catch (IOException e) {
            throw new Failure(
                    ErrorCode.FAILED, "cannot run '" + words.getFirst() + "': " + e.getMessage());
        }
    }

    Process process() {
        return process;
    }

    /** Fails unless the command succeeds within the limit. */
    void await(Duration limit) {
        awaitExit(globals.deadline(limit));
        if (process.isAlive()) {
            throw new Failure(
                            ErrorCode.WAIT_TIMED_OUT,
                            name + " is still running after " + Phrases.duration(limit.toMillis())
                                    + ": " + CommandTemplate.line(words))
                    .withNext("wait for process " + process.pid() + ", or kill it");
        }
        Failure.checkInterrupted();
        if (process.exitValue() != 0) {
            throw new Failure(
                    ErrorCode.FAILED,
                    name + " exited with " + process.exitValue() + ": "
                            + CommandTemplate.line(words));
        }
    }

    /** An interrupt does not end this wait, but stays set. */
    private void awaitExit(Deadline deadline) {
        boolean interrupted = false;
        Deadline reminder = globals.deadline(REMINDER);
        while (process.isAlive() && !deadline.isOver()) {
            boolean urged = Thread.interrupted();
            interrupted |= urged;
            if (urged || reminder.isOver()) {
                globals.say("Waiting for " + name + ", process " + process.pid());
                reminder = globals.deadline(REMINDER);
            }
            globals.machine().park(POLL_INTERVAL.toNanos());
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
