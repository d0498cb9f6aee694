package io.raftctl.cluster.timeline;

import io.raftd.names.AutopilotAction;
import io.raftd.names.EventType;
import io.raftd.names.MemberState;
import io.raftd.text.Phrases;
import io.raftd.text.WireText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes in words an event that a node has recorded, such as a vote, a restart or a snapshot. If
 * the event lacks a field that the text needs, the text shows {@code -} in its place.
 */
public final class EventText {
    private EventText() {}

    /**
     * Returns the event's details without its type, for a table that shows the type in another
     * column. For example, the details of a {@code transfer_started} event are "to n4".
     */
    public static String of(NodeEvent e) {
        return switch (e.kind()) {
                    case ELECTION_TIMEOUT ->
                        silence(e) + optional("; no election: ", e, "hindrance");
                    case PREVOTE_REQUESTED, VOTE_REQUESTED -> logEnd(e);
                    case PREVOTE, VOTE -> vote(e);
                    case ROLE_CHANGED -> field(e, "to") + optional(": ", e, "reason");
                    case LEADER_ELECTED -> elected(e);
                    case ELECTION_LEARNED -> field(e, "leader") + " won " + elected(e);
                    case LEADER_CHANGED -> e.leader() == null ? "no leader" : e.leader() + " leads";
                    case STEPPED_DOWN -> stepDownReason(e);
                    case QUORUM_LOST -> silent(e.silent(), "is", "are");
                    case QUORUM_REGAINED -> duration("after ", e, "lostMs");
                    case QUORUM_CHANGED -> quorum(e);
                    case PAUSED -> duration("for ", e, "pausedMs");
                    case CLOCK_JUMPED ->
                        (e.numberOr("byMs", 0) < 0 ? "back by " : "forward by ")
                                + Phrases.duration(Math.abs(e.numberOr("byMs", 0)));
                    case TRANSFER_STARTED -> "to " + field(e, "target") + transferMotive(e);
                    case TRANSFER_FAILED -> field(e, "target") + " did not take over";
                    case CONFIG_CHANGED -> configuration(e);
                    case STARTED ->
                        startState(e)
                                + optional("; version ", e, "version")
                                + e.texts("notes").stream()
                                        .map(note -> "; " + note)
                                        .collect(Collectors.joining());
                    case STOPPING -> "on request";
                    case REMOVED -> "no longer a member";
                    case ACCESS -> access(e);
                    case REQUESTED -> requested(e);
                    case AUTOPILOT ->
                        AutopilotAction.of(e.action()).done(field(e, "member"))
                                + optional(": ", e, "reason");
                    case SLOW_WRITE -> SlowWriteText.of(e);
                    case FAULT_INJECTED ->
                        field(e, "faults").equals("none")
                                ? "all faults removed"
                                : field(e, "faults");
                    default -> storage(e);
                }
                + times(e);
    }

    private static String storage(NodeEvent e) {
        Long bytes = e.number("sizeBytes");
        return switch (e.kind()) {
            case SNAPSHOT_TAKEN -> upTo(e) + optional(", term ", e, "snapshotTerm");
            case SNAPSHOT_SENT ->
                "to " + field(e, "to") + ", " + upTo(e)
                        + (bytes == null ? "" : ", " + Phrases.size(bytes));
            case SNAPSHOT_UPLOADED ->
                upTo(e)
                        + (bytes == null ? "" : ", " + Phrases.size(bytes))
                        + optional(", from ", e, "who");
            case SNAPSHOT_INSTALLED, LOG_REBUILT -> upTo(e);
            case LOG_TRUNCATED -> "index " + field(e, "from") + " to " + field(e, "to");
            case ENTRIES_LOST ->
                "log ends at index " + field(e, "lastIndex") + ", not " + field(e, "acknowledged");
            case DIVERGED ->
                "from " + field(e, "other")
                        + (Objects.equals(e.index(), 0L)
                                ? ": two leaders in term " + e.term()
                                : " at index " + field(e, "index"));
            case STORAGE_FAULT -> field(e, e.message() == null ? "kind" : "message");
            case STORAGE_RECOVERED ->
                switch (String.valueOf(e.storageFault())) {
                    case "stalled" -> "the disk is responding again";
                    case "snapshot" -> "snapshots succeed again";
                    case "snapshot_deletion" -> "the old snapshots were deleted";
                    case "files_lost" -> "the data directory is complete again";
                    default -> "the disk has space again";
                };
            case RESTORED ->
                (field(e, "scope").equals("all") ? "all keys" : "a prefix")
                        + optional(" as of index ", e, "backupIndex");
            case EVENTS_COPIED -> field(e, "count") + " of " + Phrases.and(e.texts("nodes"));
            case EVENTS_DROPPED, ACCESS_DROPPED -> field(e, "count") + " not recorded";
            default ->
                e.fields().keySet().stream()
                        .filter(name -> !field(e, name).equals("-"))
                        .map(name -> name + "=" + field(e, name))
                        .collect(Collectors.joining(" "));
        };
    }

