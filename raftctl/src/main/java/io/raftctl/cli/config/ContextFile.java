package io.raftctl.cli.config;

import io.raftd.files.TomlReader;
import io.raftd.files.TomlReader.Statement;
import io.raftd.files.TomlValue;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and edits the user's {@code config.toml}, which defines contexts. A context is a named set
 * of connection settings for one cluster. The file also names the current context, which raftctl
 * uses by default.
 */
public final class ContextFile {
    /** The reserved name that means "do not use any context". */
    public static final String NONE = "none";

    private static final String NAME_RULE =
            "use only letters, digits, '.', '-' and '_'; the name '" + NONE + "' is reserved";

    private static final List<String> KEYS = List.of(
            "endpoints",
            "tls",
            "cacert",
            "cert",
            "key",
            "user",
            "password-file",
            "color",
            "production");

    private final Path path;
    private final String home;
    private final String text;
    private final @Nullable TomlValue current;
    private final @Nullable TomlValue tables;
    private final Map<String, ClusterContext> contexts = new LinkedHashMap<>();

    /** Reads the file, which need not exist. Throws InvalidInputException if it is invalid. */
    public ContextFile(Path path, String home) {
        this(path, home, path.toFile().exists() ? TomlReader.textOf(path) : "");
    }

    private ContextFile(Path path, String home, String text) {
        this.path = path.toAbsolutePath();
        this.home = home;
        this.text = text;
        TomlValue root = TomlReader.parse(path.toString(), text);
        root.allowOnly(List.of("current", "contexts"));
        current = root.get("current");
        tables = root.get("contexts");
        if (tables != null) {
            for (Map.Entry<String, TomlValue> table : tables.table().entrySet()) {
                contexts.put(table.getKey(), context(table.getKey(), table.getValue()));
            }
        }
    }

    private ClusterContext context(String name, TomlValue table) {
        if (!isName(name)) {
            throw table.invalid("is not a valid context name", NAME_RULE);
        }
        table.allowOnly(KEYS);
        TomlValue endpoints = table.get("endpoints");
        if (endpoints == null || endpoints.items().isEmpty()) {
            throw table.invalid("has no endpoints", "add endpoints = [\"HOST:PORT\"]");
        }
        TomlValue color = table.get("color");
        if (color != null && !ClusterContext.COLORS.contains(color.text())) {
            throw color.invalid(
                    "cannot be '" + color.text() + "'", Phrases.or(ClusterContext.COLORS));
        }
        TomlValue mark = table.get("production");
        boolean production = mark != null && mark.flag();
        TomlValue user = table.get("user");
        TomlValue passwordFile = table.get("password-file");
        if (passwordFile != null && user == null) {
            throw table.invalid("has a password-file, but no user", "add user = \"NAME\"");
        }
        Map<String, String> tls = tls(table);
        return new ClusterContext(
                name,
                path,
                endpoints.items(),
                tls,
                "off".equalsIgnoreCase(tls.get("tls")),
                color != null ? color.text() : production ? "red" : null,
                production,
                user == null ? null : user.text(),
                passwordFile == null ? null : resolve(passwordFile.text()));
    }

