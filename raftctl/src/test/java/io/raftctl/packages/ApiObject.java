package io.raftctl.packages;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;

import java.util.List;
import java.util.Optional;

/** An object of the Kubernetes API, or a part of one. Its fields have paths like {@code a/b}. */
record ApiObject(JsonElement json) {
    static ApiObject parse(String text) {
        return new ApiObject(JsonParser.parseString(text));
    }

    ApiObject at(String path) {
        JsonElement found = json;
        for (String field : path.split("/", -1)) {
            boolean exists = found.isJsonObject() && found.getAsJsonObject().has(field);
            found = exists ? found.getAsJsonObject().get(field) : JsonNull.INSTANCE;
        }
        return new ApiObject(found);
    }

    boolean has(String path) {
        return !at(path).json.isJsonNull();
    }

    boolean is(String path, String value) {
        return has(path) && text(path).equals(value);
    }

    String text(String path) {
        return at(path).text();
    }

    String text() {
        return json.getAsString();
    }

    int number(String path) {
        return at(path).json.getAsInt();
    }

    /** The API leaves out an empty list. */
    List<ApiObject> list(String path) {
        return has(path)
                ? at(path).json.getAsJsonArray().asList().stream()
                        .map(ApiObject::new)
                        .toList()
                : List.of();
    }

    /** Returns the elements of a list in which {@code field} has this value. */
    List<ApiObject> list(String path, String field, String value) {
        return list(path).stream().filter(item -> item.is(field, value)).toList();
    }

    /** Returns the object of this kind and name from a list of objects, if it is there. */
    Optional<ApiObject> item(String kind, String name) {
        return list("items", "kind", kind).stream()
                .filter(item -> item.name().equals(name))
                .findFirst();
    }

    String name() {
        return text("metadata/name");
    }

    String uid() {
        return text("metadata/uid");
    }

    boolean isDeleted() {
        return has("metadata/deletionTimestamp");
    }
}
