package io.raftctl.dashboard;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.health.events.EventDecoder;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.RecentEntries;
import io.raftctl.log.RecentEntries.Line;
import io.raftd.client.Contact;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.WireText;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts dashboard polls to and from the lines of a recording. A poll is the result of querying
 * every node once. Each line is a JSON object. Statuses and events are stored as base64-encoded
 * protobuf messages.
 *
 * <p>A line omits the log entries that the previous poll already contained. All lines of a
 * recording must therefore pass through the same codec instance, in order.
 */
final class RecordingCodec {
    /** Each node's last log entries in the previous poll, by node id. */
    private Map<String, RecentEntries> previousLogs = Map.of();

    private LockSurvey previousLocks = LockSurvey.NONE;

    /** Encodes the next line, without a line terminator. */
    String write(Poll poll) {
        Map<String, RecentEntries> old = previousLogs;
        previousLogs = poll.logs();
        return Json.object(json -> locks(json.put("timeMs", poll.timeMs()), poll.locks())
                .put("clusterId", Objects.toString(poll.cluster().clusterId(), null))
                .put("logDenial", poll.logDenial())
                .put("readUs", poll.readUs())
                .put("unserved", poll.readError())
                .array(
                        "nodes",
                        poll.probeResults(),
                        (item, node) -> probeResult(
                                item.put("lateMs", poll.lateMs().get(node.address())), node))
                .array(
                        "activity",
                        new TreeMap<>(poll.activity()).entrySet(),
                        RecordingCodec::report)
                .array(
                        "snapshots",
                        new TreeMap<>(poll.snapshots()).entrySet(),
                        RecordingCodec::report)
                .strings(
                        "events",
                        poll.events().stream()
                                .map(event -> base64(EventDecoder.bytes(event)))
                                .toList())
                .array(
                        "logs",
                        new TreeMap<>(poll.logs()).entrySet(),
                        (item, log) -> log(item, log.getKey(), log.getValue(), old)));
    }

    private static void report(Json json, Map.Entry<String, ? extends MessageLite> node) {
        json.put("node", node.getKey()).put("report", base64(node.getValue().toByteArray()));
    }

    /** Writes the locks if they have changed since the previous line. */
    private Json locks(Json json, LockSurvey locks) {
        boolean same = locks.equals(previousLocks);
        previousLocks = locks;
        return same ? json : json.object("locks", () -> locks.write(json));
    }

    private static void probeResult(Json json, ProbeResult probeResult) {
        Status status = probeResult.status();
        ClockOffset clock = probeResult.clock();
        json.put("address", probeResult.address())
                .put("error", probeResult.error())
                .put("clockOffsetMs", clock == null ? null : clock.ms())
                .put("clockErrorMs", clock == null ? null : clock.errorMs())
                .put("relay", probeResult.contact().relay())
                .put("obstacle", probeResult.contact().obstacle().name())
                .put("local", probeResult.contact().local())
                .put("status", status == null ? null : base64(status.toByteArray()));
    }

    private static void log(
            Json json, String node, RecentEntries log, Map<String, RecentEntries> old) {
        List<Line> lines = log.lines();
        RecentEntries previous = old.get(node);
        Set<Line> known = previous == null ? Set.of() : new HashSet<>(previous.lines());
        int kept = 0;
        while (kept < lines.size() && known.contains(lines.get(kept))) {
            kept++;
        }
        json.put("node", node)
                .put("commitIndex", log.commitIndex())
                .put("from", lines.isEmpty() ? 0 : lines.getFirst().index())
                .put("kept", kept)
                .array("lines", lines.subList(kept, lines.size()), RecordingCodec::line);
        if (!log.marks().equals(marks(previous))) {
            json.array("marks", log.marks(), RecordingCodec::line);
        }
    }

    private static List<Line> marks(@Nullable RecentEntries log) {
        return log == null ? List.of() : log.marks();
    }

