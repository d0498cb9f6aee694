package io.raftd.client.view;

import io.raftd.protocol.wire.Status;

import java.util.List;

/** Checks that the history of changes reaches back far enough for watches and paged reads. */
final class HistoryReach {
    private HistoryReach() {}

    /** Returns a warning if lack of room has cut the history of any of these nodes short. */
    static List<Reason> reasons(List<Status> nodes) {
        return nodes.stream().anyMatch(node -> node.getCoordination().getHistoryShort())
                ? List.of(new Reason(
                        Reason.Code.HISTORY_SHORT,
                        null,
                        "the history has space for less than a minute of changes;"
                                + " watches and paged reads that fall behind fail"))
                : List.of();
    }
}
