package io.raftd.client.view;

import io.raftd.names.AlarmCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link Reason} that a node reports about itself, with its severity and what to do about it. */
public record NodeAlarm(Reason reason, boolean critical, List<Step> steps) {
    /**
     * Returns the alarm from which a reason of the view comes, or null if it has another source.
     */
    public static @Nullable NodeAlarm behind(Reason reason, ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .flatMap(node -> Stream.concat(raised(node), ofMemory(node)))
                .filter(alarm -> alarm.reason.equals(reason))
                .findFirst()
                .orElse(null);
    }

    static Stream<NodeAlarm> raised(Status node) {
        return node.getAlarmsList().stream().map(alarm -> {
            Reason.Code code = switch (AlarmCode.of(alarm)) {
                case NO_SPACE, UNKNOWN -> Reason.Code.ALARM;
                default -> Reason.Code.valueOf(AlarmCode.of(alarm).name());
            };
            AlarmText text = AlarmText.of(alarm, node);
            return new NodeAlarm(
                    new Reason(code, node.getNode(), text.message()),
                    text.critical(),
                    AlarmText.steps(alarm, node));
        });
    }

    static Stream<NodeAlarm> ofMemory(Status node) {
        return node.getMemoryWarningsList().stream()
                .map(warning -> new NodeAlarm(
                        new Reason(Reason.Code.STATE_SIZE, node.getNode(), warning.getProblem()),
                        false,
                        Steps.prose(warning.getNext())));
    }
}
