package io.raftd.config;

import io.raftd.config.SettingValues.Given;
import io.raftd.config.SettingValues.Source;
import io.raftd.files.FileKind;
import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.files.TomlReader;
import io.raftd.files.TomlValue;
import io.raftd.files.TypedPath;
import io.raftd.security.AccessPolicy;
import io.raftd.security.CertificateRule;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;
import io.raftd.tls.AccessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads raftd's TOML configuration file, and checks the syntax, the keys and the type of each
 * value. An error message gives the line number and suggests a corrected line. {@link DaemonConfig}
 * checks the values themselves.
 */
public final class ConfigFile {
    /** The file name that stands for standard input. */
    public static final Path STDIN = Path.of("-");

    /** Matches {@code key = value # comment}, and also YAML's {@code key: value}. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("[\"']?([\\w. -]+?)[\"']?\\s*([=:])\\s*(.*?)\\s*(#[^\"]*)?");

    private static final String CURLY_QUOTES = "[\u2018-\u201f]";
    private static final int MAX_QUOTED = 4096;

    private final String name;
    private final Path base;
    private final String source;

    record Content(Map<Setting, Given> settings, AccessPolicy policy, BackupTable backup) {}

    private ConfigFile(String name, String text, Path base) {
        this.base = base;
        this.name = name;
        this.source = text;
    }

    /** Returns whether this is stdin or a pipe's descriptor, which a second read finds empty. */
    public static boolean isReadOnce(@Nullable Path file) {
        try {
            return file != null
                    && (file.equals(STDIN)
                            || FileKind.of(file) == FileKind.CLOSED && !Files.isRegularFile(file));
        } catch (IOException reportedByTheNextRead) {
            return false;
        }
    }

    /** Returns the settings in a file. Throws ExitException for the first error. */
    static Content read(Path file) {
        try {
            return file.equals(STDIN)
                    ? new ConfigFile(
                                    "stdin",
                                    new TextFile(System.in, "stdin").readAll(),
                                    SettingValues.HERE)
                            .content()
                    : new ConfigFile(file.toString(), TextFile.read(file), TypedPath.baseOf(file))
                            .content();
        } catch (InvalidInputException e) {
            throw ExitException.usage(e);
        } catch (IOException e) {
            if (Files.isDirectory(file)) {
                throw ExitException.usage(
                        file + " is a directory, not a configuration file",
                        "specify the file in that directory, such as --config "
                                + file.resolve("raftd.toml"));
            }
            throw ExitException.usage(
                    "cannot read " + file + ": " + FileProblem.reason(e),
                    "set --config to a TOML file that the user " + System.getProperty("user.name")
                            + " can read");
        }
    }

    private Content content() {
        Map<Setting, Given> settings = new EnumMap<>(Setting.class);
        Map<CertificateRule, AccessRole> roles = Map.of();
        List<CertificateRule> denied = List.of();
        BackupTable backup = BackupTable.NONE;
        for (Map.Entry<String, TomlValue> entry : parse().table().entrySet()) {
            String key = entry.getKey();
            TomlValue value = entry.getValue();
            if (key.equals("backup")) {
                backup = BackupTable.of(value, name);
                continue;
            }
            String line = line(value.line());
            String where = name + ":" + value.line();
            try {
                switch (key) {
                    case "roles" -> roles = roles(value);

                    case "deny" -> denied = denied(value.content());
                    default -> {
                        Setting setting = setting(key, value, line);
                        settings.put(
                                setting,
                                new Given(
                                        text(setting, value.content(), line),
                                        Source.FILE,
                                        where,
                                        base));
                    }
                }
            } catch (InvalidInputException e) {
                throw e.at(where);
            }
        }
        return new Content(settings, new AccessPolicy(roles, denied), backup);
    }

    private TomlValue parse() {
        try {
            return TomlReader.parse(name, source);
        } catch (TomlReader.SyntaxException e) {
            throw syntaxError(line(e.line())).at(name + ":" + e.line());
        }
    }

    /** Returns a line for an error message, or an empty string after the last one. */
    private String line(int number) {
        String line = source.lines().skip(number - 1).findFirst().orElse("");
        String text = line.strip().replaceAll("\\s{20,}", " ");
        return text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
    }

    private static Map<CertificateRule, AccessRole> roles(TomlValue table) {
        String form =
                "put [roles] last in the file, with lines such as \"app.example\" = \"reader\"";
        if (table.content() != null) {
            throw new InvalidInputException("roles must be a table", form);
        }
        Map<CertificateRule, AccessRole> roles = new HashMap<>();
        for (Map.Entry<String, TomlValue> entry : table.children().entrySet()) {
            String subject = entry.getKey();
            CertificateRule rule = new CertificateRule(subject);
            try {
                roles.put(
                        rule,
                        AccessRole.parse(
                                entry.getValue().content() instanceof String role ? role : ""));
            } catch (InvalidInputException e) {
                throw new InvalidInputException(
                        "the role of '" + subject + "' in [roles] must be "
                                + Phrases.or(List.of(AccessRole.values())),
                        form);
            }
        }
        return roles;
    }

    private static List<CertificateRule> denied(@Nullable Object value) {
        if (!(value instanceof List<?> array)
                || !array.stream().allMatch(String.class::isInstance)) {
            throw new InvalidInputException("deny must be a list of strings", "deny = [\"NAME\"]");
        }
        return array.stream().map(rule -> new CertificateRule((String) rule)).toList();
    }

