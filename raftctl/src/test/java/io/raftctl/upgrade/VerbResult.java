package io.raftctl.upgrade;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import io.raftd.testing.Ended;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of running a raftctl command with JSON output. Upgrade tests compare these results
 * between releases.
 *
 * @param error the name of the error, or an empty string if there was no error
 * @param document the last line of stdout, or JSON null if that line is not a JSON object
 */
record VerbResult(int exit, String error, JsonElement document) {
    /** A list that may be empty in any release: timing decides whether a voter refuses a vote. */
    private static final String REFUSALS = ".refusals";

    static VerbResult of(Ended ended) {
        JsonElement error = lastLine(ended.err());
        return new VerbResult(
                ended.exit(),
                error.isJsonObject() && error.getAsJsonObject().has("error")
                        ? error.getAsJsonObject().get("error").getAsString()
                        : "",
                lastLine(ended.out()));
    }

    private static JsonElement lastLine(String text) {
        String last = text.lines().reduce("", (before, line) -> line);
        return last.startsWith("{") ? JsonParser.parseString(last) : JsonNull.INSTANCE;
    }

    /**
     * Compares {@code other} with this result. Lists each difference that would break a script that
     * expects this result. JSON keys are always compared, but their values only if {@code exact} is
     * true.
     */
    List<String> missingIn(VerbResult other, boolean exact) {
        List<String> missing = new ArrayList<>();
        if (exit != other.exit || !error.equals(other.error)) {
            missing.add("exit code %d %s, but was %d %s"
                    .formatted(exit, error, other.exit, other.error));
        }
        compare("", document, other.document, exact, missing);
        return missing;
    }

    private static void compare(
            String where, JsonElement old, JsonElement now, boolean exact, List<String> missing) {
        if (old instanceof JsonObject object) {
            for (Map.Entry<String, JsonElement> each : object.entrySet()) {
                String key = where + "." + each.getKey();
                if (now instanceof JsonObject other && other.has(each.getKey())) {
                    compare(key, each.getValue(), other.get(each.getKey()), exact, missing);
                } else {
                    missing.add("no " + key);
                }
            }
        } else if (old instanceof JsonArray list && now instanceof JsonArray others) {
            for (int i = 0; i < Math.min(list.size(), exact ? list.size() : 1); i++) {
                if (i < others.size()) {
                    compare(where + "[" + i + "]", list.get(i), others.get(i), exact, missing);
                } else if (!where.endsWith(REFUSALS)) {
                    missing.add("no " + where + "[" + i + "]");
                }
            }
        } else if (exact && !old.equals(now)) {
            missing.add("%s was %s, and is %s".formatted(where, old, now));
        }
    }
}
