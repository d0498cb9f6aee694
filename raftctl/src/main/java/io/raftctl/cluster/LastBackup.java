package io.raftctl.cluster;

import io.raftctl.cli.output.Text;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.wire.Status;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The newest backup of which a member has heard. Both times are by that member's clock. */
public record LastBackup(long timeMs, long ageMs) {
    public static Optional<LastBackup> of(ClusterView view) {
        return view.members().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .filter(status -> status.getBackupTimeMs() > 0)
                .map(LastBackup::of)
                .min(Comparator.comparingLong(LastBackup::ageMs));
    }

    private static LastBackup of(Status status) {
        long timeMs = status.getBackupTimeMs();
        return new LastBackup(timeMs, Math.max(0, status.getWallTimeMs() - timeMs));
    }

    @Override
    public String toString() {
        return "last backup " + Text.duration(ageMs / 1000 * 1000) + " ago";
    }
}
