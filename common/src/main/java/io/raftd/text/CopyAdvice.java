package io.raftd.text;

import java.util.List;

/** What raftd and raftctl say of a second process on a copy of a member's data directory. */
public final class CopyAdvice {
    private CopyAdvice() {}

    public static Advice of(String id, String original) {
        return new Advice(
                "this instance of " + id + " is a copy of the node that is running at " + original,
                List.of(
                        Step.of("to turn the copy into a separate cluster, stop all copied nodes,"
                                + " and run these commands on one of them:"),
                        Step.run("snapshot", "save", "copy.snap", "--data-dir", "DIR"),
                        Step.run(
                                List.of("snapshot", "restore", "copy.snap", "--data-dir", "NEW"),
                                List.of("--id", id, "--listen", "HOST:PORT")),
                        Step.of("to move " + id + " instead, stop both instances, compare their"
                                        + " logs, and keep the one that has the newer writes:")
                                .command("log", "show", "--data-dir", "DIR")));
    }
}
