package io.raftctl.health.inspect;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.health.inspect.ComparedSetting.Value;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl member settings}. The settings that differ have a column for each
 * node. The others share one, so that a long value does not widen the whole page.
 *
 * @param settings those that differ come first, and among them those that need to agree
 * @param missing the nodes that did not answer
 */
record SettingsDocument(List<String> nodes, List<ComparedSetting> settings, List<String> missing)
        implements Document {
    private static final Column<ComparedSetting> NAME = Column.of("SETTING", ComparedSetting::name);

    /** The parts of the page, in their order. */
    private enum Part {
        MUST("These settings differ, but must be the same on all nodes:"),
        SHOULD("These settings differ, but should be the same on all nodes:"),
        OWN("These settings are allowed to differ:"),
        SAME("These settings are the same:");

        private final String heading;

        Part(String heading) {
            this.heading = heading;
        }

        static Part of(ComparedSetting setting) {
            if (!setting.differs()) {
                return SAME;
            }
            Agreement agreement = setting.agreement();
            return agreement == Agreement.MUST ? MUST : agreement == Agreement.OWN ? OWN : SHOULD;
        }
    }

    static SettingsDocument of(Map<String, Response> answers, List<String> missing) {
        return new SettingsDocument(
                List.copyOf(answers.keySet()),
                ComparedSetting.of(answers).stream()
                        .sorted(Comparator.comparing(Part::of))
                        .toList(),
                missing);
    }

    @Override
    public void text(TextPage page) {
        boolean wide = page.style().wide();
        boolean first = true;
        for (Part part : Part.values()) {
            List<ComparedSetting> rows = settings.stream()
                    .filter(setting -> Part.of(setting) == part && (wide || setting.hasValue()))
                    .toList();
            if (rows.isEmpty()) {
                continue;
            }
            if (!first) {
                page.heading("");
            }
            if (nodes.size() > 1) {
                page.heading(part.heading);
            }
            page.table(part == Part.SAME ? shared(wide) : sideBySide(wide), rows);
            first = false;
        }
    }

    private List<Column<ComparedSetting>> sideBySide(boolean wide) {
        List<Column<ComparedSetting>> columns = new ArrayList<>(List.of(NAME));
        for (String node : nodes) {
            columns.add(Column.of(
                    node,
                    setting -> cell(Objects.requireNonNull(setting.byNode().get(node)), wide)));
        }
        return columns;
    }

    private static @Nullable String cell(Value value, boolean wide) {
        if (value.text() == null) {
            return null;
        }
        return (wide ? value.text() : Text.start(value.text())) + " (" + origin(value, wide) + ")";
    }

    private static List<Column<ComparedSetting>> shared(boolean wide) {
        return List.of(
                NAME,
                Column.of(
                        "FROM",
                        setting -> setting.byNode().values().stream()
                                .map(value -> origin(value, wide))
                                .distinct()
                                .collect(Collectors.joining(", "))),
                Column.of(
                        "VALUE",
                        setting -> setting.byNode().values().iterator().next().text()));
    }

    private static String origin(Value value, boolean wide) {
        return wide && value.place() != null ? value.place() : value.source();
    }

    @Override
    public void json(Json json) {
        json.strings("nodes", nodes)
                .array("settings", settings, SettingsDocument::setting)
                .strings("missingNodes", missing);
    }

    private static void setting(Json json, ComparedSetting setting) {
        json.put("name", setting.name())
                .put("agreement", setting.agreement().name().toLowerCase(Locale.ROOT))
                .put("differs", setting.differs())
                .array(
                        "values",
                        setting.byNode().entrySet(),
                        (entry, node) -> entry.put("node", node.getKey())
                                .put("value", node.getValue().text())
                                .put("source", node.getValue().source())
                                .put("place", node.getValue().place()));
    }
}
