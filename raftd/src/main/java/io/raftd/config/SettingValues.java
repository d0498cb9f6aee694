package io.raftd.config;

import io.raftd.protocol.Endpoint;
import io.raftd.security.AccessPolicy;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.text.TypedText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the unparsed value of each daemon setting. Remembers where each value came from, so that
 * error messages can name the source. From highest to lowest precedence, the sources are flags, the
 * environment, the configuration file and the defaults.
 */
public final class SettingValues {
    static final String LOG_LEVEL_VARIABLE = "RAFTD_LOG_LEVEL";

    /** The working directory, against which the paths outside of a file are resolved. */
    static final Path HERE = Path.of("");

    private final Map<Setting, Given> given = new EnumMap<>(Setting.class);

    private final List<Advice> warnings = new ArrayList<>();
    private AccessPolicy policy = new AccessPolicy(Map.of(), List.of());
    private BackupTable backup = BackupTable.NONE;
    private @Nullable Path file;

    /**
     * Where a value can be given. The protocol has such a type too, but loading protobuf this early
     * would slow every verb down, and fail in a directory whose name the JVM cannot encode.
     */
    enum Source {
        FLAG,
        ENVIRONMENT,
        FILE
    }

    /**
     * A value, and where it came from.
     *
     * @param place the flag, the variable, or the file and line
     * @param base the directory to which a path is relative
     */
    record Given(String value, Source source, String place, Path base) {}

    /** Merges the sources. Throws ExitException if the file is unreadable or invalid. */
    public static SettingValues of(
            Map<Setting, String> flags, Map<String, String> environment, @Nullable Path file) {
        SettingValues options = new SettingValues();
        if (file != null) {
            ConfigFile.Content content = ConfigFile.read(file);
            options.file = file;
            options.given.putAll(content.settings());
            options.policy = content.policy();
            options.backup = content.backup();
        }
        String level = environment.get(LOG_LEVEL_VARIABLE);
        if (level != null && !level.isEmpty()) {
            options.given.put(
                    Setting.LOG_LEVEL,
                    new Given(level, Source.ENVIRONMENT, LOG_LEVEL_VARIABLE, HERE));
        }
        flags.forEach((setting, value) ->
                options.given.put(setting, new Given(value, Source.FLAG, setting.flag(), HERE)));
        for (Setting setting : Setting.values()) {
            if (setting != Setting.LOG_LEVEL && !flags.containsKey(setting)) {
                options.warnIfIgnored(environment, "RAFTD_" + setting.name(), setting.flag());
            }
        }
        options.warnIfIgnored(environment, "RAFTD_DETACH", Flags.DETACH);
        if (file == null) {
            options.warnIfIgnored(environment, "RAFTD_CONFIG", "--config");
        }
        return options;
    }

    private void warnIfIgnored(Map<String, String> environment, String variable, String flag) {
        if (!environment.getOrDefault(variable, "").isEmpty()) {
            warnings.add(Advice.of("the variable " + variable + " is ignored", "use " + flag));
        }
    }

    /**
     * Returns a warning for each environment variable that is named after a setting but that raftd
     * ignores, such as {@code RAFTD_LISTEN}.
     */
    public List<Advice> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Returns the value of each setting by its key, so that two spellings of a duration, size, path
     * or address are equal.
     */
    Map<String, String> comparable() {
        Map<String, String> values = new LinkedHashMap<>();
        for (Setting setting : Setting.values()) {
            values.put(setting.key(), comparable(setting));
        }
        // It matters only at a start, so it is no reason for a restart.
        values.remove(Setting.JOIN_ONLY.key());
        values.put("[backup]", backupInterval().toString());
        return values;
    }

    private String comparable(Setting setting) {
        String text = Objects.requireNonNullElse(text(setting), "");
        try {
            // The node has opened its directory once, but follows the links to its other files.
            if (setting == Setting.DATA && has(setting)) {
                return path(setting).toFile().getCanonicalPath();
            }
            if (has(setting) && String.valueOf(setting.parameter()).contains("HOST:PORT")) {
                return TypedText.items(text).stream()
                        .map(SettingValues::canonical)
                        .collect(Collectors.joining(","));
            }
            return setting.isPath() && has(setting)
                    ? path(setting).normalize().toString()
                    : EffectiveSettings.normal(this, setting, text);
        } catch (ExitException | InvalidInputException | IOException reportedByTheNextStart) {
            return text;
        }
    }