    /** Returns what the event's node did, such as "won term 7 with the votes of n1 and n2". */
    public static String sentence(NodeEvent e) {
        return switch (e.kind()) {
            case LEADER_ELECTED -> "won term " + e.term() + withVotes(e);
            case STEPPED_DOWN ->
                "handed_over".equals(e.reason())
                        ? stepDownReason(e)
                        : "stepped down: it " + stepDownReason(e);
            case ELECTION_TIMEOUT -> "timed out: " + of(e);
            case PREVOTE_REQUESTED -> "asked for pre-votes for term " + e.term() + times(e);
            case VOTE_REQUESTED -> "asked for votes for term " + e.term();
            case PREVOTE, VOTE -> voteSentence(e) + times(e);
            case ROLE_CHANGED -> "became " + of(e);
            case LEADER_CHANGED -> e.leader() == null ? "has no leader" : "knows that " + of(e);
            case ELECTION_LEARNED -> "learned that " + of(e);
            case QUORUM_LOST -> "lost its quorum: " + of(e);
            case QUORUM_CHANGED -> of(e);
            case PAUSED -> "was paused " + of(e);
            case QUORUM_REGAINED -> "has a leader again " + of(e);
            case TRANSFER_STARTED -> "started to transfer leadership " + of(e);
            case TRANSFER_FAILED -> "still leads: " + of(e);
            case CONFIG_CHANGED -> configurationChange(null, e);
            case STARTED -> "started" + optional(", version ", e, "version");
            case STOPPING -> "stopped on request";
            case REMOVED -> "was removed from the cluster";
            case SNAPSHOT_TAKEN -> "took a snapshot " + upTo(e);
            case SNAPSHOT_SENT -> "sent a snapshot " + of(e);
            case SNAPSHOT_UPLOADED -> "received an uploaded snapshot file " + of(e);
            case SNAPSHOT_INSTALLED -> "received a snapshot " + upTo(e);
            case LOG_REBUILT -> "rebuilt its log " + upTo(e);
            case LOG_TRUNCATED -> "dropped uncommitted entries, " + of(e);
            case ENTRIES_LOST -> "lost entries: its " + of(e);
            case DIVERGED -> "diverged " + of(e);
            case STORAGE_FAULT -> "reported a disk problem: " + of(e);
            case STORAGE_RECOVERED ->
                "no_space".equals(e.storageFault())
                        ? "has disk space again"
                        : "reported that " + of(e);
            case RESTORED -> "restored " + of(e);
            case AUTOPILOT, REQUESTED -> of(e);
            case FAULT_INJECTED ->
                field(e, "faults").equals("none") ? of(e) : "fault injected: " + of(e);
            default -> e.type().replace('_', ' ') + (of(e).isEmpty() ? "" : ": " + of(e));
        };
    }