    private static Setting setting(String key, TomlValue value, String line) {
        if (line.startsWith("[")) {
            throw new InvalidInputException(
                    "unknown table " + line,
                    "remove this line, and use the option names from raftd --help as keys");
        }
        Matcher dotted = ASSIGNMENT.matcher(line);
        String typed = value.content() == null && dotted.matches() ? dotted.group(1) : key;
        return Arrays.stream(Setting.values())
                .filter(setting -> setting.key().equals(typed))
                .findFirst()
                .orElseThrow(() -> unknownKey(typed));
    }

    private static InvalidInputException unknownKey(String key) {
        if (Flags.DETACH.equals("--" + key)) {
            return new InvalidInputException(
                    "detach cannot be set in the configuration file",
                    "pass --detach on the command line");
        }
        Setting similar = Setting.similarTo(key);
        return new InvalidInputException(
                "no setting '" + key + "'", similar == null ? "raftd --help" : similar.key());
    }

    /** Converts a TOML value to text, in the form that the setting takes on the command line. */
    private static String text(Setting setting, @Nullable Object value, String line) {
        if (value instanceof List<?> array
                && setting.isList()
                && array.stream().allMatch(String.class::isInstance)) {
            return array.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        if (value instanceof String
                || (value instanceof Boolean && setting.parameter() == null)
                || (value instanceof Long number && takesNumber(setting, number, line))) {
            return String.valueOf(value);
        }
        String expected = switch (Objects.requireNonNullElse(setting.parameter(), "")) {
            case "" -> "true or false";
            case "NUMBER" -> "an integer";
            default -> setting.isList() ? "a list of strings" : "a quoted string";
        };
        throw new InvalidInputException(
                setting.key() + " must be " + expected + ", but the line is: " + line,
                example(setting));
    }

    /**
     * Returns whether the setting accepts an unquoted number. A path must always be quoted. A node
     * id may be unquoted only if it is a plain decimal number, because TOML would turn the id 0x10
     * into 16.
     */
    private static boolean takesNumber(Setting setting, long number, String line) {
        return setting == Setting.ID
                ? line.matches("[^=]*=\\s*" + number + "\\s*(#.*)?")
                : !setting.isPath();
    }

    private static String example(Setting setting) {
        String parameter = Objects.requireNonNullElse(setting.parameter(), "true");
        return assignment(
                setting,
                Objects.requireNonNullElse(setting.fallback(), parameter).replace(",...", ""));
    }

    /** Returns the valid TOML line that gives a setting this value. */
    private static String assignment(Setting setting, String value) {
        if (setting.isList()) {
            return setting.key() + " = [\"" + String.join("\", \"", TypedText.items(value)) + "\"]";
        }
        if (setting.parameter() == null) {
            return setting.key() + " = " + value.matches("(?i)true|yes|on|1");
        }
        boolean bare = "NUMBER".equals(setting.parameter()) && value.matches("[1-9]\\d{0,17}");
        return setting.key() + " = " + (bare ? value : '"' + value + '"');
    }

    /**
     * Returns the error for a line that is not valid TOML. Unlike the parser, it knows the
     * settings, so it can suggest the corrected line.
     */
    private static InvalidInputException syntaxError(String line) {
        if (line.startsWith(";") || line.startsWith("//")) {
            return new InvalidInputException(
                    "a comment must start with #", line.replaceFirst("^[;/]+", "#"));
        }
        if (line.contains("\u00a0")) {
            return new InvalidInputException(
                    "the line contains a no-break space", line.replace('\u00a0', ' '));
        }
        Matcher parts = ASSIGNMENT.matcher(line);
        Setting setting = parts.matches() ? Setting.similarTo(parts.group(1)) : null;
        if (setting == null || line.endsWith("[")) {
            return new InvalidInputException(
                    line.isEmpty()
                            ? "a list or a string is missing its closing bracket or quote"
                            : "invalid TOML: " + line,
                    "write each setting as key = \"value\" or key = [\"a\", \"b\"]");
        }
        String value = parts.group(3);
        if (value.matches("0\\d+|\\d{19,}")) {
            return new InvalidInputException(
                    "the number " + value
                            + (value.startsWith("0") ? " starts with 0" : " is too large"),
                    example(setting));
        }
        String unquoted = (setting.isList() ? value.replaceAll("^\\[|]$", "") : value)
                .replaceAll(CURLY_QUOTES + "|[\"']|[,;]$", "");
        return new InvalidInputException(
                parts.group(2).equals(":")
                        ? "TOML needs = after a key, not a colon"
                        : syntaxProblem(setting, value, line),
                unquoted.isEmpty() || value.contains("\\")
                        ? example(setting)
                        : assignment(setting, unquoted));
    }

    private static String syntaxProblem(Setting setting, String value, String line) {
        if (value.isEmpty()) {
            return setting.key() + " has no value";
        }
        if (setting.parameter() == null) {
            return "'" + value + "' is not true or false";
        }
        if (value.matches(".*" + CURLY_QUOTES + ".*")) {
            return "the value " + value + " has curly quotes";
        }
        if (!value.contains("\"") && !value.contains("'")) {
            return "the value " + value + " needs quotes";
        }
        return value.contains("\\")
                ? "the value " + value + " has a backslash"
                : "invalid TOML: " + line;
    }
}
