package io.raftctl.health.inspect;

import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One setting, as each node has it.
 *
 * @param agreement whether the nodes need the same value, as the strictest of them says
 * @param byNode the values, sorted by the nodes' ids
 */
record ComparedSetting(String name, Agreement agreement, Map<String, Value> byNode) {

    /**
     * A setting on one node.
     *
     * @param text the value, or null if the setting has none
     * @param source "flag", "environment", "file" or "default"
     * @param place the file and line, or the variable, or null
     */
    record Value(
            @Nullable String text, String source, @Nullable String place) {}

    /** Returns all settings of the nodes that have answered, sorted by name. */
    static List<ComparedSetting> of(Map<String, Response> nodes) {
        Map<String, Map<String, Value>> values = new TreeMap<>();
        Map<String, Agreement> agreements = new LinkedHashMap<>();
        nodes.forEach((node, response) -> {
            Diagnostics report = response.getDiagnostics();
            for (SettingInfo setting : report.getEffectiveList()) {
                values.computeIfAbsent(setting.getName(), _ -> new TreeMap<>())
                        .put(node, value(setting));
                agreements.merge(
                        setting.getName(),
                        setting.getAgreement(),
                        (one, other) -> one.compareTo(other) > 0 ? one : other);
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

    private static Value value(SettingInfo setting) {
        return new Value(
                setting.getValue().isEmpty() ? null : setting.getValue(),
                setting.getSource().name().toLowerCase(Locale.ROOT),
                setting.getPlace().isEmpty() ? null : setting.getPlace());
    }

    boolean differs() {
        return byNode.values().stream().map(Value::text).distinct().count() > 1;
    }

    boolean hasValue() {
        return byNode.values().stream().anyMatch(value -> value.text != null);
    }
}