    /** Takes {@code HOST:PORT} or {@code ID=HOST:PORT}. */
    private static String canonical(String item) {
        int start = item.indexOf('=') + 1;
        return item.substring(0, start)
                + HostPort.canonical(Endpoint.parse(item.substring(start)).toString());
    }

    /**
     * Returns the keys of the settings that differ from those of a running node, even after it has
     * reloaded.
     *
     * @param running the {@link #comparable} settings that are in effect
     * @param reread what the node would read in a reload, or null if that changes nothing
     */
    public List<String> needRestart(Map<String, String> running, @Nullable SettingValues reread) {
        Map<String, String> reloaded = new LinkedHashMap<>(running);
        for (Setting setting : Setting.values()) {
            if (setting.reloads() && reread != null) {
                reloaded.put(setting.key(), reread.comparable(setting));
            }
        }
        return comparable().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(reloaded.get(entry.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the changed settings that a node which was started with others cannot reload. */
    public List<String> needRestart(SettingValues running) {
        return needRestart(running.comparable(), this);
    }

    /** Returns whether these set something that a reload applies, and to another value. */
    public boolean setsReloadableOtherThan(SettingValues running) {
        return !policy.isEmpty() && !policy.equals(running.policy)
                || Arrays.stream(Setting.values())
                        .filter(setting -> setting.reloads() && has(setting))
                        .anyMatch(setting -> !Objects.equals(text(setting), running.text(setting)));
    }

    /** Returns the settings that are in force once a node with these has reloaded {@code newer}. */
    public SettingValues reloadedFrom(SettingValues newer) {
        SettingValues merged = new SettingValues();
        for (Setting setting : Setting.values()) {
            Given value = (setting.reloads() ? newer : this).given(setting);
            if (value != null) {
                merged.given.put(setting, value);
            }
        }
        merged.policy = newer.policy;
        merged.backup = backup;
        return merged;
    }

    /** Returns the value as it was typed, or else the default, or null if there is neither. */
    @Nullable
    String text(Setting setting) {
        Given value = given.get(setting);
        return value == null ? setting.fallback() : value.value;
    }

    /** Returns the configuration file, or null. */
    @Nullable
    Path file() {
        return file;
    }

    /** Returns the access rules, which only the configuration file can set. */
    public AccessPolicy policy() {
        return policy;
    }

    boolean hasBackupDirectory() {
        return backup.values().containsKey("dir");
    }

    Duration backupInterval() {
        return backup.interval();
    }

    BackupTable backup() {
        return backup;
    }

    /** Returns the value that was given for a setting, or null if it has its default. */
    @Nullable
    Given given(Setting setting) {
        return given.get(setting);
    }

    public boolean has(Setting setting) {
        return given.containsKey(setting);
    }

    /** Returns the absolute path that a setting names. Throws ExitException like {@link #get}. */
    Path path(Setting setting) {
        Given value = given.get(setting);
        Path base = value == null ? HERE : value.base;
        return get(setting, text -> base.resolve(FileNames.parse(text)).toAbsolutePath());
    }

    public boolean isOn(Setting setting) {
        return text(setting) != null && choice(setting, List.of(true, false));
    }

    /**
     * Returns the element of {@code choices} whose name equals the setting's value, ignoring case.
     */
    <T> T choice(Setting setting, List<T> choices) {
        List<String> names = choices.stream()
                .map(choice -> choice.toString().toLowerCase(Locale.ROOT))
                .toList();
        return get(setting, text -> {
            int index = names.indexOf(TypedText.strip(text).toLowerCase(Locale.ROOT));
            if (index < 0) {
                throw new InvalidInputException(
                        "'" + text + "' is not a valid value",
                        Objects.requireNonNullElse(
                                Spelling.closest(text, names), Phrases.or(names)));
            }
            return choices.get(index);
        });
    }

    /** Returns the parsed value. Throws ExitException if the value is missing or invalid. */
    <T> T get(Setting setting, Function<String, T> parser) {
        Given value = given.get(setting);
        String text = text(setting);
        if (text == null) {
            throw ExitException.usage(
                    setting.flag() + " is missing",
                    "add " + setting.flag() + " " + setting.parameter() + ", or see raftd --help");
        }
        String origin = value == null
                ? setting.flag()
                : value.source == Source.FILE ? value.place + ": " + setting.key() : value.place;
        try {
            return parser.apply(text);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e.at(origin));
        }
    }

    <T> @Nullable T find(Setting setting, Function<String, T> parser) {
        return has(setting) ? get(setting, parser) : null;
    }
}
