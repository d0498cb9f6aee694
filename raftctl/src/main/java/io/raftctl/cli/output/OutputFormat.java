package io.raftctl.cli.output;

/** The formats that {@code --output} selects. */
public enum OutputFormat {
    /** A text table that fits 80 characters where possible. */
    TABLE,
    /** A text table with all columns. */
    WIDE,
    /** One JSON document. */
    JSON,
    /** One JSON object per line, flushed as the results arrive. */
    JSONL;

    public boolean isJson() {
        return this == JSON || this == JSONL;
    }
}