    /** Leaves out the values, so that a recording can be shared. */
    private static void line(Json json, Line line) {
        json.put("index", line.index())
                .put("term", line.term())
                .put("type", line.type())
                .put("sizeBytes", line.sizeBytes())
                .put("timeMs", line.timeMs())
                .put("summary", line.summary())
                .put("crc", line.crc())
                .put("by", line.by());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /**
     * Decodes the next line.
     *
     * @throws IllegalArgumentException if the line is not a valid poll
     */
    Poll read(String line) {
        JsonFields poll = JsonFields.of(line);
        List<ProbeResult> probeResults = new ArrayList<>();
        Map<String, Long> lateMs = new HashMap<>();
        for (JsonFields node : poll.objects("nodes")) {
            probeResults.add(probeResult(node));
            Long late = node.has("lateMs") ? node.numberOrNull("lateMs") : null;
            if (late != null) {
                lateMs.put(node.string("address"), late);
            }
        }
        List<NodeEvent> events = new ArrayList<>();
        for (String event : poll.strings("events")) {
            NodeEvent decoded = EventDecoder.read(Base64.getDecoder().decode(event));
            if (decoded == null) {
                throw new IllegalArgumentException("an event cannot be decoded");
            }
            events.add(decoded);
        }
        Map<String, RecentEntries> logs = new HashMap<>();
        for (JsonFields log : poll.objects("logs")) {
            logs.put(log.string("node"), log(log));
        }
        previousLogs = logs;
        if (poll.has("locks")) {
            previousLocks = LockSurvey.read(poll.member("locks"));
        }
        // Older recordings have no cluster id.
        String clusterId = poll.has("clusterId") ? poll.stringOrNull("clusterId") : null;
        return Poll.of(
                        clusterId == null ? null : UUID.fromString(clusterId),
                        poll.number("timeMs"),
                        probeResults,
                        events,
                        logs,
                        poll.numberOrNull("readUs"),
                        new TrialRead(poll.stringOrNull("unserved"), false))
                .withLogDenial(poll.has("logDenial") ? poll.stringOrNull("logDenial") : null)
                .with(previousLocks)
                .withSnapshots(reports(poll, "snapshots", SnapshotInfo.parser()))
                .with(reports(poll, "activity", Activity.parser()), lateMs);
    }

    /** Reads a message of each node. Older recordings have none. */
    private static <T> Map<String, T> reports(JsonFields poll, String name, Parser<T> parser) {
        Map<String, T> reports = new HashMap<>();
        try {
            for (JsonFields node : poll.has(name) ? poll.objects(name) : List.<JsonFields>of()) {
                reports.put(
                        node.string("node"),
                        parser.parseFrom(Base64.getDecoder().decode(node.string("report"))));
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(
                    "a node's '" + name + "' report cannot be decoded", e);
        }
        return reports;
    }

    private static ProbeResult probeResult(JsonFields node) {
        String status = node.stringOrNull("status");
        String error = node.stringOrNull("error");
        try {
            return new ProbeResult(
                    node.string("address"),
                    status == null
                            ? null
                            : RecordedStatus.complete(
                                    Status.parseFrom(Base64.getDecoder().decode(status))),
                    error,
                    clock(node),
                    contact(node),
                    error == null ? Advice.NONE : WireText.advice(error));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a node's status cannot be decoded", e);
        }
    }

    private static @Nullable ClockOffset clock(JsonFields node) {
        Long ms = node.numberOrNull("clockOffsetMs");
        return ms == null
                ? null
                : new ClockOffset(ms, node.has("clockErrorMs") ? node.number("clockErrorMs") : 250);
    }

    private static Contact contact(JsonFields node) {
        if (node.has("obstacle")) {
            return new Contact(
                    node.stringOrNull("relay"),
                    Contact.Obstacle.valueOf(node.string("obstacle")),
                    node.bool("local"));
        }
        // Older recordings have only the error's text.
        String error = node.stringOrNull("error");
        if (error == null) {
            return Contact.DIRECT;
        }
        return WireText.saysNoAnswer(error)
                ? new Contact(null, Contact.Obstacle.SILENCE, false)
                : Contact.FAILED;
    }

    private RecentEntries log(JsonFields log) {
        RecentEntries known = previousLogs.get(log.string("node"));
        List<Line> lines = new ArrayList<>();
        long from = log.number("from");
        long kept = log.number("kept");
        if (known != null) {
            known.lines().stream()
                    .filter(line -> line.index() >= from && line.index() < from + kept)
                    .forEach(lines::add);
        }
        if (lines.size() != kept) {
            throw new IllegalArgumentException(
                    "it refers to log entries that are missing from earlier lines");
        }
        lines.addAll(lines(log, "lines"));
        return new RecentEntries(
                log.number("commitIndex"),
                lines,
                log.has("marks") ? lines(log, "marks") : marks(known));
    }

    private static List<Line> lines(JsonFields log, String name) {
        List<Line> lines = new ArrayList<>();
        for (JsonFields line : log.objects(name)) {
            lines.add(new Line(
                    line.number("index"),
                    line.number("term"),
                    line.string("type"),
                    line.number("sizeBytes"),
                    line.number("timeMs"),
                    line.string("summary"),
                    (int) line.number("crc"),
                    line.has("by") ? line.stringOrNull("by") : null,
                    null));
        }
        return lines;
    }
}