    private static boolean isName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!Character.isLetterOrDigit(c) && (i == 0 || "._-".indexOf(c) < 0)) {
                return false;
            }
        }
        return !name.isEmpty() && !name.equals(NONE);
    }

    private Map<String, String> tls(TomlValue table) {
        Map<String, String> tls = new HashMap<>();
        for (String key : ClusterContext.TLS_KEYS) {
            TomlValue value = table.get(key);
            if (value != null) {
                String typed = value.text();
                tls.put(
                        key,
                        typed.equalsIgnoreCase("off") ? typed : resolve(typed).toString());
            }
        }
        return tls;
    }

    private Path resolve(String typed) {
        return path.resolveSibling(typed.startsWith("~/") ? home + typed.substring(1) : typed);
    }

    /** Returns the file as it is now. */
    public ContextFile reread() {
        return new ContextFile(path, home);
    }

    public Path path() {
        return path;
    }

    public List<String> names() {
        return List.copyOf(contexts.keySet());
    }

    /** Returns the contexts in the order of the file. */
    public List<ClusterContext> all() {
        return new ArrayList<>(contexts.values());
    }

    /** Returns the name of the current context, or {@link #NONE}. */
    public String current() {
        return current == null ? NONE : current.text();
    }

    /**
     * Returns a context, or null for {@link #NONE}. Throws InvalidInputException if the name is
     * unknown.
     */
    public @Nullable ClusterContext get(String name) {
        if (!name.equals(NONE) && !contexts.containsKey(name)) {
            throw new InvalidInputException(
                    "no context '" + name + "' in " + path,
                    contexts.isEmpty() ? "raftctl context --help" : "raftctl context list");
        }
        return contexts.get(name);
    }

    /**
     * Returns the file's text, edited so that {@code name} is the current context. Comments and
     * layout stay the same.
     */
    public String withCurrent(String name) {
        String value = '"' + name + '"';
        return current == null
                ? "current = " + value + "\n\n" + text
                : text.substring(0, current.start()) + value + text.substring(current.end());
    }

    /** Returns whether the file has this context with these settings, in any colour. */
    public boolean defines(String name, Map<String, Object> settings) {
        ClusterContext wanted =
                new ContextFile(path, home, table(name, settings)).all().getFirst();
        ClusterContext found = contexts.get(name);
        return found != null
                && haveSameAddresses(found, wanted)
                && found.tls().equals(wanted.tls())
                && found.production() == wanted.production()
                && Objects.equals(found.user(), wanted.user())
                && Objects.equals(found.passwordFile(), wanted.passwordFile());
    }

    private static boolean haveSameAddresses(ClusterContext found, ClusterContext wanted) {
        try {
            return found.addresses().equals(wanted.addresses());
        } catch (InvalidInputException mistyped) {
            return false;
        }
    }

    /** Returns the file's text with this context. One that it replaces passes on its colour. */
    public String withContext(String name, Map<String, Object> settings) {
        Map<String, Object> all = new LinkedHashMap<>(settings);
        TomlValue old = tables == null ? null : tables.get(name);
        TomlValue color = old == null ? null : old.get("color");
        if (color != null) {
            all.put("color", color.text());
        }
        List<Statement> lines = statementsOf(name);
        StringBuilder rest = textWithout(lines);
        if (!lines.isEmpty() && lines.getFirst().isHeader()) {
            return rest.insert(lines.getFirst().start(), table(name, all)).toString();
        }
        String gap = rest.isEmpty() ? "" : rest.toString().endsWith("\n") ? "\n" : "\n\n";
        return rest + gap + table(name, all);
    }

    /** Returns the file's text without this context, which is then not the current one either. */
    public String withoutContext(String name) {
        String rest = textWithout(statementsOf(name)).toString().replaceFirst("\n+\\z", "\n");
        return current().equals(name) ? new ContextFile(path, home, rest).withCurrent(NONE) : rest;
    }

    private List<Statement> statementsOf(String name) {
        List<Statement> found = TomlReader.statements(path.toString(), text).stream()
                .filter(each ->
                        Collections.indexOfSubList(each.key(), List.of("contexts", name)) == 0)
                .toList();
        if (found.isEmpty() && contexts.containsKey(name)) {
            throw new InvalidInputException(
                    "cannot change the context " + name + ", because it is defined in an inline"
                            + " table (contexts = {...})",
                    "edit " + path);
        }
        return found;
    }

    private StringBuilder textWithout(List<Statement> lines) {
        StringBuilder rest = new StringBuilder(text);
        for (int i = lines.size() - 1; i >= 0; i--) {
            rest.delete(lines.get(i).start(), lines.get(i).end());
        }
        return rest;
    }

    private static String table(String name, Map<String, Object> settings) {
        if (!isName(name)) {
            throw new InvalidInputException(
                    "'" + name + "' is not a valid context name", NAME_RULE);
        }
        StringBuilder table = new StringBuilder(
                "[contexts." + (name.matches("[\\w-]+") ? name : toml(name)) + "]\n");
        settings.forEach((key, value) -> table.append(key + " = " + toml(value) + "\n"));
        return table.toString();
    }

    private static String toml(Object value) {
        if (value instanceof Boolean) {
            return value.toString();
        }
        if (value instanceof List<?> items) {
            return items.stream()
                    .map(ContextFile::toml)
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : value.toString().toCharArray()) {
            quoted.append(
                    Character.isISOControl(c)
                            ? "\\u%04x".formatted((int) c)
                            : c == '"' || c == '\\' ? "\\" + c : c);
        }
        return quoted.append('"').toString();
    }
}
