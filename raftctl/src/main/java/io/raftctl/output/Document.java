package io.raftctl.output;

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
        return new Document() {
            @Override
            public void text(TextPage page) {
                page.line(line);
            }

            @Override
            public void json(Json json) {
                members.accept(json);
            }
        };
    }
}