    /**
     * Returns what a {@code config_changed} event changed, such as "changed the voters to n2 and
     * n3; n1 has left".
     *
     * @param before the previous {@code config_changed} event, with which {@code e} is compared, or
     *     null if it is unknown
     */
    public static String configurationChange(@Nullable NodeEvent before, NodeEvent e) {
        List<String> voters = sorted(e, "voters");
        List<String> learners = sorted(e, "learners");
        if (e.raisedLevel() != null) {
            return "raised the feature level to " + e.raisedLevel();
        }
        if (before == null) {
            return "changed the configuration: " + configuration(e);
        }
        List<String> left = Stream.of(before.voters(), before.leaving(), before.learners())
                .flatMap(List::stream)
                .filter(id -> !voters.contains(id)
                        && !learners.contains(id)
                        && !e.leaving().contains(id))
                .toList();
        if (before.isJoint() || !voters.equals(sorted(before, "voters"))) {
            return "changed the voters to " + Phrases.and(voters)
                    + (left.isEmpty()
                            ? ""
                            : "; " + Phrases.and(left)
                                    + (left.size() == 1 ? " has left" : " have left"));
        }
        List<String> added =
                learners.stream().filter(id -> !before.learners().contains(id)).toList();
        if (!added.isEmpty()) {
            return "added " + Phrases.and(added) + " as a learner";
        }
        return left.isEmpty() ? configurationChange(null, e) : "removed " + Phrases.and(left);
    }

    /**
     * Returns in words why a voter refused its vote, given a code such as {@code log_behind}. In
     * the returned text, "it" means the voter.
     */
    public static String refusal(String reason) {
        return switch (reason) {
            case "log_behind" -> "its log was newer";
            case "already_voted" -> "it had already voted";
            case "leader_alive" -> "it still had a leader";
            case "stale_term" -> "it was in a newer term";
            case "not_a_member" -> "it was not a member yet";
            case "disk_stalled" -> "its disk was stalled";
            case "rebuilding" -> "it was rebuilding its log";
            default -> reason;
        };
    }

    /**
     * Returns why a leader began a transfer of leadership on its own initiative, such as " (disk
     * full)", given the {@code transfer_started} event. Returns an empty string if the event gives
     * no such reason.
     */
    static String transferMotive(NodeEvent e) {
        return (e.flag("diskStalled") ? " (disk stalled)" : "")
                + (e.flag("diskFull") ? " (disk full)" : "")
                + (e.flag("priority") ? " (priority)" : "");
    }

    private static String quorum(NodeEvent e) {
        return (e.commits()
                        ? "can commit" + duration(" again after ", e, "blockedMs")
                        : "cannot commit")
                + OutageFactor.faults(e.voterFaults()).stream()
                        .map(fault -> "; " + fault)
                        .collect(Collectors.joining());
    }

    private static String requested(NodeEvent e) {
        String what = switch (String.valueOf(e.action())) {
            case "change_members" -> "the membership change at index " + e.index();
            case "transfer" -> "a transfer of leadership" + optional(" to ", e, "member");
            case "install" -> "a forced snapshot install" + optional(" on ", e, "member");
            default -> field(e, "action");
        };
        return Objects.requireNonNullElse(e.who(), "somebody") + " asked for " + what;
    }

    private static String access(NodeEvent e) {
        return Objects.requireNonNullElse(e.text("who"), "anonymous") + " from " + field(e, "from")
                + ": " + field(e, "action") + ": " + field(e, "result").toLowerCase(Locale.ROOT)
                + (Objects.equals(e.number("count"), 1L)
                        ? ""
                        : " (" + field(e, "count") + " times)")
                // Nodes up to release 1.3.0 append advice for the refused client to the field
                // "reason". Print only the reason itself.
                + WireText.advice(optional(": ", e, "reason")).summary();
    }

    private static String silence(NodeEvent e) {
        String leader = e.leader();
        return (leader == null ? "no leader" : leader + (e.isLeaderGone() ? " down" : " silent"))
                + duration(" for ", e, "silentMs");
    }

    /**
     * Describes a vote, such as "from n2" or "for n1". Both the candidate and the voter record each
     * vote, so the wording depends on whose journal the event is from.
     */
    private static String vote(NodeEvent e) {
        boolean received = e.node().equals(e.candidate());
        if (e.isGranted()) {
            return received ? "from " + field(e, "voter") : "for " + field(e, "candidate");
        }
        return (received ? field(e, "voter") + " refused" : "not for " + field(e, "candidate"))
                + ": " + refusal(field(e, "reason"));
    }

