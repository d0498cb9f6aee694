package io.raftctl.inspect;

import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.text.InvalidInputException;
import io.raftd.units.Quantities;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One setting, as each node has it.
 *
 * @param agreement whether the nodes need the same value, as the strictest of them says
 * @param byNode the values, sorted by the nodes' ids
 */
record ComparedSetting(String name, Agreement agreement, Map<String, Value> byNode) {
    private static final String DEFAULT = " (default)";

    private static final List<Function<String, Object>> QUANTITIES =
            List.of(Quantities::duration, Quantities::bytes);

    /**
     * A setting on one node.
     *
     * @param text the value, or null if the setting has none
     * @param source "flag", "environment", "file" or "default", or null if the node does not say
     * @param place the file and line, or the variable, or null
     */
    record Value(
            @Nullable String text,
            @Nullable String source,
            @Nullable String place) {}

    /** Returns all settings of the nodes that have answered, sorted by name. */
    static List<ComparedSetting> of(Map<String, Response> nodes) {
        Map<String, Map<String, Value>> values = new TreeMap<>();
        Map<String, Agreement> agreements = new LinkedHashMap<>();
        nodes.forEach((node, response) -> {
            Diagnostics report = response.getDiagnostics();
            for (SettingInfo setting : report.getEffectiveList()) {
                byNode(values, setting.getName()).put(node, value(setting));
                agreements.merge(
                        setting.getName(),
                        setting.getAgreement(),
                        (one, other) -> one.compareTo(other) > 0 ? one : other);
            }
            if (report.getEffectiveCount() == 0) {
                report.getSettingsList().forEach(line -> addLine(values, node, line));
            }
        });
        List<ComparedSetting> all = new ArrayList<>();
        values.forEach((name, byNode) -> {
            Value unset = unset(byNode.values());
            nodes.keySet().forEach(node -> byNode.putIfAbsent(node, unset));
            all.add(new ComparedSetting(
                    name, agreements.getOrDefault(name, Agreement.OWN), byNode));
        });
        return all;
    }

    /** Returns what a setting is on a node that does not report it: off, or without a value. */
    private static Value unset(Collection<Value> ofOthers) {
        boolean isSwitch = ofOthers.stream()
                .allMatch(value -> "true".equals(value.text) || "false".equals(value.text));
        return new Value(isSwitch ? "false" : null, "default", null);
    }

    private static Map<String, Value> byNode(Map<String, Map<String, Value>> values, String name) {
        return values.computeIfAbsent(name, unused -> new TreeMap<>());
    }

    private static Value value(SettingInfo setting) {
        return new Value(
                setting.getValue().isEmpty() ? null : setting.getValue(),
                setting.getSource().name().toLowerCase(Locale.ROOT),
                setting.getPlace().isEmpty() ? null : setting.getPlace());
    }

    /**
     * Adds a setting of a node of release 1.3.0 or older. Such a node sends only lines of text,
     * with the values as they were typed at its start, and omits what is not set.
     */
    private static void addLine(Map<String, Map<String, Value>> values, String node, String line) {
        String[] parts = line.split(" = ", 2);
        String text = parts[parts.length - 1];
        byNode(values, parts[0])
                .put(
                        node,
                        text.endsWith(DEFAULT)
                                ? new Value(
                                        text.substring(0, text.length() - DEFAULT.length()),
                                        "default",
                                        null)
                                : new Value(text, null, null));
    }

    boolean differs() {
        boolean asTyped = byNode.values().stream().anyMatch(value -> value.source == null);
        return byNode.values().stream()
                        .map(value ->
                                asTyped && value.text != null ? amount(value.text) : value.text)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns what a duration or a size means, so that 2000ms equals 2s. Other texts stay. */
    private static Object amount(String text) {
        for (Function<String, Object> parser : QUANTITIES) {
            try {
                return parser.apply(text);
            } catch (InvalidInputException ofAnotherKind) {
                // It may be of the next kind.
            }
        }
        return text;
    }

    boolean hasValue() {
        return byNode.values().stream().anyMatch(value -> value.text != null);
    }
}
