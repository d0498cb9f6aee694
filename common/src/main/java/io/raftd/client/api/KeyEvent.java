package io.raftd.client.api;

import io.raftd.protocol.wire.ChangePage;

import java.util.Optional;

/**
 * A change to one key, either a put or a deletion, as reported by a watch or by the history.
 *
 * @param item the key after the change; a deleted key has an empty value and version 0
 * @param previous the key before the change. It is present only if the key existed and the caller
 *     asked for previous values.
 */
public record KeyEvent(KeyItem item, Optional<KeyItem> previous) {
    static KeyEvent of(ChangePage.KeyChange wire) {
        return new KeyEvent(
                KeyItem.of(wire.getItem()),
                wire.hasPrevious()
                        ? Optional.of(KeyItem.of(wire.getPrevious()))
                        : Optional.empty());
    }

    /** Returns whether the key was deleted or has expired. */
    public boolean isDelete() {
        return item.version() == 0;
    }

    /** Returns the key that changed. */
    public Bytes key() {
        return item.key();
    }

    /** Returns the new value, which is empty for a deletion. */
    public Bytes value() {
        return item.value();
    }

    /**
     * Returns the revision of the change. All changes of one transaction have the same revision.
     */
    public long revision() {
        return item.modRevision();
    }
}
