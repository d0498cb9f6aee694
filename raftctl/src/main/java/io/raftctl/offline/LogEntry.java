package io.raftctl.offline;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A log entry, decoded for display.
 *
 * @param type "command", "noop" or "config"
 * @param timeMs the creation time by the leader's clock, in milliseconds since the epoch
 * @param crc the record's checksum, which also covers all earlier records
 * @param write the details of a client's command, or null if there are none or nobody asked
 */
public record LogEntry(
        long index,
        long term,
        String type,
        long sizeBytes,
        long timeMs,
        String summary,
        int crc,
        @Nullable Write write) {
    /**
     * The details of a command.
     *
     * @param by the name of its caller, or null if the log does not say
     * @param session the id of the client's session, or null if it had none
     * @param sequence its number in that session, which a retry repeats
     * @param isExpiry whether it is the cluster's own command that ends overdue leases
     */
    public record Write(
            @Nullable String by,
            @Nullable String session,
            long sequence,
            boolean isExpiry,
            List<Operation> operations) {
        /** How many characters of its id name a session. */
        public static final int SESSION_CHARS = 8;

        /** Returns whether this is its caller's name, or the start of its session's id. */
        public boolean isBy(String name) {
            return name.equals(by)
                    || session != null
                            && name.length() >= SESSION_CHARS
                            && session.startsWith(name);
        }
    }

    public LogEntry(
            long index,
            long term,
            String type,
            long sizeBytes,
            long timeMs,
            String summary,
            int crc) {
        this(index, term, type, sizeBytes, timeMs, summary, crc, null);
    }

    public @Nullable String by() {
        return write == null ? null : write.by;
    }

    /** Returns whether no names are given, or one of them {@link Write#isBy}. */
    public boolean isByAnyOf(List<String> names) {
        return names.isEmpty() || write != null && names.stream().anyMatch(write::isBy);
    }

    static LogEntry detailed(Entry entry) {
        LogEntry e = of(entry);
        return new LogEntry(
                e.index, e.term, e.type, e.sizeBytes, e.timeMs, e.summary, e.crc, write(entry));
    }

    /** The summary says why a command is unreadable. */
    private static @Nullable Write write(Entry entry) {
        if (entry.type() != EntryType.COMMAND) {
            return null;
        }
        try {
            Proposal p = CommandCodec.decode(
                    entry.buffer(), entry.payloadOffset(), entry.payloadLength());
            return new Write(
                    p.caller().length == 0 ? null : new String(p.caller(), StandardCharsets.UTF_8),
                    p.hasSession() ? p.stamp().session().toString() : null,
                    p.stamp().sequence(),
                    p.command() instanceof MvccCommand.Expire,
                    Operation.of(p.command()));
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }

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
