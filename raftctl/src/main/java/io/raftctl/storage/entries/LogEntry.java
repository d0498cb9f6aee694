package io.raftctl.storage.entries;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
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
 * @param summary what the entry holds, in the words that scripts know
 * @param description what the entry changes, for people
 * @param leader the leader of the entry's term, or null if that is unknown
 * @param crc the record's checksum, which also covers all earlier records
 * @param write the details of a client's command, or null if there are none
 * @param by who asked for the entry, or null if that is unknown
 * @param cause why the leader changed, if the entry begins a term and that is known
 */
public record LogEntry(
        long index,
        long term,
        String type,
        long sizeBytes,
        long timeMs,
        String summary,
        String description,
        @Nullable String leader,
        int crc,
        @Nullable Write write,
        @Nullable String by,
        @Nullable String cause) {
    /**
     * The details of a command.
     *
     * @param by the name of its caller, or null if the log does not say
     * @param session the id of the client's session, or null if it had none
     * @param sequence its number in that session, which a retry repeats
     * @param isExpiry whether it is the cluster's own command that ends overdue leases
     * @param endsLeases whether it is that, or a revocation
     */
    public record Write(
            @Nullable String by,
            @Nullable String session,
            long sequence,
            boolean isExpiry,
            boolean endsLeases,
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

    /** Returns whether no names are given, or one of them {@link Write#isBy}. */
    public boolean isByAnyOf(List<String> names) {
        return names.isEmpty()
                || names.stream()
                        .anyMatch(name -> write == null ? name.equals(by) : write.isBy(name));
    }

    /** Returns this entry, which is no command, with its caller and the cause of its term. */
    LogEntry with(@Nullable String caller, @Nullable String why) {
        String text = why == null ? description : description + "; " + why;
        return new LogEntry(
                index, term, type, sizeBytes, timeMs, summary, text, leader, crc, write, caller,
                why);
    }

    /** Returns this entry, which ends leases, with the keys that went with them. */
    LogEntry deleting(Circumstances.Deleted keys) {
        long more = keys.count() - keys.first().size();
        String text = "del " + String.join(", ", keys.first())
                + (more > 0 ? " and " + more + " more" : "") + ": "
                + (write != null && write.isExpiry ? "the lease or ttl ran out" : description);
        return new LogEntry(
                index, term, type, sizeBytes, timeMs, summary, text, leader, crc, write, by, cause);
    }

    /** Decodes an entry without regard to the entries before it. */
    static LogEntry of(Entry entry) {
        return of(entry, null, null);
    }

    /** {@code before} is the configuration that precedes the entry, if that is known. */
    static LogEntry of(Entry entry, @Nullable String leader, @Nullable Configuration before) {
        String type = switch (entry.type()) {
            case NOOP -> "noop";
            case CONFIGURATION -> "config";
            case COMMAND -> "command";
        };
        Content content = content(entry, before);
        return new LogEntry(
                entry.index(),
                entry.term(),
                type,
                entry.length(),
                entry.wallTimeMs(),
                content.summary,
                content.description,
                leader,
                entry.crc(),
                content.write,
                content.write == null ? null : content.write.by,
                null);
    }

    private record Content(
            String summary, String description, @Nullable Write write) {
        Content(String text) {
            this(text, text, null);
        }
    }

    private static Content content(Entry entry, @Nullable Configuration before) {
        try {
            return switch (entry.type()) {
                case NOOP ->
                    new Content(
                            ForcedInstall.isBarrier(entry)
                                    ? "barrier for snapshot install --force"
                                    : "term " + entry.term() + " begins" + election(entry));
                case CONFIGURATION -> {
                    Configuration next = ConfigurationCodec.decode(entry.payload());
                    yield new Content(
                            summary(next),
                            entry.index() == 1
                                    ? ConfigurationChange.first(next)
                                    : ConfigurationChange.of(before, next),
                            null);
                }
                case COMMAND ->
                    content(CommandCodec.decode(
                            entry.buffer(), entry.payloadOffset(), entry.payloadLength()));
            };
        } catch (IllegalArgumentException e) {
            return new Content("unreadable: " + e.getMessage());
        }
    }

    private static Content content(Proposal p) {
        // A new cluster's first trim drops nothing. The leader's own checks for expiry have no
        // caller, and a client's only starts the history.
        boolean startsHistory =
                p.command() instanceof MvccCommand.TrimHistory t && t.revision() == 0
                        || p.command() instanceof MvccCommand.Expire && p.caller().length > 0;
        return new Content(
                CommandSummary.BRIEF.of(p.command()),
                startsHistory ? "start the history" : CommandSummary.WITH_KEYS.of(p.command()),
                new Write(
                        p.caller().length == 0
                                ? null
                                : new String(p.caller(), StandardCharsets.UTF_8),
                        p.hasSession() ? p.stamp().session().toString() : null,
                        p.stamp().sequence(),
                        p.command() instanceof MvccCommand.Expire,
                        WrittenKeys.endsLeases(p.command()),
                        Operation.of(p.command())));
    }

    private static String election(Entry noop) {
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
                        || c.featureLevel() == Configuration.BASE_LEVEL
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
