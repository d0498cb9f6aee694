package io.raftctl.offline;

import io.raftd.kv.command.CommandCodec;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A log entry, decoded for display.
 *
 * @param type "command", "noop" or "config"
 * @param timeMs the creation time by the leader's clock, in milliseconds since the epoch
 * @param crc the record's checksum, which also covers all earlier records
 */
public record LogEntry(
        long index, long term, String type, long sizeBytes, long timeMs, String summary, int crc) {
    static LogEntry of(Entry entry) {
        String type = switch (entry.type()) {
            case NOOP -> "noop";
            case CONFIGURATION -> "config";
            case COMMAND -> "command";
        };
        return new LogEntry(
                entry.index(),
                entry.term(),
                type,
                entry.length(),
                entry.wallTimeMs(),
                summary(entry),
                entry.crc());
    }

    private static String summary(Entry entry) {
        try {
            return switch (entry.type()) {
                case NOOP ->
                    ForcedInstall.isBarrier(entry)
                            ? "barrier for snapshot install --force"
                            : "term " + entry.term() + " begins" + leader(entry);
                case CONFIGURATION -> summary(ConfigurationCodec.decode(entry.payload()));
                case COMMAND ->
                    CommandCodec.decode(
                                    entry.buffer(), entry.payloadOffset(), entry.payloadLength())
                            .command()
                            .accept(new CommandSummary());
            };
        } catch (IllegalArgumentException e) {
            return "unreadable: " + e.getMessage();
        }
    }

    private static String leader(Entry noop) {
        ElectionResult result = ElectionResult.of(noop);
        return result == null
                ? ""
                : result.votes().stream()
                        .map(ReplicaId::node)
                        .collect(Collectors.joining(
                                " ", ": " + result.leader().node() + " elected by ", ""));
    }

    private static String summary(Configuration c) {
        String current = summary(c.current());
        String lease = c.lease() == null ? "" : "lease " + c.lease().durationMs() + "ms; ";
        String level = c.featureLevel() == Configuration.FIRST_LEVEL
                ? ""
                : "feature level " + c.featureLevel() + "; ";
        return level + lease + (c.old() == null ? current : current + "; old " + summary(c.old()));
    }

    private static String summary(Configuration.Group group) {
        String voters = "voters " + summary(group.voters());
        return group.learners().isEmpty()
                ? voters
                : voters + "; learners " + summary(group.learners());
    }

    private static String summary(List<Member> members) {
        return members.stream()
                .map(member -> member.replica().node() + "=" + member.address())
                .collect(Collectors.joining(", "));
    }
}