    private static String voteSentence(NodeEvent e) {
        String vote = e.is(EventType.PREVOTE) ? "pre-vote" : "vote";
        String reason = ": " + refusal(field(e, "reason"));
        if (e.node().equals(e.candidate())) {
            String whose = "the " + vote + " of " + field(e, "voter");
            return e.isGranted() ? "got " + whose : "was refused " + whose + reason;
        }
        String gift = field(e, "candidate") + " its " + vote;
        return e.isGranted() ? "gave " + gift : "refused " + gift + reason;
    }

    private static String elected(NodeEvent e) {
        return "term " + e.term() + ", votes of " + field(e, "votes")
                + duration(", ", e, "electionMs");
    }

    private static String stepDownReason(NodeEvent e) {
        return switch (field(e, "reason")) {
            case "quorum_lost" -> "lost its quorum";
            case "newer_term" -> "saw a newer term" + optional(" on ", e, "to");
            case "handed_over" -> "handed leadership to " + field(e, "to");
            case "removed" -> "left the voters";
            default -> field(e, "reason");
        };
    }

    private static String startState(NodeEvent e) {
        return Map.of(
                        MemberState.WAITING.word(),
                        "is waiting to be added",
                        MemberState.FORMING.word(),
                        "forms a new cluster",
                        MemberState.REBUILDING.word(),
                        "rebuilds its log",
                        MemberState.DAMAGED.word(),
                        "its log is damaged",
                        MemberState.REMOVED.word(),
                        "no longer a member")
                .getOrDefault(field(e, "state"), "last index " + field(e, "lastIndex"));
    }

    private static String configuration(NodeEvent e) {
        if (e.raisedLevel() != null) {
            return "feature level raised to " + e.raisedLevel();
        }
        int leaving = e.leaving().size();
        return "voters " + field(e, "voters")
                + (leaving == 0
                        ? ""
                        : ", " + field(e, "leaving") + (leaving == 1 ? " leaves" : " leave"))
                + optional(e.learners().size() == 1 ? ", learner " : ", learners ", e, "learners")
                + (e.isJoint() ? " (joint)" : "") + duration("; read lease ", e, "leaseMs");
    }

    static String withVotes(NodeEvent e) {
        List<String> votes = sorted(e, "votes");
        return switch (votes.size()) {
            case 0 -> "";
            case 1 -> " with its own vote";
            default -> " with the votes of " + Phrases.and(votes);
        };
    }

    static String wereSilent(List<String> nodes) {
        return silent(nodes, "was", "were");
    }

    private static String silent(List<String> nodes, String singular, String plural) {
        return (nodes.isEmpty() ? "too many voters" : Phrases.and(new TreeSet<>(nodes))) + " "
                + (nodes.size() == 1 ? singular : plural) + " silent";
    }

    private static String logEnd(NodeEvent e) {
        return "log ends at index " + field(e, "lastIndex") + optional(", term ", e, "lastTerm");
    }

    private static String upTo(NodeEvent e) {
        return "up to index " + field(e, "index");
    }

    private static String times(NodeEvent e) {
        return e.times() < 2 ? "" : " (" + e.times() + " times)";
    }

    private static String duration(String prefix, NodeEvent e, String name) {
        Long ms = e.number(name);
        return ms == null ? "" : prefix + Phrases.duration(ms);
    }

    private static String optional(String prefix, NodeEvent e, String name) {
        return field(e, name).equals("-") ? "" : prefix + field(e, name);
    }

    static String field(NodeEvent e, String name) {
        Object value = e.fields().get(name);
        String text = value instanceof List<?>
                ? String.join(" ", sorted(e, name))
                : Objects.toString(value, "");
        return text.isEmpty() ? "-" : text;
    }

    private static List<String> sorted(NodeEvent e, String name) {
        return e.texts(name).stream().sorted().toList();
    }
}
