package io.raftctl.cli.output;

import java.util.List;
import java.util.function.Consumer;

/** The complete result of a command. The result can be printed as text or as one JSON object. */
public interface Document {
    void text(TextPage page);

    /**
     * Writes the fields of the JSON object. The caller has already written the {@code schema}
     * field.
     */
    void json(Json json);

    /** Returns a document whose text form is one line. */
    static Document line(String line, Consumer<Json> members) {
        return lines(List.of(line), members);
    }

    /** Returns a document whose text form is these lines. */
    static Document lines(List<String> lines, Consumer<Json> members) {
        return new Document() {
            @Override
            public void text(TextPage page) {
                lines.forEach(page::line);
            }

            @Override
            public void json(Json json) {
                members.accept(json);
            }
        };
    }
}
