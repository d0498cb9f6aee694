package io.raftctl.cli.output;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page about one thing: a title and a list of named values. */
public record Details(String title, List<Field> fields) {
    /** A named value. */
    public record Field(String name, String value) {}

    public Details {
        fields = List.copyOf(fields);
    }

    /** Collects the fields in display order. */
    public static final class Builder {
        private final String title;
        private final List<Field> fields = new ArrayList<>();

        public Builder(String title) {
            this.title = title;
        }

        /** Adds a field. A null or empty value is shown as {@code -}. */
        public Builder put(String name, @Nullable Object value) {
            fields.add(new Field(name, ShortText.orNone(value)));
            return this;
        }

        /** Adds a field whose value has any number of lines. */
        public Builder putLines(String name, List<String> lines) {
            for (int i = 0; i < lines.size(); i++) {
                fields.add(new Field(i == 0 ? name : "", lines.get(i)));
            }
            return this;
        }

        public Details build() {
            return new Details(title, fields);
        }
    }
}
