package io.raftd.node.port;

import java.util.List;

/**
 * The result of one read from a {@link Journal}.
 *
 * @param more whether further events follow this page
 * @param lastSeq the sequence number of the journal's newest event, or 0 if the journal is empty
 * @param flaws messages about unreadable parts of the journal. Each message appears on only one
 *     page.
 */
public record JournalPage(List<Item> items, boolean more, long lastSeq, List<String> flaws) {
    /** An event with its sequence number. Numbers start at 1 and increase, but may have gaps. */
    public record Item(long seq, byte[] event) {}
}
