package io.raftd.files;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.Spelling;
import io.raftd.text.TypedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value in a TOML file. Each accessor expects a certain type, and throws an
 * {@link InvalidInputException} if the value has a different type. The exception names the file and
 * the line.
 *
 * @param origin the file, line and key, for messages
 * @param line the line on which the value starts, counted from 1
 * @param content a String, Long, Double, Boolean or list of these; null for a table
 * @param children the entries of a table, in the order of the file
 * @param start the offset of the value's first character in the file's text
 * @param end the offset after the value's last character
 */
public record TomlValue(
        String origin,
        int line,
        @Nullable Object content,
        Map<String, TomlValue> children,
        int start,
        int end) {
    static TomlValue newTable(String origin, int line) {
        return new TomlValue(origin, line, null, new LinkedHashMap<>(), 0, 0);
    }

    public Map<String, TomlValue> table() {
        if (content != null) {
            throw invalid("must be a table", "start a table with a line such as [contexts.NAME]");
        }
        return children;
    }

    public @Nullable TomlValue get(String key) {
        return table().get(key);
    }

    /**
     * Fails if this table has a key that is not in {@code keys}. Without this check, a misspelled
     * key would silently have no effect.
     */
    public void allowOnly(List<String> keys) {
        for (Map.Entry<String, TomlValue> entry : table().entrySet()) {
            if (!keys.contains(entry.getKey())) {
                String similar = Spelling.closest(entry.getKey(), keys);
                throw entry.getValue()
                        .invalid(
                                "is not a valid setting here",
                                similar == null ? Phrases.or(keys) : similar);
            }
        }
    }

    public String text() {
        if (content instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw invalid("must be a non-empty string", "write one value in quotes");
    }

    public boolean flag() {
        if (content instanceof Boolean flag) {
            return flag;
        }
        throw invalid(
                "must be true or false", "write true or false, in lower case and without quotes");
    }

    public long count() {
        if (content instanceof Long count && count >= 1) {
            return count;
        }
        throw invalid("must be a positive integer", "write only digits, without quotes");
    }

    /** Returns the items of an array or of a comma-separated string. */
    public List<String> items() {
        if (!(content instanceof List<?> list)) {
            return TypedText.items(text());
        }
        List<String> items = new ArrayList<>();
        for (Object item : list) {
            items.addAll(TypedText.items(String.valueOf(item)));
        }
        return items;
    }

    public InvalidInputException invalid(String problem, String next) {
        return new InvalidInputException(origin + " " + problem, next);
    }
}
