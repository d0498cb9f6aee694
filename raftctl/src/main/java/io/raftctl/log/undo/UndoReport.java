package io.raftctl.log.undo;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.log.undo.Reversal.Action;
import io.raftctl.log.undo.Reversal.Obstacle;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes what a mistake did, and what the undo does about it.
 *
 * @param revisions the revisions by which the operator has named the mistake, or null
 * @param nowMs the time by the leader's clock
 * @param wide whether to name every key
 */
record UndoReport(
        Mistake mistake, @Nullable IndexRange revisions, UndoPlan plan, long nowMs, boolean wide) {
    private static final int SHOWN = 3;

    /** Returns the lines that describe the mistake and the plan. */
    List<String> lines() {
        List<String> lines = changes();
        leftOut().forEach(line -> lines.add("  " + line));
        return lines;
    }

    /** Returns the lines that describe the mistake and name the keys to write back. */
    List<String> changes() {
        List<String> lines = new ArrayList<>(List.of(headline()));
        List<Reversal> reversed = plan.reversed();
        if (wide) {
            reversed.forEach(r -> lines.add("  " + r.action().sign + " " + printable(r)));
        } else if (!reversed.isEmpty()) {
            lines.add(reversed.stream()
                            .limit(SHOWN)
                            .map(r -> "  " + r.action().sign + " " + Text.start(printable(r)))
                            .collect(Collectors.joining())
                    + (reversed.size() > SHOWN
                            ? "  and " + number(reversed.size() - SHOWN)
                                    + " more (-o wide lists them)"
                            : ""));
        }

        return lines;
    }

    private String headline() {
        IndexRange range = mistake.range();
        Long timeMs = mistake.timeMs();
        List<String> effects = new ArrayList<>();
        for (Action action : Action.values()) {
            long keys = plan.changed().filter(r -> r.original() == action).count();
            if (keys > 0) {
                effects.add(switch (action) {
                            case BRING_BACK -> "deleted ";
                            case REVERT -> "changed ";
                            case DELETE -> "created ";
                        }
                        + keys(keys));
            }
        }
        if (effects.isEmpty() && plan.expired() > 0) {
            effects.add("only created keys that have since expired");
        }
        List<String> callers = mistake.callers().stream()
                .map(name -> Text.printable(name.getBytes(StandardCharsets.UTF_8)))
                .toList();
        return (range.from() == range.to() ? "Entry " : "Entries ") + range
                + (revisions == null ? "" : " (revision " + revisions + ")")
                + (callers.isEmpty() ? "" : " by " + some(callers, " and "))
                + (timeMs == null
                        ? ""
                        : ", " + Phrases.duration(Math.max(1, (nowMs - timeMs) / 1000) * 1000)
                                + " ago,")
                + " "
                + (effects.isEmpty() ? mistake.withoutEffect() : Phrases.and(effects));
    }

    /** Returns a line for each reason to leave keys out. */
    List<String> leftOut() {
        List<String> lines = new ArrayList<>();
        for (Obstacle why : Obstacle.values()) {
            List<String> keys = plan.leftOut(why).stream()
                    .map(r -> wide ? printable(r) : Text.start(printable(r)))
                    .toList();
            if (!keys.isEmpty()) {
                lines.add(keys(keys.size()) + " " + (keys.size() == 1 ? why.one : why.many) + ": "
                        + some(keys, ", "));
            }
        }
        return lines;
    }

    private String some(List<String> names, String separator) {
        return wide || names.size() <= SHOWN
                ? String.join(separator, names)
                : String.join(", ", names.subList(0, SHOWN)) + " and "
                        + number(names.size() - SHOWN) + " more";
    }

    /** Returns whether an earlier run may have done a part of the work. */
    boolean isRepetition() {
        return !plan.leftOut(Obstacle.ALREADY_UNDONE).isEmpty();
    }

    /**
     * Returns the refusal of a plan that later writes have left empty. Its advice stays within
     * {@code prefix}, or the longer one that the keys in question share.
     */
    Failure blocked(String prefix) {
        List<Reversal> blocked = plan.leftOut(Obstacle.WRITTEN_SINCE);
        long last = blocked.stream().mapToLong(Reversal::laterIndex).max().orElseThrow();
        IndexRange wider = new IndexRange(
                mistake.range().from(), Math.max(last, mistake.range().to()));
        List<String> words = new ArrayList<>(List.of("undo", "--index", wider.toString()));
        String shared = sharedText(blocked.getFirst().key(), blocked.getLast().key());
        String scope = shared.length() > prefix.length() ? shared : prefix;
        if (!scope.isEmpty()) {
            words.add("--prefix=" + scope);
        }
        return new Failure(ErrorCode.REFUSED, "the undo would overwrite later writes")
                .unchanged()
                .withDetails(lines())
                .withNext(
                        Step.of("to undo the later writes too, use a wider range:")
                                .command(words),
                        Step.note("preview it first, because it undoes every write in between"));
    }

    /** Returns the printable ASCII with which two keys both begin. */
    private static String sharedText(ByteString a, ByteString b) {
        int length = 0;
        while (length < Math.min(a.size(), b.size())
                && a.byteAt(length) == b.byteAt(length)
                && a.byteAt(length) >= ' '
                && a.byteAt(length) <= '~') {
            length++;
        }
        return a.substring(0, length).toStringUtf8();
    }

    String question() {
        return (bringsBack() ? "Bring back " : "Undo the changes to ")
                + keys(plan.reversed().size()) + "?";
    }

    String result(long writes) {
        return (bringsBack() ? "Brought back " : "Undid the changes to ")
                + keys(plan.reversed().size()) + " in " + Phrases.count(writes, "write");
    }

    private boolean bringsBack() {
        return plan.reversed().stream().allMatch(r -> r.action() == Action.BRING_BACK);
    }

    void json(Json json) {
        json.put("from", mistake.range().from())
                .put("to", mistake.range().to())
                .strings("by", mistake.callers())
                .time("time", mistake.timeMs())
                .array(
                        "keys",
                        plan.reversed(),
                        (each, r) -> key(each, r).put("action", word(r.action())))
                .array(
                        "leftOut",
                        plan.changed().filter(r -> r.obstacle() != null).toList(),
                        (each, r) ->
                                key(each, r).put("reason", word(requireNonNull(r.obstacle()))));
    }

    private static Json key(Json json, Reversal reversal) {
        return json.bytes("key", reversal.key().toByteArray());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String printable(Reversal reversal) {
        return Text.printable(reversal.key().toByteArray());
    }

    private static String keys(long count) {
        return number(count) + (count == 1 ? " key" : " keys");
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
