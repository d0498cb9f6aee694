package io.raftd.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings of a running node, in a form that it can pass to the other verbs of {@code raftd}.
 *
 * @param values the result of {@link SettingValues#comparable}
 * @param certificates stands for the certificates that it has read, and is empty without TLS
 */
public record SettingsInEffect(
        Protection protection, Map<String, String> values, String certificates) {
    public static SettingsInEffect of(SettingValues options, String certificates) {
        return new SettingsInEffect(Protection.of(options), options.comparable(), certificates);
    }

    /** Returns the value of a setting, which is empty if it has none. */
    public String value(Setting setting) {
        return values.getOrDefault(setting.key(), "");
    }

    /** Returns the flags that give the settings these values. */
    public Map<Setting, String> flags() {
        Map<String, String> defaults =
                SettingValues.of(Map.of(), Map.of(), null).comparable();
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            if (!value(setting).isEmpty() && !value(setting).equals(defaults.get(setting.key()))) {
                flags.put(setting, value(setting));
            }
        }
        return flags;
    }

    /** Returns what is in effect beyond the {@link #flags}, because only a file can set it. */
    public List<String> beyondFlags() {
        SettingValues flagged = SettingValues.of(flags(), Map.of(), null);
        List<String> keys = new ArrayList<>(protection.missingIn(Protection.of(flagged)));
        keys.addAll(flagged.needRestart(values, null));
        return keys;
    }

    /** Returns one line, which {@link #parse} reads. */
    public String line() {
        return String.join(" ", word(protection.entries()), word(values), certificates);
    }

    public static SettingsInEffect parse(String line) {
        String[] words = line.split(" ", -1);
        return new SettingsInEffect(new Protection(map(words[0])), map(words[1]), words[2]);
    }

    private static String word(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private static Map<String, String> map(String word) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (String entry : word.split("&", -1)) {
            String[] parts = entry.split("=", 2);
            if (parts.length == 2) {
                entries.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return entries;
    }
}
