package io.raftctl.dashboard.model;

import org.jspecify.annotations.Nullable;

/**
 * A change or a check that the operator can request from the dashboard. Each action corresponds to
 * a raftctl command.
 */
public sealed interface Action {
    /** Runs {@code leader transfer}. A null target selects the best-suited follower. */
    record TransferLeadership(@Nullable String target) implements Action {}

    /** Runs {@code snapshot take}. A null node selects every node. */
    record TakeSnapshot(@Nullable String node) implements Action {}

    /** Runs {@code snapshot install --force}. */
    record InstallSnapshot(String node) implements Action {}

    /**
     * A command that changes nothing. It needs no dry run, so {@link ActionRunner#plan} runs the
     * real command.
     */
    sealed interface Report extends Action {}

    /** Runs {@code doctor}. */
    record Doctor() implements Report {}

    /** Runs {@code member messages --follow} for the node at an address. */
    record Messages(String address) implements Report {}

    /** Runs {@code member settings} for the node at an address. */
    record Settings(String address) implements Report {}

    /** Runs {@code member add}. */
    record Add(String id, String address, boolean learner) implements Action {}

    /** Runs {@code member replace}. */
    record Replace(String old, String id, String address) implements Action {}

    /** Runs {@code member remove}. */
    record Remove(String id) implements Action {}

    /** Runs {@code undo} for one log entry. */
    record Undo(long index) implements Action {}
}
